#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The workbench's templates: each compiles without a warning, describes itself, and lives through its story on `hanse dev`.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { freePorts, hanse, root, rpc, until } from '../e2e/harness/chain.mjs';
import { webPackage } from './nodes.mjs';
import { connect } from './templates/chain.mjs';
import * as finance from './templates/finance.mjs';
import * as governance from './templates/governance.mjs';
import * as records from './templates/records.mjs';
import * as tokens from './templates/tokens.mjs';
import { scenario } from '../e2e/harness/runner.mjs';

const stories = { ...finance, ...governance, ...records, ...tokens };
const folder = join(root, 'web/templates');
const names = readdirSync(folder).filter(file => file.endsWith('.sol')).map(file => file.slice(0, -'.sol'.length));
const textOf = name => readFileSync(join(folder, `${name}.sol`), 'utf8');

function checkText(name) {
  const text = textOf(name);
  const described = new RegExp(`^/// @notice [A-Z].+\\.\\n/// @custom:zh .*\\p{Script=Han}.*\\ncontract ${name} `, 'mu');
  assert(described.test(text), `${name} lacks its two descriptions directly above the contract`);
  assert.equal(text.match(/@notice|@custom:zh/g).length, 2, `${name} has more than one description in a language`);
  assert(text.includes('\npragma solidity ^0.8.20;\n'), `${name} asks for another compiler`);
  assert(!/^import\b/m.test(text), `${name} imports a file`);
  assert(text.split('\n').every(line => line.length <= 120), `${name} has a line of more than 120 characters`);
  assert(!text.includes('block.timestamp') || text.includes('milliseconds'), `${name} does not name the units of its times`);
}

// Answers the main contract of each file by its name.
function compile() {
  const solc = webPackage('solc');
  const sources = Object.fromEntries(names.map(name => [name, { content: textOf(name) }]));
  sources.Receiver = { content: readFileSync(new URL('templates/Receiver.sol', import.meta.url), 'utf8') };
  const outputSelection = { '*': { '*': ['abi', 'evm.bytecode.object'] } };
  const settings = { optimizer: { enabled: true, runs: 200 }, evmVersion: 'cancun', outputSelection };
  const { errors = [], contracts } = JSON.parse(solc.compile(JSON.stringify({ language: 'Solidity', sources, settings })));
  assert(errors.length === 0, errors.map(error => error.formattedMessage).join(''));
  return Object.fromEntries(Object.keys(sources).map(name => [name, contracts[name][name]]));
}

async function withDevChain(body) {
  const port = await freePorts(20500, 4), url = `http://127.0.0.1:${port}`;
  const ports = ['web3', 'rpc', 'p2p', 'console'].flatMap((name, i) => [`--${name}-port`, String(port + i)]);
  const node = spawn(hanse, ['dev', '--quiet', '--no-open', ...ports], { stdio: ['ignore', 'ignore', 'inherit'] });
  await once(node, 'spawn');
  const ended = once(node, 'exit');
  for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => { node.kill(); process.exit(130); });
  try {
    await until('hanse dev answers', 20_000, () => rpc(url, 'eth_chainId'));
    await body(url);
  } finally {
    node.kill();
    await ended;
  }
}

async function runStory(name, url, contracts) {
  const chain = connect(url, contracts);
  try {
    await stories[name](chain);
    assert(chain.deployed.has(name), 'the story does not deploy its template');
    assert(chain.refusals > 0, 'the story shows no refusal');
  } finally {
    chain.provider.destroy();
  }
}

assert.deepEqual(Object.keys(stories).sort(), [...names].sort(), 'each template has a story, and each story a template');
names.forEach(checkText);
const contracts = compile();
await withDevChain(async url => {
  for (const name of names) await scenario(name, () => runStory(name, url, contracts));
});
