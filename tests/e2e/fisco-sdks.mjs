#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// FISCO BCOS's unmodified Go and Python SDKs against a standard group over TLS and an SM group over TLCP.
//   --go-console FILE    the console binary of the Go SDK v3
//   --python-sdk DIR     a checkout of the Python SDK, with its native library in bcos3sdklib/
//   --python FILE        an interpreter that has the SDK's requirements; the SDK's console rejects versions after 3.10
import { match } from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { compiled } from '../conformance/ethereum/web3/contracts.mjs';
import { compiledForSm } from '../conformance/fisco/sm-contracts.mjs';
import { accept, option, root, rpc, timeoutOf, until } from './harness/chain.mjs';
import { skip } from './harness/runner.mjs';

// Each suite has a node that accepts only its protocol.
const kSuites = [
  { group: 'group0', sm: false, node: 0, protocol: 'tls' },
  { group: 'group1', sm: true, node: 1, protocol: 'tlcp' },
];
const run = (program, args, options) => execFileSync(program, args, { encoding: 'utf8', timeout: timeoutOf(180_000), ...options });

// Both consoles exit with 0 after most errors, so only their output shows the result.
async function checkGoConsole(program, { chain, group, sm, endpoint, directory, query }) {
  const connection = ['-n', endpoint, '-g', group, '-c', join(chain.dir, 'sdk'), ...(sm ? ['-s'] : [])];
  const expect = (pattern, ...args) => match(run(program, [...connection, ...args], { cwd: directory }), new RegExp(pattern, 'ms'));
  expect('^success$', 'createTable', 'grain', 'kind', 'tons');
  expect('^success$', 'set', 'grain', 'rye', '100');
  expect('value: 100$', 'get', 'grain', 'rye');
  expect('^success$', 'setSystemConfigByKey', 'tx_count_limit', '777');
  expect('^777$', 'getSystemConfigByKey', 'tx_count_limit');
  const { number, hash, transactions: [transaction] } = await query('getBlockByNumber', await query('getBlockNumber'), false, true);
  expect(`blocknumber: ${number}$`, 'getBlockNumber');
  expect(`"hash": "${hash}".*"hash": "${transaction}"`, 'getBlockByNumber', String(number));
  expect(`"number": ${number},`, 'getBlockByHash', hash);
  expect(`"groupID": "${group}".*"hash": "${transaction}"`, 'getTransactionByHash', transaction);
  expect(`"status": 0,.*"transactionHash": "${transaction}"`, 'getTransactionReceipt', transaction);
  expect(`"latestHash": "(0x)?${hash.slice(2)}"`, 'getSyncStatus');
  expect('isConsensusNode\\\\": ?true', 'getConsensusStatus');
  expect(`smCryptoType\\\\": ?${sm}`, 'getGroupInfo');
  const sealers = (await query('getSealerList')).map(sealer => sealer.nodeID);
  expect(sealers.join('.*'), 'getSealerList');
  expect(sealers.map(id => `(?=.*${id})`).join(''), 'getPeers');
  expect('^success$', 'addObserver', sealers[3]);
  expect(sealers[3], 'getObserverList');
  expect('^success$', 'addSealer', sealers[3], '1');
}

// The SDK reads its settings from the working directory and writes logs there, so the checkout is only linked.
function configurePython(sdk, { chain, group, sm, endpoint, directory }) {
  const write = (name, text) => writeFileSync(join(directory, name), text);
  for (const name of ['bin', 'bcos3sdklib', 'contracts']) mkdirSync(join(directory, name));
  for (const name of ['bcos3sdk', 'bin/accounts', 'bcos3sdklib/libbcos-c-sdk.so']) symlinkSync(join(sdk, name), join(directory, name));
  // The contract is compiled in advance, so `true` replaces the compiler.
  write('client_config.py', readFileSync(join(sdk, 'client_config.py.template'), 'utf8').replace('"group0"', `"${group}"`)
    .replace('crypto_type = "ECDSA"', `crypto_type = "${sm ? 'GM' : 'ECDSA'}"`).replaceAll(/solc_path = .*/g, 'solc_path = "/bin/true"'));
  const files = sm ? ['sm_ca.crt', 'sm_sdk.crt', 'sm_sdk.key', 'sm_ensdk.crt', 'sm_ensdk.key'] : ['ca.crt', 'sdk.crt', 'sdk.key'];
  write('bcos3sdklib/bcos3_sdk_config.ini', ['[common]', 'thread_pool_size = 2', 'message_timeout_ms = 10000', '[peers]', `node.0 = ${endpoint}`,
    '[cert]', `ssl_type = ${sm ? 'sm_ssl' : 'ssl'}`, `ca_path = ${join(chain.dir, 'sdk')}`,
    ...files.map(file => `${file.replace('.crt', '_cert').replace('.key', '_key')} = ${file}`), ''].join('\n'));
  const { Counter } = (sm ? compiledForSm : compiled)(['Counter.sol'], join(root, 'tests/conformance/fisco/contracts')).contracts;
  // The SDK cannot pass constructor arguments, so the initial value, 7, is appended to the code.
  write('contracts/Counter.abi', JSON.stringify(Counter.abi.filter(entry => entry.type !== 'constructor')));
  write('contracts/Counter.bin', Counter.bytecode.slice(2) + '7'.padStart(64, '0'));
}

async function checkPython(sdk, suite) {
  configurePython(sdk, suite);
  const cache = { PYTHONPYCACHEPREFIX: join(suite.chain.dir, '../pycache'), PYTHONDONTWRITEBYTECODE: '' };
  const env = { ...process.env, ...cache, PYTHONPATH: `${suite.directory}:${sdk}` };
  const python = (...args) => run(option('python', 'python3'), args, { cwd: suite.directory, env });
  python(join(root, 'tests/e2e/fisco-sdks/checks.py'));
  const expect = (pattern, ...args) => match(python('-m', 'console3', ...args), pattern);
  expect(/on block : \d+,address: /, 'deploy', 'Counter');
  expect(/Output >> \(8,\).*Counted -> \('rye',\)/s, 'sendtx', 'Counter', 'last', 'count', 'rye');
  expect(/Status >> 16.*too low to halve/s, 'sendtx', 'Counter', 'last', 'halve', '100');
  expect(/Call Result: \(8,\)/, 'call', 'Counter', 'last', 'number');
  expect(new RegExp(await suite.query('getBlockHashByNumber', 1)), 'getBlockByNumber', '1');
}

for (const [name, check] of [['go-console', checkGoConsole], ['python-sdk', checkPython]]) {
  const path = option(name, '');
  if (!path) {
    skip(name, `pass --${name} PATH`);
    continue;
  }
  const args = ['--sm', '--native', '--open', '--group', 'group0:standard', '--group', 'group1:sm'];
  await accept(name, { funded: false, args }, async chain => {
    for (const { node, protocol } of kSuites) chain.configure(node, 'rpc', 'protocols', protocol);
    chain.start();
    await until('all nodes are connected', 30_000, () => chain.status().every(node => node.peers === 3));
    for (const { group, sm, node, protocol } of kSuites) {
      const directory = join(chain.dir, '..', group);
      mkdirSync(directory);
      const query = (method, ...params) => rpc(chain.native(node), method, group, '', ...params);
      await check(resolve(path), { chain, group, sm, directory, query, endpoint: `127.0.0.1:${chain.ports.rpc + node}` });
      console.log(`${name}: ${group} over ${protocol} passed`);
    }
    await chain.agree();
  });
}
