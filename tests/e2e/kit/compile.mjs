// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Compiles and deploys Solidity on both suites: imports, errors, encodings, artifacts, names and ABI registration.
import assert from 'node:assert/strict';
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';

const kHeader = '// SPDX-License-Identifier: MIT\npragma solidity ^0.8.27;\n';
const kBox = `${kHeader}import {twice} from "math/Twice.sol";
/// @notice 盒子
contract Box {
    uint256 public value;
    error TooSmall(uint256 given, string unit);
    constructor(uint256 half) { value = twice(half); }
    function check(uint256 given) external view { if (given < value) revert TooSmall(given, "kg"); }
}
`;

async function checkArtifacts({ directory, attempt, run, write }) {
  const artifact = () => readFileSync(join(directory, 'artifacts/Box.json'), 'utf8');
  write(directory, 'contracts/Box.sol', kBox);
  write(directory, 'contracts/Old.sol', `${kHeader}contract Old {}\n`);
  write(directory, 'vendor/Twice.sol', `${kHeader}function twice(uint256 x) pure returns (uint256) { return 2 * x; }\n`);
  const missing = await attempt(directory, 'hanse contract compile');
  assert.equal(missing.status, 1);
  assert.match(missing.output, /"math\/Twice\.sol" not found[^]*--> contracts\/Box\.sol:3:1[^]*remappings\.txt/);

  write(directory, 'remappings.txt', '\ufeffmath/=vendor/\r\n');
  assert.match(await run(directory, 'hanse contract compile'), /^compiled to artifacts: Box, Old/);
  const compiled = artifact();
  write(directory, 'contracts/Box.sol', Buffer.from(`\ufeff${kBox.replaceAll('\n', '\r\n')}`, 'utf16le'));
  assert.match(await run(directory, 'hanse contract compile'), /^up to date/);

  write(directory, 'artifacts/mine.txt', '');
  write(directory, 'contracts/turbo.json', '{ "tasks": { "build": { "inputs": [] } } }');
  rmSync(join(directory, 'contracts/Old.sol'));
  await run(directory, 'hanse contract compile');
  assert.equal(artifact(), compiled);
  assert(!existsSync(join(directory, 'artifacts/Old.json')), 'the artifact of a deleted contract remains');
  assert(existsSync(join(directory, 'artifacts/mine.txt')), "the user's file was deleted");
}

async function checkDeployment({ directory, attempt, run, write }) {
  write(directory, 'standard.sh', `set -e
hanse contract deploy contracts/Box.sol 21 --from test0 --rpc "$HANSE_WEB3_URL"
hanse contract call Box value --rpc "$HANSE_WEB3_URL"
hanse contract call Box check 1 --rpc "$HANSE_WEB3_URL" 2>&1 || true
hanse contract send Box check 2 --from test0 --rpc "$HANSE_WEB3_URL" 2>&1 || true
curl -sS "$HANSE_CONSOLE_URL/api/v1/contract" --json '{"address": "0x5fbdb2315678afecb367f032d93f642f64180aa3"}'`);
  assert.match(await run(directory, 'hanse dev --free-ports -q -- sh standard.sh'), /name +Box\n42\n.*TooSmall\(1, "?kg"?\)\n.*TooSmall\(2, "?kg"?\)\n.*"abi":.*half/);

  write(directory, 'sm.sh', `set -e
hanse contract deploy contracts/Box.sol 4 --from test0 --rpc "$HANSE_RPC_URL" --group group0
hanse contract call Box value --rpc "$HANSE_RPC_URL" --group group0
hanse contract call Box check 1 --rpc "$HANSE_RPC_URL" --group group0 2>&1 || true
hanse contract send Box check 2 --from test0 --rpc "$HANSE_RPC_URL" --group group0 2>&1 || true
hanse contract deploy artifacts/Box.json 4 --from test0 --rpc "$HANSE_RPC_URL" --group group0`);
  const sm = await attempt(directory, 'hanse dev --sm --free-ports -q -- sh sm.sh');
  assert.match(sm.output, /name +Box\n8\n.*TooSmall\(1, "?kg"?\)\n.*TooSmall\(2, "?kg"?\)\n[^]*SM group; compile it with --sm/);
  assert.equal(sm.status, 1);
  await run(directory, 'hanse dev --sm --free-ports -q --dir kept -- true');
  assert.equal(await run(directory, 'hanse dev -q --dir kept -- printenv HANSE_SUITE'), 'sm\n');
}

async function checkNewProject({ directory, attempt }) {
  for (const [command, message] of [
    ['hanse new .', /exists and is not empty/],
    ['hanse new app --template cobol', /unknown template cobol; choose one of: confidential, fabric, java, /],
    ['hanse new app --contracts Absent.sol', /Absent\.sol/],
    ['hanse new app --template rust --contracts contracts', /does not support --contracts/],
  ]) {
    const { status, output } = await attempt(directory, command);
    assert.equal(status, 1, command);
    assert.match(output, message);
    assert(!existsSync(join(directory, 'app')), `${command} left a directory`);
  }
  assert.equal((await attempt(directory, 'hanse dev --free-ports -q -- sh -c "exit 7"')).status, 7);
  assert.equal((await attempt(directory, 'hanse dev --free-ports mychain')).status, 2, 'a command must follow --');
}

async function checkBundledSources({ directory, attempt, run }) {
  await run(directory, 'hanse contract library library && hanse new warehouse --template rust');
  const { output } = await attempt(directory, 'hanse contract compile library/permissions/PermissionGroups.sol warehouse/IWarehouse.sol --out bundled');
  assert.match(output, /^compiled to bundled: .*\n$/, 'there are no warnings');
  assert.match(readFileSync(join(directory, 'bundled/IWarehouse.abi'), 'utf8'), /"constructor"/);
}

export default async function (workspace) {
  await checkArtifacts(workspace);
  await checkDeployment(workspace);
  await checkNewProject(workspace);
  await checkBundledSources(workspace);
}
