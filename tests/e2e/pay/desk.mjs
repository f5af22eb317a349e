// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A running chain on which test0 has a million euros of a regulated token.
import { execFile } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { accounts, ethers, hanse } from '../harness/chain.mjs';
import { deployRegulatedToken } from '../harness/regulated-token.mjs';
import { payee } from '../payments/fixture.mjs';

export const kPayees = Array.from({ length: 50 }, (_, i) => payee(i));

export async function openDesk(chain) {
  chain.start();
  const provider = new ethers.JsonRpcProvider(chain.web3(0), undefined, { cacheTimeout: -1, pollingInterval: 50, staticNetwork: true });
  const { token } = await deployRegulatedToken(chain, accounts[0].connect(provider), [accounts[0].address, ...kPayees]);
  await (await token.grantRole(ethers.id('COMPLIANCE_ROLE'), accounts[0].address)).wait();
  await (await token.mint(accounts[0].address, 100_000_000, 'funds')).wait();
  const path = name => join(chain.dir, '..', name);
  // The promise has the command's process.
  const run = (...args) => {
    let child;
    const ended = new Promise(done => {
      child = execFile(hanse, args, { env: { ...process.env, HOME: path('') } }, (error, stdout, stderr) =>
        done({ status: error ? error.code ?? error.signal : 0, stdout, output: stdout + stderr }));
    });
    return Object.assign(ended, { child });
  };
  return {
    provider, token, path, run,
    save: (name, text) => { writeFileSync(path(name), text); return path(name); },
    pay: (file, ...args) => run('pay', file, '--token', token.target, '--from', 'test0', ...(args.includes('--rpc') ? [] : ['--rpc', chain.web3(0)]), ...args),
    balances: (list = kPayees) => Promise.all(list.map(async address => Number(await token.balanceOf(address)))),
  };
}

export const csvOf = rows => ['Payee,Amount,Reference', ...rows.map(row => row.join(','))].join('\n');
