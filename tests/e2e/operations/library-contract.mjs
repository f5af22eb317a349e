// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A library contract that is deployed from source before the faults. Afterwards, its owner's key is recovered from shares
// and used to change it. A command that is repeated with its ID after the faults must not run again.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { accounts, hanse, root } from '../harness/chain.mjs';

const owner = accounts[8].address;

function run(chain, ...args) {
  const home = join(chain.dir, '..');
  return execFileSync(hanse, args, { cwd: home, env: { ...process.env, HOME: home }, encoding: 'utf8' });
}

const onNode0 = (chain, ...args) => run(chain, 'contract', ...args, '--rpc', chain.web3(0));
const createGroup = chain => onNode0(chain, 'send', 'PermissionGroups', 'createGroup', 'banks', '--from', 'test8', '--id', 'banks');

export function deployLibraryContract(chain) {
  onNode0(chain, 'deploy', join(root, 'contracts/src/permissions/PermissionGroups.sol'), owner, '--from', 'test8');
  createGroup(chain);
  run(chain, 'account', 'split', 'test8', 'shares');
}

export function useLibraryContract(chain) {
  run(chain, 'account', 'recover', 'shares/share-2.txt', 'shares/share-3.txt');
  createGroup(chain); // A second transaction would revert.
  const isMember = () => onNode0(chain, 'call', 'PermissionGroups', 'isMember', 'banks', owner).trim();
  assert.equal(isMember(), 'false');
  onNode0(chain, 'send', 'PermissionGroups', 'addMembers', 'banks', `[${owner}]`, '--from', owner);
  assert.equal(isMember(), 'true');
}
