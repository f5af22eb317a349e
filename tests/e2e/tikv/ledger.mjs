// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Steps and checks that the TiKV scenarios share.
import { renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { accounts, assert, ethers, rpc, transfer, until } from '../harness/chain.mjs';
import { keyspace } from '../harness/site/tikv.mjs';

const kTlsOptions = ['--tikv-ca', '--tikv-certificate', '--tikv-key'];

export const nodeFolder = (chain, i) => join(chain.dir, `node${i}`);
export const journalOf = folder => join(folder, 'groups/group0/journal');
export const clusterOptions = ({ address, tlsFiles = [] }) => ['--tikv', address, ...(keyspace ? ['--tikv-keyspace', keyspace] : []),
  ...tlsFiles.flatMap((file, i) => [kTlsOptions[i], file])];
export const moveToTikv = (chain, folder, cluster) => chain.jsonLater('storage', 'move', folder, '--to', 'tikv', ...clusterOptions(cluster));
export const databasesOf = async (chain, folder) => (await chain.jsonLater('storage', 'status', folder).catch(({ stdout }) => JSON.parse(stdout))).groups[0].databases;
export const prefixOf = async (chain, folder) => (await databasesOf(chain, folder)).find(one => one.current).prefix;
export const heightAt = async url => Number(await rpc(url, 'eth_blockNumber'));
export const load = (chain, i, count) => chain.jsonLater('bench', 'erc20', '--rpc', chain.web3(i), '--txs', String(count));

// Deletes the journal and declares it lost, as docs/operate/runbooks/recovery.md#lost-disk says.
export function loseJournal(folder) {
  rmSync(journalOf(folder), { recursive: true });
  renameSync(`${journalOf(folder)}.initialised`, `${journalOf(folder)}.lost`);
}

export const nextNonce = async url => Number(await rpc(url, 'eth_getTransactionCount', accounts[8].address, 'latest'));

export async function pay(url) {
  const hash = await rpc(url, 'eth_sendRawTransaction', await transfer(accounts[8], await nextNonce(url), accounts[9].address));
  await until('a receipt', 120_000, () => rpc(url, 'eth_getTransactionReceipt', hash));
}

// Returns what a node says about each block up to `top`: its transactions, its receipts, and the state of some accounts.
// The last answer is a proof at block `proven`, which must be recent.
export async function answersOf(url, top, proven = top) {
  const answers = [];
  for (let number = 0; number <= top; number++) {
    const block = ethers.toQuantity(number), receipts = await rpc(url, 'eth_getBlockReceipts', block);
    answers.push(await rpc(url, 'eth_getBlockByNumber', block, true), receipts, await rpc(url, 'eth_getBalance', accounts[9].address, block));
    for (const { transactionHash, logs } of receipts.slice(0, 3)) {
      answers.push(await rpc(url, 'eth_getTransactionByHash', transactionHash));
      for (const log of logs) answers.push(await rpc(url, 'eth_call', { to: log.address, data: `0x70a08231${log.topics.at(-1).slice(2)}` }, block));
    }
  }
  answers.push(await rpc(url, 'eth_getProof', accounts[8].address, [], ethers.toQuantity(proven)));
  return answers.map(answer => JSON.stringify(answer));
}

export async function expectAnswers(url, top, expected, proven = top) {
  const found = await answersOf(url, top, proven), at = expected.findIndex((answer, i) => answer !== found[i]);
  assert(at < 0 && found.length === expected.length, `answer ${at} differs: ${found[at]?.slice(0, 300)} instead of ${expected[at]?.slice(0, 300)}`);
}
