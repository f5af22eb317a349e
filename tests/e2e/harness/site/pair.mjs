// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A node with one RPC service, one gateway and a standby, and the checks that tests of its commands share.
import { join } from 'node:path';
import { accounts, assert, freePorts, rpc, transfer, until } from '../chain.mjs';
import { startEtcd } from './servers.mjs';

export class Pair {
  /** @type {import('../chain.mjs').Chain} */ chain;
  node;
  receipts;

  // Starts etcd and chooses ports. The node stays as it is until the commands `split` and `addStandby` run.
  static async prepare(chain, etcdFlags = []) {
    const etcd = await startEtcd(join(chain.dir, '../etcd'), etcdFlags);
    chain.startedServers = { etcd };
    const node = join(chain.dir, 'node0');
    const ports = ['--site-port', String(await freePorts(28500, 16))];
    return Object.assign(new Pair(), {
      chain, node, ports, standby: join(node, 'standby0'), receipts: [],
      split: ['site', 'split', node, '--rpcs', '1', '--gateways', '1', ...ports],
      addStandby: ['site', 'add', 'standby', node, '--etcd', etcd.address, ...ports],
      removeStandby: ['site', 'remove', node, 'standby0'],
    });
  }

  processes() { return this.chain.processes(this.node); }
  primary() { return this.processes().find(one => one.primary)?.name; }

  ready() {
    return until('the site is ready', 60_000, () => {
      const waiting = this.processes().filter(one => !one.ready || one.in_step === false);
      assert(waiting.length === 0, JSON.stringify(waiting));
      return true;
    });
  }

  async lead(name) {
    await this.ready();
    if (this.primary() !== name) this.chain.run('site', 'switch', this.node);
    await this.ready();
  }

  // Checks that all earlier receipts still exist, and commits one more transfer.
  async commit() {
    const url = this.chain.web3(0);
    await until('the site serves', 60_000, () => rpc(url, 'eth_blockNumber'));
    for (const hash of this.receipts) assert(await rpc(url, 'eth_getTransactionReceipt', hash), `the receipt of ${hash} is lost`);
    const hash = await rpc(url, 'eth_sendRawTransaction', await transfer(accounts[0], this.receipts.length, accounts[9].address));
    await until('a receipt', 60_000, () => rpc(url, 'eth_getTransactionReceipt', hash));
    this.receipts.push(hash);
  }
}
