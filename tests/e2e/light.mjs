#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// ethers uses a chain through a light client, whose answers are those of a node: at the genesis, across changes of
// members and of the price, after a restart, in both suites. Then a proxy lies to it in many ways, and is never believed.
import { deepStrictEqual, match, rejects } from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { accept, accounts, assert, ethers, hanse, post, rpc, sleep, until } from './harness/chain.mjs';
import { compileToken } from '../../demo/token.mjs';

const { abi, bytecode } = compileToken();
const [alice, bob, carol] = accounts;
const hex = ethers.toQuantity;
const builtIn = number => ethers.toBeHex(number, 20);
const system = new ethers.Interface([
  'function setValueByKey(string,string)',
  'function createKVTable(string,string,string)',
  'function openTable(string) returns (address)',
]);
const endings = [];

async function startLight(chain, urls, { group = 'group0', args = [] } = {}) {
  const genesis = join(chain.dir, 'node0/groups', group, 'genesis');
  const from = urls.flatMap(url => ['--from', url]);
  const child = spawn(hanse, ['light', 'run', '--genesis', genesis, ...from, '--port', '0', '-o', 'json', ...args]);
  const light = { log: '' }, closed = once(child, 'close');
  endings.push(() => child.kill('SIGKILL'));
  child.stderr.on('data', part => (light.log += part));
  const [first] = await Promise.race([once(child.stdout, 'data'), closed]);
  assert(Buffer.isBuffer(first), `the light client did not start: ${light.log}`);
  light.url = JSON.parse(first).url;
  light.ask = (method, ...params) => rpc(light.url, method, ...params);
  light.stop = async () => {
    child.kill('SIGTERM');
    deepStrictEqual(await closed, [0, null], light.log);
  };
  return light;
}

// `proxy.change(request, forward)` makes each answer; `forward(request)` is what the node says.
async function startProxy(node) {
  const forward = async request => JSON.parse((await post(node, JSON.stringify(request), 60_000)).text);
  const proxy = { change: forward };
  const server = createServer(async (incoming, reply) => {
    let body = '';
    try {
      for await (const part of incoming) body += part;
      reply.end(JSON.stringify(await proxy.change(JSON.parse(body), forward)));
    } catch (error) {
      reply.writeHead(500).end(error.message);
    }
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  proxy.url = `http://127.0.0.1:${server.address().port}`;
  proxy.close = () => (server.close(), server.closeAllConnections());
  endings.push(proxy.close);
  return proxy;
}

// The size of a block is what a node's store took, which no header commits to. Nor does the receipts trie hold the reason of a
// failure, so the light client must omit it.
async function sameAs(node, light, method, ...params) {
  const told = url => rpc(url, method, ...params).then(
    result => ({ result: result?.size ? { ...result, size: 0 } : result }),
    ({ code, message, data }) => ({ code, message, data }),
  );
  const answer = await told(light.url), expected = await told(node);
  delete expected.result?.revertReason;
  delete expected.result?.failureReason;
  deepStrictEqual(answer, expected, `${method} ${JSON.stringify(params)}: ${JSON.stringify(answer)}\n${light.log}`);
  return answer;
}

function providerOf(light) {
  const provider = new ethers.JsonRpcProvider(light.url, undefined, { cacheTimeout: -1, pollingInterval: 50 });
  endings.push(() => provider.destroy());
  return provider;
}

// Three transfers in one block: the first nonce comes last.
async function useToken(light) {
  const wallet = alice.connect(providerOf(light));
  const token = await new ethers.ContractFactory(abi, bytecode, wallet).deploy([alice.address], 1000);
  const deployed = await token.deploymentTransaction().wait();
  await (await token.transfer(bob.address, 100)).wait();
  const nonce = await wallet.getNonce(), sent = [];
  for (const later of [2, 1, 0]) sent.unshift(await token.transfer(carol.address, 10 + later, { nonce: nonce + later }));
  const receipts = await Promise.all(sent.map(one => one.wait()));
  assert(receipts[2].index > 0 && receipts[2].logs[0].index > 0, 'the last transfer has a block of its own');
  deepStrictEqual(await Promise.all([alice, bob, carol].map(one => token.balanceOf(one.address))), [867n, 100n, 33n]);
  await rejects(token.transfer(bob.address, 5000), error => token.interface.parseError(error.data).name === 'ERC20InsufficientBalance');
  const failed = await token.transfer(bob.address, 5000, { gasLimit: 100_000 });
  await rejects(failed.wait(), { code: 'CALL_EXCEPTION' });
  const call = (name, ...args) => ({ from: alice.address, to: token.target, data: token.interface.encodeFunctionData(name, args) });
  return { wallet, address: token.target, call, deployed, last: receipts[2], hashes: [deployed, ...receipts, failed].map(one => one.hash) };
}

async function compareAll(node, light, token) {
  const same = (...question) => sameAs(node, light, ...question);
  for (const method of ['eth_chainId', 'net_version', 'eth_gasPrice', 'eth_blockNumber']) await same(method);
  // NUMBER, COINBASE, PREVRANDAO and the BLOCKHASH of the parent, returned by init code.
  const surroundings = { data: '0x435f524160405244606052600143034060805260a05ff3' };
  const timestamp = { data: '0x425f5260205ff3' };
  assert((await same('eth_call', timestamp, hex(token.last.blockNumber))).result, 'the time was not read');
  await sleep(1100);
  const present = Math.floor(Date.now() / 1000);
  assert(Number(await light.ask('eth_call', timestamp, 'latest')) >= present, 'a call at latest does not see the present time');
  for (const block of ['latest', hex(token.deployed.blockNumber), { blockHash: token.last.blockHash }]) {
    for (const method of ['eth_getBalance', 'eth_getTransactionCount', 'eth_getCode'])
      for (const address of [alice.address, token.address, builtIn(0xdead)]) await same(method, address, block);
    await same('eth_getStorageAt', token.address, '0x2', block);
    await same('eth_getProof', token.address, ['0x2', '0x99'], block);
    await same('eth_call', token.call('balanceOf', bob.address), block);
    assert((await same('eth_call', surroundings, block)).result, 'the surroundings were not read');
  }
  await same('eth_call', token.call('totalSupply'), 'latest', { [token.address]: { stateDiff: { [ethers.toBeHex(2, 32)]: ethers.toBeHex(7, 32) } } });
  for (const method of ['eth_call', 'eth_estimateGas'])
    for (const amount of [1, 5000]) await same(method, token.call('transfer', bob.address, amount));
  for (const hash of [...token.hashes, ethers.id('unknown')])
    for (const method of ['eth_getTransactionByHash', 'eth_getTransactionReceipt']) await same(method, hash);
  for (const full of [false, true]) {
    for (const block of ['earliest', 'latest', hex(token.last.blockNumber), '0xffff']) await same('eth_getBlockByNumber', block, full);
    for (const hash of [token.last.blockHash, ethers.id('unknown')]) await same('eth_getBlockByHash', hash, full);
  }
}

const flip = text => text.slice(0, -1) + (text.endsWith('0') ? '1' : '0');
const asksFor = kind => request => request.method === 'hanse_getProof' && request.params[0].kind === kind;
const asks = method => request => request.method === method;
const spoiled = edit => async (request, forward) => {
  const answer = await forward(request);
  edit(answer.result, answer);
  return answer;
};
const instead = edit => (request, forward) => (edit(request.params), forward(request));

// What it is, the question, which requests are answered wrongly, how, and the reason that the light client gives.
function liesAbout(token) {
  const balance = ['eth_getBalance', alice.address, 'latest'], early = hex(token.deployed.blockNumber);
  const block = ['eth_getBlockByHash', token.last.blockHash, true], receipt = ['eth_getTransactionReceipt', token.last.hash];
  const call = ['eth_call', token.call('balanceOf', bob.address), 'latest'], account = asksFor('account');
  return [
    ['a wrong node of a balance', balance, account, spoiled(({ claim }) => claim.nodes.push(flip(claim.nodes.pop()))), /trie node/],
    ['the balance of another account', balance, account, instead(params => (params[0].address = bob.address)), /wrong account/],
    ['the balance at another block', balance, account, instead(params => (params[1] = early)), /trie node/],
    ['another slot in a call', call, account, instead(params => (params[0].slots = params[0].slots.map(flip))), /wrong slot/],
    ['wrong code', ['eth_getCode', token.address, 'latest'], asks('eth_getCode'), spoiled((code, answer) => (answer.result = flip(code))), /code of \S+ does not match/],
    ['wrong code in a call', call, asks('eth_getCode'), spoiled((_, answer) => (answer.result = '0x60205ff3')), /code of \S+ does not match/],
    ['the proof of another transaction', receipt, asksFor('receipt'), instead(params => (params[0].hash = token.hashes[1])), /wrong transaction/],
    ['a head with one signature', ['eth_blockNumber'], asksFor('block'), spoiled(proof => proof.block.signatures.splice(1)), /quorum/],
    ['a hidden change of members', ['eth_blockNumber'], asksFor('block'), spoiled(proof => (proof.epochs = [])), /sealers/],
    ['another genesis', ['eth_blockNumber'], asksFor('block'), spoiled(proof => (proof.genesis = proof.genesis.replace('chain0', 'chain1'))), /genesis mismatch/],
    ['another block', block, asksFor('block'), instead(params => (params[1] = early)), /wrong block/],
    ['a wrong field of a header', block, asksFor('block'), spoiled(({ block: one }) => (one.header = `0x04${one.header.slice(4)}`)), /signature/],
    ['a block without its last transaction', block, asks('eth_getBlockReceipts'), spoiled(all => all.pop()), /transactions do not match/],
    ['a wrong log of a block', receipt, asks('eth_getBlockReceipts'), spoiled(([{ logs }]) => (logs[0].data = flip(logs[0].data))), /receipts do not match/],
    ['no JSON-RPC', balance, account, () => 'hello', /expected JSON-RPC/],
  ];
}

async function checkLies(chain, proxy, token) {
  const node = chain.web3(0), lies = liesAbout(token);
  for (const [what, question, when, lie, reason] of lies) {
    proxy.change = (request, forward) => (when(request) ? lie(request, forward) : forward(request));
    const [alone, helped] = await Promise.all([startLight(chain, [proxy.url]), startLight(chain, [proxy.url, node])]);
    const told = await alone.ask(...question).then(JSON.stringify, error => error.message);
    assert(told.includes(proxy.url) && reason.test(told), `${what}: ${told}`);
    assert((await sameAs(node, helped, ...question)).result, what);
    await Promise.all([alone.stop(), helped.stop()]);
    assert(alone.log.includes(`upstream ${proxy.url} sent an invalid response`), `${what} is not in the log: ${alone.log}`);
  }
  console.log(`${lies.length} lies are refused, and the next upstream answers`);

  const stale = instead(params => params[1] === 'latest' && (params[1] = '0x1'));
  proxy.change = (request, forward) => forward(request);
  const alone = await startLight(chain, [proxy.url]), helped = await startLight(chain, [proxy.url, node]);
  const head = await alone.ask('eth_blockNumber');
  proxy.change = stale;
  for (const light of [alone, helped]) deepStrictEqual(await light.ask('eth_blockNumber'), head);
  proxy.close();
  await rejects(alone.ask('eth_blockNumber'), ({ message }) => message.includes(proxy.url));
  await sameAs(node, helped, 'eth_getBalance', alice.address, 'latest');
  await Promise.all([alone.stop(), helped.stop()]);
  match(alone.log, /is behind: its latest block is 1,/);
  assert(helped.log.includes(`upstream ${proxy.url} is not responding`), helped.log);
}

// The proxy has room for one change of members an answer, and says so as a node does beyond 12 MiB.
async function checkPages(chain, proxy) {
  let pages = 0;
  proxy.change = async (request, forward) => {
    const answer = await forward(request), second = answer.result?.epochs?.[1];
    if (!second) return answer;
    pages++;
    const last = BigInt(ethers.dataSlice(second.header, 140, 148));
    return { error: { code: -32005, message: `the changes of members are too many for one answer: ask for block ${last} first` } };
  };
  await sameAs(chain.web3(0), await startLight(chain, [proxy.url]), 'eth_blockNumber');
  assert(pages > 0, 'the changes fitted one answer');
}

// The hanse command signs; what it sends is taken to the light client, and all else to the node.
async function checkSm(chain) {
  const node = chain.native(0), group = ['group1', ''], door = await startProxy(node), receipts = [];
  const light = await startLight(chain, [node, chain.native(1)], { group: 'group1', args: ['--group', 'group1'] });
  door.change = async (request, forward) => {
    if (request.method !== 'sendTransaction') return forward(request);
    receipts.push(await light.ask('sendTransaction', ...request.params));
    return forward({ ...request, method: 'getTransactionReceipt', params: [...group, receipts.at(-1).transactionHash] });
  };
  const as = ['--group', 'group1', '--rpc', door.url, '--from', 'test0'];
  await chain.jsonLater('contract', 'send', builtIn(0x1002), 'createKVTable(string,string,string)', 't', 'k', 'v', ...as);
  await chain.agree();
  const [receipt] = receipts, hash = receipt.transactionHash;
  const real = await rpc(node, 'getTransactionReceipt', ...group, hash);
  for (const answer of [receipt, await light.ask('getTransactionReceipt', ...group, hash)])
    for (const name of ['status', 'gasUsed', 'blockNumber', 'from', 'to', 'input', 'logEntries', 'contractAddress'])
      deepStrictEqual(answer[name], real[name], name);
  deepStrictEqual((await light.ask('getTransaction', ...group, hash)).input, real.input);
  await sameAs(node, light, 'getBlockNumber', ...group);
  const selector = createHash('sm3').update('openTable(string)').digest('hex').slice(0, 8);
  const data = `0x${selector}${system.encodeFunctionData('openTable', ['t']).slice(10)}`;
  const { result } = await sameAs(node, light, 'call', ...group, '/sys/table_manager', data);
  assert(result.status === 0 && BigInt(result.output) !== 0n, `the table was not found: ${JSON.stringify(result)}`);
  deepStrictEqual((await light.ask('eth_getBlockByNumber', hex(real.blockNumber), false)).transactions, [hash]);
  await rejects(light.ask('getBlockNumber', 'group0', ''), /only group group1/);
}

// node3 is an observer, which becomes stale when the sealers stop.
async function checkStaleUpstreams(chain, token) {
  const stale = chain.web3(3), upstream = await startProxy(chain.web3(0));
  const [light, native] = await Promise.all([startLight(chain, [stale, upstream.url]), startLight(chain, [chain.native(3)], { args: ['--group', 'group0'] })]);
  const page = async path => {
    const response = await fetch(`${light.url}/${path}`);
    return `${response.status} ${await response.text()}`;
  };
  const head = await light.ask('eth_blockNumber'), unknown = ethers.id('unknown');
  deepStrictEqual(await light.ask('eth_syncing'), false);
  match(await page('readyz'), /^200 ok/);
  match(await page('metrics'), /^hanse_light_is_current 1$/m);

  for (const i of [0, 1, 2]) await chain.jsonLater('chain', 'stop', join(chain.dir, `node${i}`));
  await until('the light client is stale', 30_000, () => light.ask('eth_syncing'));
  const syncing = await light.ask('eth_syncing');
  assert(syncing.currentBlock === head && Number(syncing.headAgeMs) > 0, JSON.stringify(syncing));
  match(await page('readyz'), /^503 [^]*last confirmed: \d+ ms ago/);
  match(await page('metrics'), /^hanse_light_is_current 0$/m);
  const fresh = await startLight(chain, [stale]);
  deepStrictEqual((await fresh.ask('eth_syncing')).headAgeMs, null);
  for (const client of [light, fresh]) {
    for (const question of [['eth_getBalance', alice.address, 'latest'], ['eth_call', token.call('totalSupply'), 'latest'],
      ['eth_getTransactionReceipt', unknown], ['eth_getBlockByHash', unknown, false], ['eth_getBlockByNumber', '0xffff', false]])
      await rejects(client.ask(...question), { code: -32002 }, question[0]);
    for (const question of [['eth_getBalance', alice.address, head], ['eth_blockNumber'], ['eth_chainId'], ['eth_getTransactionByHash', token.last.hash]])
      assert((await sameAs(stale, client, ...question)).result, question[0]);
  }
  deepStrictEqual(await native.ask('getBlockNumber', 'group0', ''), Number(head));
  await rejects(native.ask('getTransactionReceipt', 'group0', '', unknown), { code: 10109 });

  // One upstream that is current is enough.
  upstream.change = (request, forward) => (asksFor('block')(request) ? post(stale, JSON.stringify({ ...request, params: request.params.with(1, head) })).then(({ text }) => JSON.parse(text)) : forward(request));
  deepStrictEqual(await light.ask('eth_getBalance', alice.address, 'latest'), await rpc(stale, 'eth_getBalance', alice.address, head));
}

async function run(chain) {
  chain.start();
  const node = chain.web3(0), dir = ['--dir', join(chain.dir, 'light')];
  const light = await startLight(chain, [node, chain.web3(1)], { args: dir });
  for (const question of [['eth_blockNumber'], ['eth_getBalance', alice.address, 'latest'], ['eth_getBlockByNumber', 'latest', true]])
    await sameAs(node, light, ...question);
  const token = await useToken(light);
  console.log('ethers deployed and moved a token');

  await chain.jsonLater('node', 'demote', chain.dir, 'node3', '--group', 'group0');
  const data = system.encodeFunctionData('setValueByKey', ['tx_gas_price', '0x7']);
  await (await token.wallet.sendTransaction({ to: builtIn(0x1000), data })).wait();
  deepStrictEqual(await light.ask('eth_gasPrice'), '0x7'); // although no block of its epoch is made yet
  token.hashes.push((await (await token.wallet.sendTransaction({ to: bob.address, value: 1 })).wait()).hash);
  await chain.agree();
  await compareAll(node, light, token);
  await sameAs(node, light, 'eth_sendRawTransaction', '0x01');
  for (const method of ['eth_getLogs', 'getPeers']) await rejects(light.ask(method), /the light client cannot verify/);
  await rejects(light.ask('eth_call', { data: '0x5b5f56' }), /gas/); // a loop without end
  await light.stop();
  console.log('its answers are those of a node, also of earlier epochs');

  const proxy = await startProxy(node), firstEpochs = [];
  proxy.change = (request, forward) => (request.method === 'hanse_getProof' && firstEpochs.push(request.params[2]), forward(request));
  const again = await startLight(chain, [proxy.url], { args: dir });
  await sameAs(node, again, 'eth_getBalance', alice.address, hex(token.deployed.blockNumber));
  deepStrictEqual(new Set(firstEpochs), new Set(['0x2']), 'a restart forgot the epochs');
  await checkPages(chain, proxy);
  await checkLies(chain, proxy, token);
  await checkSm(chain);
  await checkStaleUpstreams(chain, token);
}

await accept('light', { args: ['--group', 'group0', '--group', 'group1:sm'] }, async chain => {
  try {
    await run(chain);
  } finally {
    for (const end of endings) end();
  }
});
