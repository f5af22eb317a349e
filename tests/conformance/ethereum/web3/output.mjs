// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What `hanse dev` prints, and its options: each step starts one of its own. Hardhat's own reader of console.log says
// what is expected.
import { spawn } from 'node:child_process';
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { encodeFunctionData, getAddress, keccak256, parseAbiItem, toBytes } from 'viem';
import { mnemonicToAccount } from 'viem/accounts';
import { freePorts, hanse, rpc, until } from '../../../e2e/harness/chain.mjs';
import { folder, foundryPath, here } from './programs.mjs';

export const sources = ['Probe.sol'],
  development = true;

const console_ = '0x000000000000000000636F6e736F6c652e6c6f67',
  somebody = getAddress('0x00000000000000000000000000000000000f00d5'),
  words = 'legal winner thank year wave sausage worth useful legal winner thank yellow';

// Runs `use`(url, output) beside the program, and answers what it printed.
async function beside(program, args, use, readsOutput = true) {
  const child = spawn(program, args.list, { stdio: ['ignore', 'pipe', 'pipe'] }),
    out = [],
    ended = new Promise(done => child.on('close', done));
  if (readsOutput) child.stdout.on('data', part => out.push(part));
  child.stderr.on('data', part => out.push(part));
  const output = () => Buffer.concat(out).toString();
  try {
    await until('it answers', 20_000, () => rpc(args.url, 'eth_chainId'));
    await use(args.url, output);
  } finally {
    child.kill('SIGINT');
  }
  if (!readsOutput) child.stdout.resume();
  const code = await ended;
  if (code !== 0) throw new Error(`it ended with ${code}: ${output().slice(-300)}`);
  return output();
}

async function dev(args, use, readsOutput) {
  const port = await freePorts(18_000, 4),
    ports = ['web3', 'rpc', 'p2p', 'console'].flatMap((name, i) => [`--${name}-port`, String(port + i)]);
  const list = ['dev', '--no-open', ...ports, ...args];
  return beside(hanse, { list, url: `http://127.0.0.1:${port}` }, use, readsOutput);
}

const send = async (url, transaction) => {
  const [from] = await rpc(url, 'eth_accounts');
  return rpc(url, 'eth_sendTransaction', { from, gas: '0x186a0', ...transaction });
};

const samples = {
  uint256: 12345678901234567890n,
  int256: -7n,
  string: 'a %s b',
  bool: true,
  address: '0xf39Fd6e51aad88F6F4ce6aB8827279cffFb92266',
  bytes: '0x0102',
};
const sampleOf = type => samples[type] ?? `0x${'ab'.repeat(Number(type.slice(5)))}`;

// Every function that Hardhat's console.sol has, and the names that its older versions hashed.
async function consoleLog(check) {
  const { ConsoleLogger } = createRequire(join(here, 'x'))(
    'hardhat/internal/hardhat-network/stack-traces/consoleLogger',
  );
  const source = readFileSync(join(here, 'node_modules/hardhat/console.sol'), 'utf8'),
    signatures = [...new Set([...source.matchAll(/"(log\([a-z0-9,]*\))"/g)].map(([, signature]) => signature))];
  const calls = signatures.map(signature => {
    const item = parseAbiItem(`function ${signature}`),
      args = item.inputs.map(({ type }) => sampleOf(type));
    return encodeFunctionData({ abi: [item], args });
  });
  // Older versions hashed `uint`, which no compiler does.
  for (const signature of signatures.filter(each => /uint256/.test(each))) {
    const selector = keccak256(toBytes(signature.replaceAll('uint256', 'uint'))).slice(0, 10);
    calls.push(selector + calls[signatures.indexOf(signature)].slice(10));
  }
  const expected = calls.map(data => ConsoleLogger.getDecodedLogs([Buffer.from(data.slice(2), 'hex')])[0]);
  expected.splice(signatures.length); // Hardhat 2.26 has forgotten those
  for (const signature of signatures) if (/uint256/.test(signature)) expected.push(expected[signatures.indexOf(signature)]);
  const printed = await dev([], async (url, output) => {
    for (const data of calls) await rpc(url, 'eth_call', { to: console_, data }, 'latest');
    await until('all is printed', 10_000, () => output().split('console.log: ').length > calls.length);
  });
  const lines = [...printed.matchAll(/^ {2}console\.log: (.*)$/gm)].map(([, line]) => line);
  check.ok('there are as many functions as Hardhat has', signatures.length >= 370, signatures.length);
  const wrong = expected.findIndex((_, i) => lines[i]?.toLowerCase() !== expected[i].toLowerCase());
  check.ok('each reads as there', wrong < 0, [signatures[wrong % signatures.length], lines[wrong], expected[wrong]]);
}

async function transactions(check, Probe) {
  let hash, creation;
  const printed = await dev([], async (url, output) => {
    hash = await send(url, { to: somebody, value: '0x5' });
    const data = `${Probe.bytecode}${'1'.padStart(64, '0')}`;
    creation = await rpc(url, 'eth_getTransactionReceipt', await send(url, { data, gas: '0x4c4b40' }));
    await rpc(url, 'anvil_setCode', somebody, '0x63cf4791815f526004601cfd');
    await send(url, { to: somebody, data: '0xdeadbeef' });
    await rpc(url, 'anvil_setLoggingEnabled', false);
    await send(url, { to: samples.address, value: '0x7' });
    await until('the failure is printed', 5_000, () => output().includes('custom error'));
  });
  const from = samples.address,
    lines = printed.split('\n');
  check.ok('a payment', lines.includes(`block 1  ${from} → ${somebody}  21000 gas  ${hash}`), lines.slice(-6));
  const made = `creates ${getAddress(creation.contractAddress)}  ${Number(creation.gasUsed)} gas`;
  check.ok('a contract', printed.includes(made), lines.slice(-6));
  check.ok('a failure', /0xdeadbeef {2}\d+ gas {2}0x[0-9a-f]{64}\n {2}reverted: custom error 0xcf479181\n/.test(printed), lines.slice(-6));
  check.ok('nothing while it is switched off', !printed.includes('block 4'), lines.slice(-3));
}

// A program that started the node may read its first lines alone: a pipe holds 64 KiB.
async function unread(check) {
  await dev(
    [],
    async url => {
      for (let i = 0; i < 600; i++) await send(url, { to: somebody, value: '0x1' });
      check.equal('blocks are made without a reader', Number(await rpc(url, 'eth_blockNumber')), 600);
    },
    false,
  );
  const quiet = await dev(['--quiet'], url => send(url, { to: somebody, value: '0x1' }));
  check.equal('--quiet prints nothing', quiet, '');
  const json = await dev(['-o', 'json'], url => send(url, { to: somebody, value: '0x1' }));
  check.equal('-o json prints one value', JSON.parse(json).accounts.length, 10);
}

async function options(check) {
  const args = ['--chain-id', '31337', '--accounts', '3', '--balance', '5', '--mnemonic', words];
  args.push('--gas-limit', '30000000', '--timestamp', '1700000000', '--block-time', '0.5');
  await dev(args, async url => {
    const block = await rpc(url, 'eth_getBlockByNumber', '0x0', false);
    const { address } = mnemonicToAccount(words, { addressIndex: 2 }),
      accounts = await rpc(url, 'eth_accounts');
    check.equal('--chain-id', await rpc(url, 'eth_chainId'), '0x7a69');
    check.equal('--accounts and --mnemonic', [accounts.length, getAddress(accounts[2])], [3, address]);
    check.equal('--balance', BigInt(await rpc(url, 'eth_getBalance', address, 'latest')), 5n * 10n ** 18n);
    check.equal('--gas-limit and --timestamp', [block.gasLimit, Number(block.timestamp)], ['0x1c9c380', 1700000000]);
    const before = Number(await rpc(url, 'eth_blockNumber')),
      hash = await send(url, { to: somebody, value: '0x1' });
    await until('blocks come by the clock', 10_000, async () => Number(await rpc(url, 'eth_blockNumber')) >= before + 3);
    const { status, blockNumber } = await rpc(url, 'eth_getTransactionReceipt', hash),
      { timestamp } = await rpc(url, 'eth_getBlockByNumber', blockNumber, false);
    check.equal('--block-time', status, '0x1');
    check.ok('the clock goes on from --timestamp', Number(timestamp) < 1700001000, timestamp);
  });
}

// Hanse's file begins another chain of Hanse's and one of anvil's, and anvil's one of Hanse's.
async function state(check) {
  const file = join(folder, 'state.json'),
    theirs = join(folder, 'anvil-state.json');
  for (const old of [file, theirs]) if (existsSync(old)) rmSync(old);
  const code = '0x602a60005260206000f3',
    seen = async url => [
      Number(await rpc(url, 'eth_getBalance', somebody, 'latest')),
      await rpc(url, 'eth_getCode', somebody, 'latest'),
      Number(await rpc(url, 'eth_getStorageAt', somebody, '0x1', 'latest')),
    ];
  const write = async url => {
    await rpc(url, 'anvil_setBalance', somebody, '0x64');
    await rpc(url, 'anvil_setCode', somebody, code);
    await rpc(url, 'anvil_setStorageAt', somebody, '0x1', `0x${'7'.padStart(64, '0')}`);
  };
  const anvil = async (args, use) => {
    const port = await freePorts(19_500, 1);
    return beside(foundryPath('anvil'), { list: ['--port', String(port), ...args], url: `http://127.0.0.1:${port}` }, use);
  };
  let dumped;
  await dev(['--state', file], async url => {
    await write(url);
    dumped = await rpc(url, 'anvil_dumpState');
  });
  await dev(['--state', file], async url => check.equal('--state', await seen(url), [100, code, 7]));
  await dev([], async url => {
    check.equal('anvil_loadState', [await rpc(url, 'anvil_loadState', dumped), await seen(url)], [true, [100, code, 7]]);
  });
  await anvil(['--load-state', file], async url => check.equal('anvil reads it', await seen(url), [100, code, 7]));
  await anvil(['--dump-state', theirs], write);
  await dev(['--load-state', theirs], async url => check.equal('what anvil wrote', await seen(url), [100, code, 7]));
}

export async function run(check, { contracts: { Probe } }) {
  await check.step('console.log', () => consoleLog(check));
  await check.step('prints', () => transactions(check, Probe));
  await check.step('waits for no reader', () => unread(check));
  await check.step('takes', () => options(check));
  await check.step('keeps the state', () => state(check));
}
