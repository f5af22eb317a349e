// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Prepared chain states, cached in HANSE_BENCH_CACHE (default: ~/.cache/hanse/bench).
//
// Node 0 prepares a state as the only sealer, with the other nodes demoted to observers and stopped. That takes a quarter
// of the CPU time and disk space. A benchmark copies the database to the other nodes and promotes them again. No vote is
// lost or duplicated, because the observers have none and node 0 stopped with all its blocks decided.
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { copyFileSync, existsSync, linkSync, mkdirSync, readFileSync, readdirSync, renameSync, rmSync, statSync, utimesSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join } from 'node:path';
import { Chain, hanse, root } from '../tests/e2e/harness/chain.mjs';
import { total } from './figures.mjs';
import { NodeProcesses } from './node-processes.mjs';

const kCacheBytesMax = 8 * 2 ** 30;
const kSendersMax = 120_000;
const cache = process.env.HANSE_BENCH_CACHE ?? join(process.env.XDG_CACHE_HOME ?? join(homedir(), '.cache'), 'hanse/bench');

const groupDirectory = (chain, i) => join(chain.dir, `node${i}/groups/group0`);
const databaseOf = (chain, i) => join(groupDirectory(chain, i), 'data');
const filesIn = directory => readdirSync(directory).sort().flatMap(name =>
  (statSync(join(directory, name)).isDirectory() ? filesIn(join(directory, name)).map(file => join(name, file)) : [name]));

// Runs `hanse bench` of this build, whichever binary the nodes run, and returns its report.
export function generate(...args) {
  const output = execFileSync(hanse, ['bench', ...args.map(String), '-o', 'json'], { encoding: 'utf8', stdio: ['ignore', 'pipe', 'inherit'] });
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
  return ['src/storage', 'src/node/folder']
    .flatMap(directory => filesIn(join(root, directory)).map(file => join(root, directory, file)))
    .filter(file => /(?<!_test|_bench|_fuzz)\.[ch]pp$/.test(file));
}

function entryFor(chain, accounts) {
  const settings = readFileSync(join(groupDirectory(chain, 0), 'genesis'), 'utf8').replace(/^(node\.\d+|timestamp_ms) =.*/gm, '');
  const hash = createHash('sha256').update(settings);
  const contract = join(root, 'src/client/bench/population/contract_code.hpp');
  for (const file of [contract, ...filesThatDefineTheFormat(chain.program)]) hash.update(readFileSync(file));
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

async function prepareEntry(entry, program, accounts) {
  console.error(`Preparing ${entry}`);
  const chain = await Chain.make({ program, form: 'air' });
  const sealer = new NodeProcesses(chain, 1);
  try {
    chain.start();
    for (let i = 1; i < chain.count; ++i) chain.run('node', 'demote', chain.dir, `node${i}`);
    await chain.agree();
    chain.stop();
    await sealer.start();
    generate('prepare', '--rpc', chain.web3(0), '--accounts', accounts, '--senders', Math.min(accounts, kSendersMax));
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

// Gives the first `count` nodes of a new four-node chain a state with this many accounts, and prepares that state if it
// is not cached. The nodes keep their config.ini. Only node 0 is a sealer.
export async function restoreState(chain, count, accounts) {
  const entry = entryFor(chain, accounts);
  if (!existsSync(entry)) await prepareEntry(entry, chain.program, accounts);
  utimesSync(entry, new Date(), new Date());
  trimCache(kCacheBytesMax);
  for (let i = 0; i < count; ++i) {
    rmSync(groupDirectory(chain, i), { recursive: true });
    cloneDirectory(join(entry, `node${i}`), groupDirectory(chain, i));
    cloneDirectory(join(entry, 'data'), databaseOf(chain, i));
  }
}
