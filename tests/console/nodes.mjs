// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Nodes with a console, and what programs and shells do with them.
import assert from 'node:assert/strict';
import { execFile, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { accounts, Chain, ethers, freePorts, hanse, now, root } from '../e2e/harness/chain.mjs';
import { runSolc } from '../e2e/harness/solc.mjs';

// Where commands run, as `hanse`.
export const scratch = mkdtempSync(join(tmpdir(), 'hanse-console-'));
symlinkSync(hanse, join(scratch, 'hanse'));
process.on('exit', () => rmSync(scratch, { recursive: true, force: true }));

export async function shell(line, env = {}) {
  return (await promisify(execFile)('bash', ['-ec', line], { cwd: scratch, env: { ...process.env, PATH: `${scratch}:${process.env.PATH}`, ...env } })).stdout;
}

export function saved(name, content) {
  writeFileSync(join(scratch, name), content);
  return join(scratch, name);
}
export const utf16 = text => Buffer.from(`\ufeff${text.replaceAll('\n', '\r\n')}`, 'utf16le');

export async function ask(url, method, given = {}, headers = {}) {
  const response = await fetch(`${url}/api/v1/${method}`, { method: 'POST', headers, body: JSON.stringify(given) });
  return { status: response.status, answer: await response.json() };
}

export async function api(url, method, given, headers) {
  const { status, answer } = await ask(url, method, given, headers);
  assert.equal(status, 200, `${method}: ${JSON.stringify(answer)}`);
  return answer;
}

// Runs a program until `body` has ended; `body` gets the JSON that it prints first.
export async function withProgram(args, body) {
  const startedAt = now(), child = spawn(hanse, [...args, '-o', 'json'], { stdio: ['ignore', 'pipe', 'inherit'] }), ended = once(child, 'exit');
  try {
    const [line] = await Promise.race([once(child.stdout, 'data'), ended]);
    await body(JSON.parse(line), { startedAt, pid: child.pid });
  } finally {
    child.kill();
    assert.deepEqual(await ended, [0, null], `hanse ${args[0]} ends in order`);
  }
}

export async function withDev(body, ...args) {
  const port = await freePorts(20500, 4), ports = ['web3', 'rpc', 'p2p', 'console'].flatMap((name, i) => [`--${name}-port`, String(port + i)]);
  await withProgram(['dev', ...ports, ...args], ({ nodes: [node], folder }, child) => body({ url: node.console, web3: node.web3, native: `http://127.0.0.1:${port + 1}`, folder: join(folder, 'node0'), ...child }));
}

export async function withChain(options, body) {
  const chain = await Chain.make(options);
  chain.edit = (i, change) => writeFileSync(join(chain.dir, `node${i}/config.ini`), change(readFileSync(join(chain.dir, `node${i}/config.ini`), 'utf8')));
  chain.node = i => join(chain.dir, `node${i}`);
  try {
    await body(chain);
  } catch (error) {
    console.log(chain.lastLines(0));
    throw error;
  } finally { chain.end(); }
}

export function webPackage(name) {
  execFileSync('python3', [join(root, 'web/build'), '--install'], { stdio: 'inherit' });
  return createRequire(join(root, 'web/package.json'))(name);
}

export function compile(source) {
  const settings = { evmVersion: 'cancun', outputSelection: { '*': { '*': ['abi', 'evm.bytecode.object'] } } };
  const { errors = [], contracts } = runSolc({ language: 'Solidity', sources: { test: { content: source } }, settings });
  assert.deepEqual(errors.filter(one => one.severity === 'error').map(one => one.formattedMessage), []);
  return contracts.test;
}

export function walletAt(web3, i = 0) {
  return accounts[i].connect(new ethers.JsonRpcProvider(web3, 20200, { staticNetwork: true, cacheTimeout: -1, pollingInterval: 20, batchMaxCount: 1 }));
}

export async function deploy(wallet, { abi, evm }, ...values) {
  const contract = await (await new ethers.ContractFactory(abi, evm.bytecode.object, wallet).deploy(...values)).waitForDeployment();
  return Object.assign(contract, { at: contract.target.toLowerCase() });
}
