#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Old blocks move into files and come back, also into a node that joined by snapshot; meanwhile nodes say what they do not keep.
// It also checks the progress bars of the storage and benchmark commands.
//   --heavy 12    transactions of 100 KB, whose space must come back
//   --kills 6     of `hanse archive make`, ever later
import { deepStrictEqual as same } from 'node:assert';
import { spawn, spawnSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { cpSync, readFileSync, readdirSync, renameSync, rmSync, statSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expectRefusal } from './harness/commands.mjs';
const { accept, accounts, assert, freePorts, hanse, option, rpc, setKey, sleep, until } = await import('./harness/chain.mjs');
const { expectProgress, kEraseLine, runOnTerminal } = await import('./harness/terminal.mjs');

const logs = '0x600760286000a1';  // init code that logs one topic and 40 bytes
const heavyBytes = 100_000, heavyCount = option('heavy', 12);
const kept = 257;  // the fewest blocks that stay: under Raft one more than BLOCKHASH reaches
const [early, late, receiver] = accounts;
const edit = (path, change) => writeFileSync(path, change(readFileSync(path, 'utf8')));
const withConsole = text => text.includes('[console]') ? text : `${text}\n[console]\nenabled = yes\nanonymous = viewer\nindex = transactions\n`;
const bytesIn = folder => readdirSync(folder).reduce((sum, name) => sum + statSync(join(folder, name)).size, 0);

async function send(url, account, fields = { to: receiver.address }) {
  const nonce = Number(await rpc(url, 'eth_getTransactionCount', account.address, 'latest'));
  return rpc(url, 'eth_sendRawTransactionSync', await account.signTransaction({ type: 0, chainId: 20200, nonce, gasLimit: 5_000_000, ...fields }));
}

const refuses = (cause, ...args) => expectRefusal(cause, 'archive', ...args);

async function api(chain, node, path) {
  const answer = await (await fetch(`${chain.console(node)}/api/v1/${path}`)).json();
  if (answer.error) throw new Error(answer.error.text);
  return answer;
}

// Questions that need the transactions or receipts of the block with this receipt.
function questions(chain, node, { transactionHash: hash, blockNumber: block, from }) {
  const web3 = (...call) => () => rpc(chain.web3(node), ...call);
  const native = (method, ...params) => () => rpc(chain.native(node), method, 'group0', '', ...params);
  return {
    byHash: [web3('eth_getTransactionByHash', hash), web3('eth_getTransactionReceipt', hash), web3('debug_traceTransaction', hash, { tracer: 'callTracer' }),
      native('getTransaction', hash, false), native('getTransactionReceipt', hash, false), () => api(chain, node, `transaction?hash=${hash}`)],
    byBlock: [web3('eth_getBlockByNumber', block, true), web3('eth_getBlockReceipts', block), web3('eth_getLogs', { fromBlock: '0x0', toBlock: block }),
      web3('eth_getTransactionByBlockNumberAndIndex', block, '0x0'), web3('eth_feeHistory', '0x1', block, [50]),
      web3('ots_searchTransactionsBefore', from, 0, 100), web3('ots_getTransactionBySenderAndNonce', from, 0),
      async () => (await native('getBlockByNumber', Number(block), false, false)()).transactions,
      async () => (await native('getGroupUsage', 0, Number(block))()).total,
      () => api(chain, node, `transactions?address=${from}`), () => api(chain, node, `transactions?block=${Number(block)}`)],
  };
}
// Coin movements need the state of their block, which no archive has, so the test checks them separately.
const withoutCoins = (key, value) => (['coins', 'coin_gaps', 'coin_movements'].includes(key) ? undefined : value);
const ask = async list => JSON.parse(JSON.stringify(await Promise.all(list.map(question => question())), withoutCoins));
async function expectNotKept(list) {
  for (const [i, question] of list.entries()) {
    const answer = await question().then(JSON.stringify, error => error.message);
    assert(answer.includes('is not kept'), `question ${i}: ${answer.slice(0, 300)}`);
  }
}

// A transaction after the old ones is indexed, fees are told as far back as they are kept, and nothing went wrong.
async function expectWorking(chain, node) {
  await chain.agree(20_000);  // a node that is behind would give the nonce of an earlier transaction
  const { transactionHash, blockNumber } = await send(chain.web3(node), late);
  await until('the index has a new transaction', 20_000, async () =>
    (await api(chain, node, `transactions?address=${late.address}`)).items[0].hash === transactionHash);
  const fees = await rpc(chain.web3(node), 'eth_feeHistory', '0x80', blockNumber, [50]);
  same(Number(fees.oldestBlock) + fees.reward.length - 1, Number(blockNumber));
  const trouble = readFileSync(join(chain.dir, `node${node}/log/node.log`), 'utf8').match(/.*(indexing has stalled|event log index|cannot serve blocks).*/);
  assert(!trouble, trouble?.[0]);
}

// Connections to the processes that were stopped may still look open.
async function start(chain) {
  chain.start();
  await until('the nodes answer', 20_000, () => chain.all(i => rpc(chain.web3(i), 'eth_blockNumber')));
}

// The observer of a stopped chain begins again without blocks.
async function joinBySnapshot(chain) {
  for (const name of ['data', 'data.initialised', 'data.config', 'index']) rmSync(join(chain.dir, 'node1/groups/group0', name), { recursive: true, force: true });
  edit(join(chain.dir, 'node1/config.ini'), text => setKey('join', 'snapshot')(withConsole(text)));
  await start(chain);
  await chain.agree(60_000);
  await expectNotKept([() => rpc(chain.web3(1), 'eth_getBlockReceipts', '0x1')]);
}

// Wallets poll for receipts, so a hash that such a node does not know is no error.
async function checkLightClient(chain, genesis) {
  const port = await freePorts(24_000, 1), light = spawn(hanse, ['light', 'run', '--genesis', genesis, '--from', chain.web3(1), '--port', String(port)], { stdio: 'ignore' });
  try {
    await until('the light client answers', 20_000, () => rpc(`http://127.0.0.1:${port}`, 'eth_blockNumber'));
    // Its upstream joined by snapshot. A node that has only archived its blocks still knows every hash.
    const askForUnknown = url => rpc(url, 'eth_getTransactionReceipt', `0x${'ab'.repeat(32)}`).catch(error => error.message);
    assert(/cannot tell whether the hash exists/.test(await askForUnknown(`http://127.0.0.1:${port}`)), 'the light client denies a transaction');
    same(await askForUnknown(chain.web3(0)), null);
  } finally { light.kill(); }
}

// The observer is away while the sealer archives the blocks that it lacks. It says so, and its advice works.
async function checkLeftBehind(chain, archive) {
  chain.run('chain', 'stop', join(chain.dir, 'node1'));
  for (let i = 0; i < kept + 20; i++) await send(chain.web3(0), late);
  chain.stop();
  const first = chain.json('archive', 'make', join(chain.dir, 'node0'), '--to', archive, '--keep', `${kept}`).first_whole;
  await start(chain);
  await until('the observer knows why it is stuck', 20_000, async () =>
    (await (await fetch(`${chain.console(1)}/readyz`)).text()).match(`oldest block on its connected peers is ${first}\\b`));
  const status = async node => JSON.parse(await rpc(chain.native(node), 'getSyncStatus', 'group0', ''));
  same([(await status(0)).archivedBlockNumber, (await status(1)).peers[0].archivedBlockNumber], [first, first]);
  chain.stop();
  renameSync(join(chain.dir, 'node1/groups/group0/data.initialised'), join(chain.dir, 'node1/groups/group0/data.lost'));
  await start(chain);
  await chain.agree(60_000);
}

// The chain is running, and node0 has archived blocks.
async function checkProgressBars(chain, archive, genesis) {
  const [node0, backup, password] = ['node0', 'shown-backup', 'password'].map(name => join(chain.dir, name));
  const completed = (...stages) => new RegExp(stages.map(stage => `${stage} \\[={16}] 100%`).join('[^]*'));
  await expectProgress(/running \[=+ +] \d+%, \d+\/30 tx, \d:\d\d left/, 'bench', 'transfer', '--rpc', chain.web3(0), '--txs', '30', '--rate', '10');
  await expectProgress(completed('adding senders', 'adding accounts'), 'bench', 'run', '--rpc', chain.web3(0), '--accounts', '100', '--txs', '10');
  await expectProgress(completed('group0: copying', 'computing checksums'), 'backup', node0, backup);
  chain.stop();
  rmSync(join(node0, 'groups/group0/data'), { recursive: true });
  await expectProgress(completed('computing checksums', 'group0: copying'), 'restore', backup, node0);
  const failure = await runOnTerminal(['restore', backup, node0]).catch(error => error);
  assert(failure.stderr.includes(`${kEraseLine}error: nothing was restored`), `the error does not replace the bar: ${failure.stderr}`);
  await expectProgress(completed('restoring'), 'archive', 'restore', node0, '--from', archive);
  await expectProgress(completed('archiving'), 'archive', 'make', node0, '--out', archive, '--keep', `${kept}`);

  const check = ['archive', 'check', archive, '--genesis', genesis];
  const piped = spawnSync(hanse, check, { encoding: 'utf8', env: { ...process.env, TERM: 'xterm' } });
  same(await expectProgress(completed('verifying'), ...check), piped.stdout);
  same(piped.stderr, '');
  same((await runOnTerminal(check, 'dumb')).stderr, '');
  same((await runOnTerminal([...check, '-o', 'json'])).stderr, '');

  writeFileSync(password, randomBytes(16).toString('hex'), { mode: 0o600 });
  await expectProgress(completed('group0/data: encrypting'), 'encryption', 'on', node0, '--encrypt-password-file', password);
  await expectProgress(completed('group0/data: re-encrypting'), 'encryption', 'rotate', node0);
  chain.start();
  await expectProgress(/node0: re-encrypting/, 'encryption', 'rotate', node0);
}

async function makeWithKills(...args) {
  for (let kill = 1; kill <= option('kills', 6); kill++) {
    const making = spawn(hanse, ['archive', 'make', ...args], { stdio: 'ignore' }), ended = once(making, 'exit');
    await Promise.race([sleep(25 * kill), ended]);
    making.kill('SIGKILL');
    await ended;
  }
}

function checkFiles(chain, archive, genesis, below) {
  const checked = chain.json('archive', 'check', archive, '--genesis', genesis);
  same([checked.first, checked.last, checked.files], [1, below - 1, 3]);
  const copy = join(chain.dir, 'damaged');
  cpSync(archive, copy, { recursive: true });
  const files = readdirSync(copy).filter(name => name.endsWith('.hanse-archive')).sort().map(name => join(copy, name));
  same(chain.json('archive', 'check', files[2], '--genesis', genesis).last_hash, checked.last_hash);
  cpSync(genesis, join(copy, 'genesis'));
  edit(join(copy, 'genesis'), setKey('block_limit', 501));
  refuses('a group with a different genesis', 'check', copy, '--genesis', join(copy, 'genesis'));
  const bytes = readFileSync(files[2]);
  bytes[bytes.length >> 1] ^= 1;
  writeFileSync(files[2], bytes);
  refuses('checksum mismatch in bytes', 'check', copy, '--genesis', genesis);
  refuses(`the node's oldest complete block is now ${below}\n`, 'restore', join(chain.dir, 'node0'), '--from', copy);
  truncateSync(files[0], statSync(files[0]).size - 50);
  refuses('is truncated', 'check', copy, '--genesis', genesis);
  rmSync(files[1]);
  refuses('has a gap', 'check', copy, '--genesis', genesis);
}

function checkProofs(chain, archive, genesis, receipts) {
  for (const [i, { transactionHash, blockNumber }] of receipts.entries()) {
    const file = join(chain.dir, `proof${i}.json`);
    const subject = i % 2 ? ['--tx', transactionHash, '--block', `${Number(blockNumber)}`] : ['--receipt', transactionHash, '--event', '0'];
    const facts = chain.json('archive', 'prove', archive, file, ...subject);
    same(chain.json('proof', 'check', file, '--genesis', genesis), facts);
    assert(JSON.stringify(facts).includes(transactionHash), 'the proof is of another transaction');
    refuses('exists', 'prove', archive, file, ...subject);
  }
}

await accept('archive', { nodes: 1, room: 1, consensus: 'raft' }, async chain => {
  const [node0, node1, archive] = ['node0', 'node1', 'archive'].map(name => join(chain.dir, name));
  const genesis = join(node0, 'groups/group0/genesis'), data = join(node0, 'groups/group0/data'), url = chain.web3(0);
  edit(genesis, setKey('block_limit', 100));
  edit(join(node0, 'config.ini'), withConsole);
  await start(chain);

  // Old blocks of two epochs: an observer is added between them.
  const first = await send(url, early, { data: logs });
  for (let i = 0; i < heavyCount; i++) await send(url, accounts[3], { to: receiver.address, data: `0x${randomBytes(heavyBytes).toString('hex')}` });
  chain.json('node', 'add', chain.dir);
  chain.count = 2;
  const later = [];
  for (let i = 0; i < 4; i++) later.push(await send(url, early, { data: logs }));
  const last = later.at(-1), below = Number(last.blockNumber) + 1;
  const old = questions(chain, 0, last);
  const answers = { byHash: await ask(old.byHash), byBlock: await ask(old.byBlock) };
  const hashesOfLast = () => rpc(chain.native(0), 'getBlockByNumber', 'group0', '', below - 1, false, true).then(block => [block.hash, block.transactions]);
  const hashes = await hashesOfLast();
  refuses('stop it first', 'make', node0, '--to', archive, '--below', '2');
  await send(url, late);
  chain.stop();
  await joinBySnapshot(chain);
  const joined = questions(chain, 1, last);
  await expectWorking(chain, 1);
  await expectNotKept(joined.byBlock);
  while (Number((await send(url, late)).blockNumber) < below + kept);
  chain.stop();

  refuses('must be kept for restarts and joining nodes', 'make', node0, '--to', archive, '--keep', `${kept - 1}`);
  const before = bytesIn(data);
  same(chain.json('archive', 'make', node0, '--to', archive, '--below', '2').blocks, 1);
  await makeWithKills(node0, '--to', archive, '--below', `${below - 2}`);
  chain.run('archive', 'make', node0, '--to', archive, '--below', `${below - 2}`);
  refuses('has a gap', 'restore', node1, '--from', archive);
  assert(chain.run('archive', 'make', node0, '--to', archive, '--below', `${below}`).includes('Keep one node with all blocks'), 'no warning');
  const freed = before - bytesIn(data);
  console.log(`the store had ${before} bytes and has ${freed} less; the archive has ${bytesIn(archive)}`);
  assert(freed > 0.9 * heavyCount * heavyBytes, 'the space did not come back');
  checkFiles(chain, archive, genesis, below);
  checkProofs(chain, archive, genesis, [first, later[1], last]);
  chain.run('backup', node0, join(chain.dir, 'backup'));

  await start(chain);
  await expectWorking(chain, 0);
  await expectNotKept([...old.byHash, ...old.byBlock, () => rpc(url, 'hanse_getProof', { kind: 'transaction', hash: last.transactionHash }, 'latest')]);
  same(await hashesOfLast(), hashes);
  assert(JSON.stringify(await api(chain, 0, `search?text=${last.transactionHash}`)).includes('transaction'), 'the console does not find it');
  chain.stop();

  for (const node of [node0, node1]) same(chain.json('archive', 'restore', node, '--from', archive).first_whole, 1);
  await start(chain);
  for (const node of [0, 1]) await expectWorking(chain, node);
  same({ byHash: await ask(old.byHash), byBlock: await ask(old.byBlock) }, answers);
  const [trace] = joined.byHash.splice(2, 1);  // it needs the state of that block, which no archive has
  assert((await trace().catch(error => error.message)).includes('no longer kept'), 'a trace without its state');
  same({ byHash: await ask(joined.byHash), byBlock: await ask(joined.byBlock) }, { ...answers, byHash: answers.byHash.filter((_, i) => i !== 2) });
  const movementsAt = async node => (await api(chain, node, `transaction?hash=${last.transactionHash}`)).coin_movements;
  same([await movementsAt(0), await movementsAt(1)], [{ items: [], count: 0 }, null]);
  same((await api(chain, 1, `transactions?address=${last.from}`)).coin_gaps[0][0], 1);
  chain.stop();

  // The fewest blocks that may stay are enough for a restart, and for a snapshot.
  chain.run('archive', 'make', node0, '--to', archive, '--keep', `${kept}`);
  await joinBySnapshot(chain);
  await checkLightClient(chain, genesis);
  await checkLeftBehind(chain, archive);
  await checkProgressBars(chain, archive, genesis);
});
