// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Proofs, the light client, exports, reconciliation and the console, on a group with imported history.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { HanseProcess } from '../export/context.mjs';
import { ethers, rpc, until } from '../harness/chain.mjs';
import { expectOutput } from '../harness/commands.mjs';

/**
 * @typedef {{ dir: string, web3: string, lastOldBlock: number }} Moved `dir` is the chain's directory.
 * @typedef {Moved & { genesis: string, scratch: string, logs: any[] }} Group `logs` are those of the old blocks.
 */

const hex = ethers.toQuantity;

/**
 * @param {Moved} moved
 * @returns {Promise<Group>}
 */
async function describe(moved) {
  const logs = await rpc(moved.web3, 'eth_getLogs', { fromBlock: 'earliest', toBlock: hex(moved.lastOldBlock) });
  assert.ok(logs.length > 0, 'the old chain has no logs');
  return { ...moved, logs, genesis: join(moved.dir, 'node0/groups/group0/genesis'), scratch: mkdtempSync(join(moved.dir, '../readers-')) };
}

/** @param {Group} group */
async function checkRpc({ web3, lastOldBlock, logs }) {
  await assert.rejects(rpc(web3, 'eth_getBalance', logs[0].address, hex(lastOldBlock - 1)), /was imported without its state/);
  await assert.rejects(rpc(web3, 'debug_traceTransaction', logs[0].transactionHash), /was imported/);
  assert.deepEqual(await rpc(web3, 'debug_traceBlockByNumber', hex(lastOldBlock + 1)), []);
  const blocks = await Promise.all([-2, -1, 0, 1].map(offset => rpc(web3, 'eth_getBlockByNumber', hex(lastOldBlock + offset), false)));
  for (const count of [2, 3]) {
    const { baseFeePerGas } = await rpc(web3, 'eth_feeHistory', hex(count), blocks[count - 1].number, []);
    assert.deepEqual(baseFeePerGas, blocks.slice(0, count + 1).map(block => block.baseFeePerGas));
  }
  for (const { number, hash, size } of blocks.slice(0, 3)) {
    assert.equal(ethers.keccak256(await rpc(web3, 'debug_getRawHeader', number)), hash);
    assert.equal(ethers.dataLength(await rpc(web3, 'debug_getRawBlock', number)), Number(size));
  }
}

/**
 * Returns the files of an old receipt's proof, of block 0 and of an account at the genesis.
 * @param {Group} group
 */
function checkProofs({ web3, genesis, scratch, lastOldBlock, logs }) {
  /** @type {[RegExp, ...string[]][]} */
  const cases = [
    [/It succeeded[^]*imported from the old chain/, '--receipt', logs[0].transactionHash],
    [/Block 0 has hash/, '--block', '0'],
    [/code hash[^]*It is the genesis block/, '--account', logs[0].address, '--block', `${lastOldBlock + 1}`],
    [/signed by a quorum/],
  ];
  const files = cases.map(([expected, ...options], i) => {
    const file = join(scratch, `${i}.proof`);
    expectOutput(0, expected, 'proof', 'make', file, '--rpc', web3, ...options);
    expectOutput(0, expected, 'proof', 'check', file, '--genesis', genesis);
    return file;
  });
  const proof = JSON.parse(readFileSync(files[0], 'utf8')), broken = join(scratch, 'broken.proof');
  writeFileSync(broken, JSON.stringify({ ...proof, history: proof.history.slice(1) }));
  expectOutput(1, /does not link/, 'proof', 'check', broken, '--genesis', genesis);
  return { files, broken };
}

/** @param {Group} group */
async function checkLightClient({ web3, genesis, scratch, lastOldBlock, logs }) {
  const light = new HanseProcess(['light', 'run', '--genesis', genesis, '--from', web3, '--port', '0', '-o', 'json'], scratch);
  try {
    await until('the light client starts', 30_000, () => light.status !== undefined || light.stdout.includes('}'));
    assert.equal(light.status, undefined, light.stderr);
    const { url } = JSON.parse(light.stdout), log = logs.at(-1);
    for (const [method, ...params] of [
      ['eth_getBlockByNumber', 'earliest', false],
      ['eth_getBlockByHash', log.blockHash, false],
      ['eth_getBlockByNumber', log.blockNumber, true],
      ['eth_getTransactionReceipt', log.transactionHash],
      ['eth_getTransactionReceipt', logs[0].transactionHash],
      ['eth_getCode', log.address, hex(lastOldBlock + 1)],
      ['eth_getCode', log.address, 'latest'],
    ]) assert.deepEqual(await rpc(url, method, ...params), await rpc(web3, method, ...params), `${method} ${params}`);
    await assert.rejects(rpc(url, 'eth_getBalance', log.address, hex(lastOldBlock)), /was imported without its state/);
  } finally {
    await light.stop();
  }
}

/**
 * @param {Group} group
 * @param {string} source the lines of the section [source]
 */
async function checkExport({ web3, scratch, lastOldBlock, logs }, source) {
  writeFileSync(join(scratch, 'export.ini'), `[source]\n${source}\n[sink]\ntype = sqlite\npath = chain.db\n`);
  const exported = await new HanseProcess(['export', 'run', '--to-block', 'latest'], scratch).exited;
  assert.equal(exported.status, 0, exported.stdout + exported.stderr);
  const { verdict, unchecked } = JSON.parse((await new HanseProcess(['export', 'verify', '-o', 'json'], scratch).exited).stdout);
  assert.equal(verdict, 'incomplete'); // Imported blocks have no state to trace.
  assert.deepEqual(unchecked.map((/** @type {string} */ text) => /^table (\w+)/.exec(text)?.[1]), ['coin_transfers']);
  /** @param {string} query */
  const select = query => execFileSync('sqlite3', ['-init', '/dev/null', '-batch', '-list', join(scratch, 'chain.db'), query], { encoding: 'utf8' }).trim();
  for (const number of [0, lastOldBlock, lastOldBlock + 1])
    assert.equal(select(`SELECT block_hash FROM blocks WHERE block_number = ${number}`), (await rpc(web3, 'eth_getBlockByNumber', hex(number), false)).hash);
  assert.equal(select(`SELECT count(*) FROM logs WHERE block_number <= ${lastOldBlock}`), `${logs.length}`);
  assert.equal(select("SELECT count(*), max(block_number) FROM coin_gaps WHERE reason = 'imported'"), `${lastOldBlock + 2}|${lastOldBlock + 1}`);
  assert.equal(select(`SELECT count(*) FROM coin_transfers WHERE block_number <= ${lastOldBlock + 1}`), '0');
}

/** @param {Group} group */
async function checkReconciliation({ scratch, lastOldBlock }) {
  writeFileSync(join(scratch, 'bank.csv'), 'Amount,Text\n2500,salary\n');
  writeFileSync(join(scratch, 'rules.ini'),
    '[chain]\nexport = export.ini\ntable = coin_transfers\n[amount]\nfile = Amount\nchain = amount\n[match.any]\nkeys = amount\n');
  for (const first of [1, lastOldBlock + 2]) {
    const { stdout, stderr } = await new HanseProcess(['reconcile', 'rules.ini', 'bank.csv', '--from-block', `${first}`], scratch).exited;
    assert.equal((stdout + stderr).includes(`blocks 1 to ${lastOldBlock + 1} are unknown, because the group imported`), first === 1, stdout + stderr);
  }
}

/**
 * @param {Group} group
 * @param {{ files: string[], broken: string }} proofs
 */
async function checkConsole({ dir, lastOldBlock, logs }, { files, broken }) {
  const url = `http://127.0.0.1:${readFileSync(join(dir, 'node0/config.ini'), 'utf8').match(/^console_port = (\d+)/m)?.[1]}`;
  /** @type {(method: string, args: object) => Promise<any>} */
  const call = async (method, args) => (await fetch(`${url}/api/v1/${method}`, { method: 'POST', body: JSON.stringify({ group: 'group0', ...args }) })).json();
  const [{ address, blockHash, blockNumber, transactionHash }] = logs;
  await until('the index has the old transfers', 30_000, async () => (await call('tokens', { address })).items?.length > 0);
  const holders = await call('holders', { address });
  assert.ok(holders.first_block === 1 && holders.items.length > 0, JSON.stringify(holders));
  await until('the coin index marks the old blocks as unknown', 30_000, async () =>
    JSON.stringify((await call('transactions', { address })).coin_gaps) === `[[0,${lastOldBlock + 1}]]`);
  assert.equal((await call('transactions', { address })).genesis_balance, undefined, 'the opening balance is unknown');

  const { see, withBrowser } = await import('../../console/browser.mjs'); // The other stages need no browser.
  await withBrowser(async newTab => {
    const page = await newTab();
    await page.goto(`${url}/#/group0/block/${Number(blockNumber)}`);
    for (const text of [blockHash, 'this block was imported']) await see(page, text);
    await page.goto(`${url}/#/group0/transaction/${transactionHash}`);
    await see(page, 'Payments by contracts are unknown');
    await page.goto(`${url}/#/group0/proofs`);
    const expected = [`Transaction ${transactionHash} is at index`, 'Block 0 has hash', `After block ${lastOldBlock + 1}, account`, 'Signed by', 'does not link'];
    for (const [i, file] of [...files, broken].entries()) {
      await page.getByLabel('Proof file').setInputFiles(file);
      await see(page, expected[i]);
    }
  });
}

/**
 * The group must have a console for viewers, and a block after its genesis.
 * @param {Moved} moved
 */
export async function checkReaders(moved) {
  const group = await describe(moved);
  await checkRpc(group);
  const proofs = checkProofs(group);
  await checkLightClient(group);
  await checkExport(group, `url = ${group.web3}`);
  const newBlocks = await new HanseProcess(['export', 'verify', '--from-block', `${group.lastOldBlock + 2}`], group.scratch).exited;
  assert.equal(newBlocks.status, 0, newBlocks.stdout + newBlocks.stderr);
  await checkReconciliation(group);
  await checkConsole(group, proofs);
}

/**
 * @param {Moved} moved `web3` is a node that has the old blocks.
 * @param {string} archive It must reach the genesis block.
 */
export async function checkArchiveExport(moved, archive) {
  const group = await describe(moved);
  await checkExport(group, `archive = ${archive}\ngenesis = ${group.genesis}`);
}
