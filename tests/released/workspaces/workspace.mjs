// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The files, commands and servers of a workspace. Paths are relative to the workspace, which is also the user's home.
import assert from 'node:assert/strict';
import { spawn, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync, readFileSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { connect } from 'node:net';
import { dirname, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { hanse, until } from '../../e2e/harness/chain.mjs';
import { kMountPoint } from './sandbox.mjs';
import { isBehind } from '../stored_chain.mjs';

export const kWorkspace = join(kMountPoint, 'hanse');
export const kTimeoutMs = 120_000;
// The default ports of node0.
export const kWeb3 = 'http://127.0.0.1:8545', kNative = 'http://127.0.0.1:20200', kConsole = 'http://127.0.0.1:8600';

export const read = path => readFileSync(path, 'utf8');

export function write(path, content) {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, content, { mode: 0o600 });
}

// Replaces the value of a key that an INI file already has.
export function setKeys(path, values) {
  let content = read(path);
  for (const [key, value] of Object.entries(values)) {
    const line = new RegExp(`^${key} =.*$`, 'm');
    assert.match(content, line);
    content = content.replace(line, `${key} = ${value}`);
  }
  writeFileSync(path, content);
}

// Returns the SHA-256 of each file below a directory, by its relative path.
export function digestsOf(directory) {
  const files = readdirSync(directory, { recursive: true }).sort().filter(name => statSync(join(directory, name)).isFile());
  assert(files.length > 0, `${directory} has no files`);
  return Object.fromEntries(files.map(name => [name, createHash('sha256').update(readFileSync(join(directory, name))).digest('hex')]));
}

export const modifiedTimesOf = directory => Object.keys(digestsOf(directory)).map(name => [name, statSync(join(directory, name)).mtimeMs]);

// The arguments are a list, or a line to split at spaces.
const argvOf = command => Array.isArray(command) ? command : command.split(' ');

// Runs hanse, checks its exit status, and returns its standard output.
export function run(command, { input = '', status = 0 } = {}) {
  const result = spawnSync(hanse, argvOf(command), { input, encoding: 'utf8', timeout: 3 * kTimeoutMs });
  assert.equal(result.status, status, `hanse ${argvOf(command).join(' ')} exited with ${result.status}:\n${result.stdout}${result.stderr}`);
  return result.stdout;
}

export const json = (command, options) => JSON.parse(run([...argvOf(command), '-o', 'json'], options));

// Returns the report of an export that has no differences. Some tables cannot be compared, so it may be incomplete.
export function verifyExport(config) {
  const { stdout, stderr } = spawnSync(hanse, argvOf(`export verify ${config} --all -o json`), { encoding: 'utf8', timeout: 3 * kTimeoutMs });
  const report = JSON.parse(stdout || '{}');
  assert(report.rows > 0 && report.difference_count === 0, `${config} was not verified:\n${stdout}${stderr}`);
  return report;
}

// As json(), whatever the command's verdict.
export const report = command => JSON.parse(spawnSync(hanse, [...argvOf(command), '-o', 'json'], { encoding: 'utf8', timeout: 3 * kTimeoutMs }).stdout);

// Starts a program. `output` collects its standard output and standard error, and `ended` resolves to its exit status.
export function start(command, program = hanse) {
  const child = spawn(program, argvOf(command));
  const started = { child, output: '', ended: once(child, 'close').then(([status]) => status) };
  for (const stream of [child.stdout, child.stderr]) stream.on('data', bytes => { started.output += bytes; });
  return started;
}

function isListening(port) {
  const socket = connect(port, '127.0.0.1');
  return once(socket, 'connect').finally(() => socket.destroy());
}

// Starts a server, calls `body` once the server listens on `port`, and stops the server.
export async function withServer({ command, port, program = hanse }, body) {
  const server = start(command, program);
  try {
    await until(`${command} listens`, kTimeoutMs, () => server.child.exitCode !== null || isListening(port));
    assert.equal(server.child.exitCode, null, `${command} exited`);
    return await body();
  } catch (error) {
    console.log(server.output);
    throw error;
  } finally {
    server.child.kill();
    await server.ended;
  }
}

// Calls `body` with the growing list of requests to an HTTP server, which responds to each of them with `status`.
export async function withReceiver(port, status, body) {
  const requests = [];
  const server = createServer(async (request, response) => {
    requests.push({ url: request.url, headers: request.headers, body: await text(request) });
    response.writeHead(status).end('{}');
  });
  await once(server.listen(port, '127.0.0.1'), 'listening');
  try {
    return await body(requests);
  } finally {
    server.close();
    server.closeAllConnections();
  }
}

// Returns the options that move a chain's ports away from the defaults, which another chain of the workspace uses.
export const portOptions = offset => `--p2p-port ${30300 + offset} --rpc-port ${20200 + offset} --web3-port ${8545 + offset} --console-port ${8600 + offset}`;

// Waits until all nodes in the directories are at the same block, and returns the first node's status.
export async function waitForSync(...directories) {
  let nodes;
  await until(`the nodes of ${directories} are in sync`, kTimeoutMs, () => {
    nodes = directories.flatMap(directory => report(`chain status ${directory}`).nodes);
    return nodes.every(node => node.block_hash && node.block_hash === nodes[0].block_hash && node.peers === nodes.length - 1 && !isBehind(node));
  });
  return nodes[0];
}
