// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Prepared chain states, cached in HANSE_BENCH_CACHE (default: ~/.cache/hanse/bench).
//
// Node 0 prepares a state as the only sealer, with the other nodes demoted to observers and stopped. That takes a quarter
// of the CPU time and disk space. A benchmark copies the database to the other nodes and promotes them again. No vote is
// lost or duplicated, because the observers have none and node 0 stopped with all its blocks decided.
//
// A build opens the databases of earlier releases, so in a comparison both start from the state that the release
// prepared. With `--state own`, each binary prepares its own.
import { spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { copyFileSync, existsSync, linkSync, mkdirSync, readFileSync, readdirSync, renameSync, rmSync, statSync, utimesSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { Chain, assert, hanse, option, root } from '../tests/e2e/harness/chain.mjs';
import { total } from './figures.mjs';
import { NodeProcesses, waitForIndex } from './node-processes.mjs';

const kCacheBytesMax = 8 * 2 ** 30;
const kSendersMax = 750_000; // Enough for the default runs of all benchmarks.
const cache = process.env.HANSE_BENCH_CACHE ?? join(process.env.XDG_CACHE_HOME ?? join(homedir(), '.cache'), 'hanse/bench');

const groupDirectory = (chain, i) => join(chain.dir, `node${i}/groups/group0`);
const databaseOf = (chain, i) => join(groupDirectory(chain, i), 'data');
const filesIn = directory => readdirSync(directory).sort().flatMap(name =>
  (statSync(join(directory, name)).isDirectory() ? filesIn(join(directory, name)).map(file => join(name, file)) : [name]));

// Runs `hanse bench` of this build, whichever binary the nodes run, and returns its report.
export async function generate(args, env = {}) {
  const child = spawn(hanse, ['bench', ...args.map(String), '-o', 'json'], { env: { ...process.env, ...env }, stdio: ['ignore', 'pipe', 'inherit'] });
  const [output, [status]] = await Promise.all([text(child.stdout), once(child, 'exit')]);
  assert(status === 0, `hanse bench ${args.join(' ')} failed: ${output}`);
  return JSON.parse(output);
}

// RocksDB never modifies SST and blob files, so copies on one file system share them.
function cloneDirectory(from, to) {
  for (const file of filesIn(from)) {
    mkdirSync(dirname(join(to, file)), { recursive: true });
    const canLink = /\.(sst|blob)$/.test(file) && statSync(from).dev === statSync(to).dev;
    (canLink ? linkSync : copyFileSync)(join(from, file), join(to, file));
  }
}

// This checkout's binary keeps its states until its storage code changes. Any other binary is identified by its bytes.
function filesThatDefineTheFormat(program) {
  if (program !== join(root, 'build/release/hanse')) return [program];
  return ['src/storage', 'src/node/stores']
    .flatMap(directory => filesIn(join(root, directory)).map(file => join(root, directory, file)))
    .filter(file => /(?<!_test|_bench|_fuzz)\.[ch]pp$/.test(file));
}

const settingsOf = chain => readFileSync(join(groupDirectory(chain, 0), 'genesis'), 'utf8').replace(/^(node\.\d+|timestamp_ms) =.*\n/gm, '');

function entryFor(settings, accounts, preparer) {
  const hash = createHash('sha256').update(`${kSendersMax} ${settings}`);
  const contract = join(root, 'src/client/bench/population/contract_code.hpp');
  for (const file of [contract, ...filesThatDefineTheFormat(preparer)]) hash.update(readFileSync(file));
  return join(cache, `state-${accounts}-${hash.digest('hex').slice(0, 16)}`);
}

// Removes the least recently used states until the rest fit. The latest state always stays.
export function trimCache(bytesMax) {
  const entries = readdirSync(cache).filter(name => name.startsWith('state-')).map(name => join(cache, name));
  entries.sort((a, b) => statSync(b).mtimeMs - statSync(a).mtimeMs);
  let bytes = 0;
  for (const entry of entries) {
    bytes += total(filesIn(entry), file => statSync(join(entry, file)).size);
    if (bytes > bytesMax && entry !== entries[0]) rmSync(entry, { recursive: true });
  }
}

async function prepareEntry(entry, chain, accounts) {
  console.error(`Preparing ${entry}`);
  const sealer = new NodeProcesses(chain, 1);
  try {
    chain.start();
    for (let i = 1; i < chain.count; ++i) chain.run('node', 'demote', chain.dir, `node${i}`);
    await chain.agree();
    chain.stop();
    await sealer.start();
    await generate(['prepare', '--rpc', chain.web3(0), '--accounts', accounts, '--senders', Math.min(accounts, kSendersMax)]);
    await sealer.flush();
    await sealer.stop();
    const partial = `${entry}.${process.pid}`;
    cloneDirectory(databaseOf(chain, 0), join(partial, 'data'));
    for (let i = 0; i < chain.count; ++i) {
      rmSync(databaseOf(chain, i), { recursive: true });
      cloneDirectory(groupDirectory(chain, i), join(partial, `node${i}`));
    }
    renameSync(partial, entry);
  } finally {
    await sealer.discard();
  }
}

// Returns the state's directory, and prepares the state if it is not cached.
async function findState({ chain, accounts }, preparer) {
  const entry = entryFor(settingsOf(chain), accounts, preparer);
  if (!existsSync(entry)) {
    const scratch = await Chain.make({ program: preparer, form: 'air' });
    if (preparer !== chain.program && settingsOf(scratch) !== settingsOf(chain)) {
      console.error(`The binaries create different genesis files, so ${chain.program} uses a state of its own.`);
      scratch.remove();
      return findState({ chain, accounts }, chain.program);
    }
    await prepareEntry(entry, scratch, accounts);
  }
  return entry;
}

function copyState(entry, chain, count) {
  for (let i = 0; i < count; ++i) {
    rmSync(groupDirectory(chain, i), { recursive: true });
    cloneDirectory(join(entry, `node${i}`), groupDirectory(chain, i));
    cloneDirectory(join(entry, 'data'), databaseOf(chain, i));
  }
}

// Gives the first `count` nodes of a session's new chain a state. The nodes keep their config.ini. Only node 0 is a
// sealer. Returns the state's directory, for restoreIndex().
export async function restoreState(session, count) {
  const entry = await findState(session, option('state', 'shared') === 'own' ? session.chain.program : session.preparer);
  utimesSync(entry, new Date(), new Date());
  trimCache(kCacheBytesMax);
  copyState(entry, session.chain, count);
  return entry;
}

async function prepareIndex(index, entry, program) {
  console.error(`Indexing ${entry}`);
  const node = new NodeProcesses(await Chain.make({ program, nodes: 1, form: 'air', args: ['--console', 'viewer'] }), 1);
  try {
    copyState(entry, node.chain, 1);
    await node.start();
    await waitForIndex(node.chain);
    await node.stop();
    const partial = `${index}.${process.pid}`;
    cloneDirectory(join(groupDirectory(node.chain, 0), 'index'), partial);
    renameSync(partial, index);
  } finally {
    await node.discard();
  }
}

// Gives node 0 the console's index of its state. Binaries index different things, so each one's index is cached.
export async function restoreIndex(chain, entry) {
  const index = join(entry, `index-${createHash('sha256').update(chain.program).digest('hex').slice(0, 16)}`);
  if (!existsSync(index)) await prepareIndex(index, entry, chain.program);
  cloneDirectory(index, join(groupDirectory(chain, 0), 'index'));
}
