// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What runs alongside the group for ten years. A service may have `configure`, which runs before the nodes start,
// `start`, `settle`, which runs whenever the clock has advanced, `step`, which runs in every step that is not idle, and
// `check`, which runs at the end. To age another feature, add it to listServices().
import assert from 'node:assert/strict';
import { appendFileSync, mkdirSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { Export } from '../export/context.mjs';
import { accounts, rpc, transfer, until } from '../harness/chain.mjs';

function channel({ chain, clock }) {
  const assets = [];
  const call = (verb, ...args) => chain.run('chaincode', verb, 'basic', ...args, '--dir', chain.dir);
  return {
    start: () => chain.run('chaincode', 'deploy', 'sample', '--name', 'basic', '--dir', chain.dir),
    step() {
      assets.push(`day-${clock.day}-asset`);
      call('invoke', 'CreateAsset', assets.at(-1), 'red', '1', 'Riga', '1');
    },
    check() {
      const all = call('query', 'GetAllAssets');
      for (const asset of assets) assert(all.includes(asset), `${asset} is missing`);
    },
  };
}

function addressIndex({ chain, web3Url }) {
  const sender = accounts[8], hashes = [];
  return {
    configure: () => [0, 1].forEach(i => chain.configure(i, 'console', 'index', 'transactions')),
    async step() {
      const nonce = Number(await rpc(web3Url(0), 'eth_getTransactionCount', sender.address, 'pending'));
      hashes.push([nonce, await rpc(web3Url(0), 'eth_sendRawTransaction', await transfer(sender, nonce, accounts[9].address))]);
    },
    async check() {
      for (const [nonce, hash] of hashes)
        await until(`${hash} is indexed`, 600_000, async () => await rpc(web3Url(0), 'ots_getTransactionBySenderAndNonce', sender.address, nonce) === hash);
    },
  };
}

function exporter({ chain, keyFile, web3Url }) {
  const target = new Export(join(chain.dir, '../export'));
  let running;
  return {
    start() {
      mkdirSync(target.directory);
      const source = [`url = ${chain.web3(0)}`, `token_file = ${keyFile}`];
      target.configure({ source, sink: ['type = csv', 'path = csv'], options: 'commit_interval_ms = 500' });
      running = target.start();
    },
    async check() {
      const head = Number(await rpc(web3Url(0), 'eth_blockNumber'));
      await until('the export catches up', 600_000, async () => running.status !== undefined || (await target.report('status')).exported_block >= head);
      assert.equal(running.status, undefined, `the exporter stopped: ${running.stderr}`);
      await running.stop();
      const { rows, differences } = await target.report('verify'); // It is incomplete once the node has pruned old state.
      assert(rows > 0, 'no row was verified');
      assert.deepEqual(differences, []);
    },
  };
}

// Each backup ends before the step's latency is measured.
function backups({ chain, clock }) {
  const kEveryDays = 400, kKeep = 2, directory = join(chain.dir, '../backups');
  const listVerified = () => readdirSync(directory).filter(name => name.endsWith('Z')).sort();
  const startOf = name => Date.parse(name.replace(/.*-(\d{4})(\d\d)(\d\dT\d\d)(\d\d)/, '$1-$2-$3:$4:'));
  const isCurrent = name => clock.nowMs - startOf(name) < kEveryDays * 86_400_000;
  return {
    configure() {
      mkdirSync(directory);
      appendFileSync(join(chain.dir, 'node2/config.ini'), `\n[backup]\ndirectory = ${directory}\nevery = ${kEveryDays}d\nkeep = ${kKeep}\n`);
    },
    settle: () => until(`a backup is current on day ${clock.day}`, 600_000, () => listVerified().some(isCurrent)),
    async check() {
      await until('only the newest backups remain', 600_000, () => readdirSync(directory).length === kKeep);
      chain.run('drill', join(directory, listVerified().at(-1)), '--recovery-key', join(chain.dir, 'recovery.key'));
    },
  };
}

const auditLog = ({ chain }) => ({ check: () => chain.run('audit', 'verify', join(chain.dir, 'node0')) });

/** @returns {{ configure?: Function, start?: Function, settle?: Function, step?: Function, check?: Function }[]} */
export const listServices = context => [channel, addressIndex, exporter, backups, auditLog].map(create => create(context));
