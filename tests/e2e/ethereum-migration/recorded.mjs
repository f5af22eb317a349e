// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Moves a chain that was recorded from geth, with the answers that geth gave.
import assert from 'node:assert/strict';
import { appendFileSync, cpSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { gunzipSync } from 'node:zlib';
import { accounts, ethers, option, rpc, setKey, until } from '../harness/chain.mjs';
import { expectOutput } from '../harness/commands.mjs';
import { atEveryKillPoint } from '../harness/interrupt.mjs';
import { checkMonitoring, checkRaisedLimits, checkUnansweredQueries, kCodeSizeLimit, kDeclaredGasLimit } from './after-move.mjs';
import { assertSameHistory, assertSameState } from './answers.mjs';
import { migrate, Move } from './move.mjs';
import { kChainId } from './old-network.mjs';
import { checkArchiveExport, checkReaders } from './readers.mjs';
import { Application, workshopAbi, workshopAddress } from './workload.mjs';

/** @typedef {import('../harness/chain.mjs').Chain} Chain */

const [genesis, blocksFile, answersFile] = ['genesis.json', 'blocks.rlp', 'answers.json.gz']
  .map(name => fileURLToPath(new URL(`recorded/${name}`, import.meta.url)));
/** @type {import('./answers.mjs').Answers} */
const answers = JSON.parse(gunzipSync(readFileSync(answersFile)).toString());
const last = answers.blocks.length - 1;

/** @param {Chain} chain */
function prepare(chain) {
  const move = new Move(chain, genesis);
  move.importBlocks('--file', blocksFile);
  move.sign();
  return move;
}

/** @param {string} url */
async function pay(url) {
  const nonce = Number(await rpc(url, 'eth_getTransactionCount', accounts[2].address, 'latest'));
  const payment = { type: 0, chainId: kChainId, nonce, gasLimit: 21_000, to: accounts[3].address, value: 1 };
  return rpc(url, 'eth_sendRawTransactionSync', await accounts[2].signTransaction(payment));
}

/** @param {Chain} chain */
export async function moveRecordedChain(chain) {
  const move = prepare(chain), url = chain.web3(0), application = new Application();
  chain.run(...move.switchCommand());
  chain.start();
  await assertSameHistory(url, answers);
  await assertSameState(url, answers);

  application.setUrl(url);
  try {
    const payments = await application.audit();
    await application.pay();
    assert.equal(await application.audit(), payments + 1);
  } finally {
    application.close();
  }
  const first = await rpc(url, 'eth_getBlockByNumber', ethers.toQuantity(last + 1), false);
  assert.equal(first.parentHash, answers.blocks[last].hash);
  assert.ok(Number(first.timestamp) >= Number(answers.blocks[last].timestamp), 'time went back');
  for (const { number, hash } of [answers.blocks[0], answers.blocks[last], first]) {
    const data = workshopAbi.encodeFunctionData('hashOf', [number]);
    assert.equal(await rpc(url, 'eth_call', { to: workshopAddress, data }, 'latest'), hash, `blockhash(${number})`);
  }
  const { transactionHash, blockNumber } = answers.receipts.at(-1);
  await rpc(url, 'eth_sendRawTransaction', await rpc(url, 'eth_getRawTransactionByHash', transactionHash));
  await pay(url);
  assert.equal((await rpc(url, 'eth_getTransactionReceipt', transactionHash)).blockNumber, blockNumber, 'an old transaction ran again');
  await checkMonitoring(url, last);
  await checkUnansweredQueries(move, last);
  chain.run(...move.verifyCommand(blocksFile, move.proveLatestBlock()));
  expectOutput(1, /block/, ...move.switchCommand());
  await checkReaders({ dir: chain.dir, web3: url, lastOldBlock: last });
}

/**
 * Returns the recording with one byte changed inside `part`.
 * @param {string} part in hex
 */
function damaged(part) {
  const bytes = readFileSync(blocksFile), at = bytes.lastIndexOf(ethers.getBytes(part));
  assert.ok(at > 0, `the recording lacks ${part}`);
  bytes[at + 1] ^= 1;
  return bytes;
}

/** @param {Chain} chain */
export async function rejectChanges(chain) {
  const block = answers.blocks.findLast(({ transactions }) => transactions.length > 0), number = Number(block.number);
  const move = new Move(chain, genesis), file = move.scratch('changed');
  const inputs = [
    [damaged(block.transactions[0].r.replace(/^0x(.)(?=(..)*$)/, '0x0$1')), new RegExp(`block ${number}\\b.*transaction`, 'is')],
    [damaged(ethers.dataSlice(block.extraData, ethers.dataLength(block.extraData) - 33)), new RegExp(`block ${number}\\b.*(seal|signer)`, 'is')],
    [readFileSync(blocksFile).subarray(0, -10), /truncated/],
    [Buffer.from('fcffffffffff', 'hex'), /limit/],
  ];
  for (const [bytes, cause] of inputs) {
    writeFileSync(file, bytes);
    expectOutput(1, cause, ...migrate('import', move.dir, '--file', file));
  }
  move.importBlocks('--file', blocksFile);
  move.sign();

  const withSlot = JSON.parse(readFileSync(genesis, 'utf8'));
  withSlot.alloc[accounts[0].address].storage = { [ethers.ZeroHash]: ethers.id('changed') };
  writeFileSync(file, JSON.stringify(withSlot));
  expectOutput(1, /genesis/, ...migrate('import', new Move(chain, file, 'other').dir, '--file', blocksFile));

  // geth seals the same blocks if the file schedules Shanghai, because this chain has no London at first, and never merges.
  const withShanghai = JSON.parse(readFileSync(genesis, 'utf8'));
  withShanghai.config.shanghaiTime = 0;
  writeFileSync(file, JSON.stringify(withShanghai));
  assert.equal(new Move(chain, file, 'shanghai').importBlocks('--file', blocksFile).last_hash, answers.blocks[last].hash);

  expectOutput(1, /signatures|quorum/, ...move.switchCommand(move.signatures.slice(0, 1)));
  expectOutput(1, /signatures|quorum/, ...move.switchCommand([move.signatures[0], move.signatures[0]]));
  expectOutput(1, /validator/, ...migrate('sign', move.dir, ...move.keyOptions(2)));
  chain.run(...move.switchCommand());
  chain.start();
  await pay(chain.web3(0));
  writeFileSync(file, readFileSync(move.manifest, 'utf8').replace(answers.blocks[last].stateRoot, ethers.id('changed')));
  expectOutput(3, /manifest/, ...move.verifyCommand(blocksFile, move.proveLatestBlock(), file));
}

/** @param {Chain} chain */
export async function surviveKills(chain) {
  const move = new Move(chain, genesis), stride = option('stride', 1), syscalls = ['rename', 'fsync', 'fdatasync'];
  const killEverywhere = async (command, check) => {
    const dirs = [chain.dir, move.dir], replace = (from, to) => {
      rmSync(to, { recursive: true, force: true });
      cpSync(from, to, { recursive: true });
    };
    dirs.forEach(dir => replace(dir, `${dir}.saved`));
    const reset = () => dirs.forEach(dir => replace(`${dir}.saved`, dir));
    console.log(`${command[2]}: killed ${await atEveryKillPoint(command, { reset, check, syscalls, stride })} times`);
  };
  const reference = new Move(chain, genesis, 'reference');
  reference.importBlocks('--file', blocksFile);
  reference.sign([]);
  await killEverywhere(migrate('import', move.dir, '--file', blocksFile), () => {
    move.importBlocks('--file', blocksFile);
    move.sign([]);
    assert.equal(readFileSync(move.manifest, 'utf8'), readFileSync(reference.manifest, 'utf8'));
  });
  move.sign();
  await killEverywhere(move.switchCommand(), async () => {
    chain.run(...move.switchCommand());
    chain.start();
    assert.equal(Number((await pay(chain.web3(0))).blockNumber), last + 2);
    chain.stop();
  });
}

/**
 * A new member, a lost disk, a backup and an archive, all on a group with imported history.
 * @param {Chain} chain
 */
export async function operate(chain) {
  const [node0, node1] = ['node0', 'node1'].map(name => join(chain.dir, name)), planned = join(node0, 'groups/group0/genesis');
  const limits = `code_size_limit = ${kCodeSizeLimit}\ndeclared_gas_limit = ${kDeclaredGasLimit}\n\n[features]\nadjustable_limits = 1`;
  // With a lower block_limit, fewer blocks must stay out of archives.
  writeFileSync(planned, setKey('block_limit', 20)(readFileSync(planned, 'utf8')).replace('[features]', limits));
  const move = prepare(chain), [backup, archive] = ['backup', 'archive'].map(name => move.scratch(name));
  chain.run(...move.switchCommand());
  chain.start();
  await checkRaisedLimits(chain.web3(0));
  await chain.jsonLater('node', 'add', chain.dir);
  chain.count = 2;
  await chain.agree(60_000);
  await until('the new member has the old blocks', 60_000, () => rpc(chain.web3(1), 'eth_getBlockByNumber', '0x1', true).catch(() => false));
  await assertSameHistory(chain.web3(1), answers);
  chain.stop();
  appendFileSync(join(node1, 'config.ini'), '\n[archive]\nbackfill = no\n');
  renameSync(join(node1, 'groups/group0/data.initialised'), join(node1, 'groups/group0/data.lost'));
  chain.start();
  await pay(chain.web3(0));
  const joined = Number((await chain.agree(60_000)).block_number);
  await until('enough blocks follow for an archive', 120_000, async () => Number((await pay(chain.web3(0))).blockNumber) > joined + 260);
  await assert.rejects(rpc(chain.web3(1), 'eth_getBlockByNumber', '0x1', true), /not kept on this node/);

  chain.run('backup', node0, backup);
  chain.stop();
  chain.run('archive', 'make', node0, '--to', archive, '--below', `${joined + 1}`);
  chain.run(...move.verifyCommand(blocksFile, ['--archive', archive]));
  chain.run('archive', 'restore', node1, '--from', archive);
  rmSync(join(node0, 'groups/group0/data'), { recursive: true });
  chain.run('restore', backup, node0);
  chain.start();
  for (const node of [0, 1]) await assertSameHistory(chain.web3(node), answers);
  await checkArchiveExport({ dir: chain.dir, web3: chain.web3(0), lastOldBlock: last }, archive);
}
