// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Builds Max sites, and runs clients that check their receipts after failures.
import { join } from 'node:path';
import { accounts, assert, clientPauseMs, ethers, freePorts, now, rpc, setKey, sleep, transfer, until } from '../chain.mjs';
import { editFile, metric } from './heavy.mjs';

export const folderOf = (chain, i) => join(chain.dir, `node${i}`);
export const siteOf = (chain, i) => Object.fromEntries(chain.processes(folderOf(chain, i)).map(one => [one.role === 'node' ? 'node' : one.name, one]));
export const morePorts = async () => ['--site-port', String(await freePorts(6800, 32))];
export const endings = [];   // of what a stage has started, also when it fails
export const endStartedClients = () => endings.splice(0).forEach(end => end());

// A node of a chain that has not run becomes a Max site.
export async function makeMax(chain, i, { onTikv, hasStandby = true }) {
  const folder = folderOf(chain, i), ports = await morePorts(), { etcd, tikv } = await chain.servers();
  chain.run('site', 'split', folder, '--rpcs', '1', '--gateways', '1', ...ports);
  if (onTikv) editFile(join(folder, 'config.ini'), text => `${setKey('engine', 'tikv')(text)}\n[tikv]\nendpoints = ${tikv.address}\n`);
  for (let count = 0; count < 2; count++) chain.run('site', 'add', 'executor', folder, ...ports);
  if (hasStandby) chain.run('site', 'add', 'standby', folder, '--etcd', etcd.address, ...ports);
  return siteOf(chain, i);
}

// The primary and the standby, once that one could take over.
export async function inStep(site) {
  let pair;
  await until('the standby is in step', 120_000, async () => {
    pair = await metric(site.node, 'hanse_failover_primary') ? [site.node, site.standby0] : [site.standby0, site.node];
    return await metric(pair[0], 'hanse_failover_primary') && await metric(pair[0], 'hanse_standby_in_step') && await metric(pair[1], 'hanse_standby_in_step');
  });
  return pair;
}

// Sends until it has a receipt, as clients must whose node may lose its pool, and keeps what it was told.
export class Patient {
  receipts = [];
  longest = 0;

  constructor(url, next) {
    this.url = url;
    this.running = this.run(next);
    this.running.catch(() => {});   // end() throws it
    endings.push(() => { this.over = true; });
  }
  async run(next) {
    for (let count = 0; !this.over; count++) {
      const began = now();
      await Promise.all((await next(count)).map(raw => this.commit(raw)));
      this.longest = Math.max(this.longest, now() - began);
      if (clientPauseMs) await sleep(clientPauseMs);
    }
  }
  commit(raw) {
    let sentAt = -Infinity;
    return until(`a receipt at ${this.url}`, 120_000, async () => {
      if (now() - sentAt > 200) { sentAt = now(); await rpc(this.url, 'eth_sendRawTransaction', raw).catch(() => {}); }
      const receipt = await rpc(this.url, 'eth_getTransactionReceipt', ethers.keccak256(raw));
      return receipt && this.receipts.push(receipt);
    });
  }
  async end(...urls) {
    this.over = true;
    await this.running;
    assert(this.receipts.length > 0, 'a client was told nothing');
    for (const told of this.receipts)
      for (const url of urls) {
        let found;
        await until(`${url} has ${told.transactionHash}`, 60_000, async () => (found = await rpc(url, 'eth_getTransactionReceipt', told.transactionHash)));
        assert(told.status === '0x1' && JSON.stringify(found) === JSON.stringify(told), `${JSON.stringify(told)} was told, ${url} has ${JSON.stringify(found)}`);
      }
  }
}
export const payer = (url, firstNonce = 0) => new Patient(url, async count => [await transfer(accounts[8], firstNonce + count, accounts[9].address)]);

// No member has halted, fallen silent for lost votes, or seen a sealer contradict itself.
export async function nobodyComplains(chain) {
  await chain.agree(120_000);
  for (const { name, problems } of chain.processes())
    for (const { problem, text } of problems) assert(!/halted|votes_lost|misconduct|executor/.test(problem), `${name}: ${text}`);
}
