#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a release stored, answered and offered holds in this build (tests/released/README.md). Each recorded chain is opened,
// asked everything again, goes on, and is fetched anew by a node that lost its disk, which runs all of its blocks again.
// Then nodes of the last release and of this build share one chain, for which that release is built.
//   --stored or --neighbours     one of the two
//   --outdated 0.3.1             instead, check that this build refuses the processes of that release
//   --archives tools,fabric      check only the stored archives with these names, one at a time
//   --unused FILE                with --archives: write the corrections that were not needed to this file
//   --jobs 3                     with --stored: how many archives to check at a time
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { request } from 'node:https';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { Corrections, ask, askOne, compare, load } from '../released/answers.mjs';
import { archiveNames, parseArchiveNames, requiredArchives, workspaceNames } from '../released/archives.mjs';
import { deployments } from '../released/deployments.mjs';
import { Development } from '../released/development.mjs';
import { goOn } from '../released/go_on.mjs';
import { neighbours } from '../released/neighbours.mjs';
import { checkOutdated } from '../released/outdated.mjs';
import { kLastRelease, releasedProgram } from '../released/program.mjs';
import { loseDisk, openStored, startInStep } from '../released/stored_chain.mjs';
import { compareSurface, surfaceOf } from '../released/surface.mjs';
import { inSandbox, sandboxProblem } from '../released/workspaces/sandbox.mjs';
import { assert, chainScenario, option, root } from './harness/chain.mjs';
import { scenario, skip } from './harness/runner.mjs';

const kJobs = 3;
const recorded = join(root, 'tests/released'), shared = join(process.env.HANSE_SHARED ?? join(root, '../shared'), 'data/released');
// The directories in `recorded` are named by version. Those in `shared` may be named by commit.
const kReleaseName = /^(\d+\.\d+\.\d+|[0-9a-f]{7,})$/;
const releasesIn = folder => (existsSync(folder) ? readdirSync(folder) : []).filter(name => kReleaseName.test(name));
const foldersIn = folder => releasesIn(folder).map(name => join(folder, name));
const releases = releasesIn(recorded);
const lastSurface = readFileSync(join(recorded, kLastRelease, 'surface.txt'), 'utf8').trim().split('\n');
const corrections = new Corrections(join(recorded, 'corrections.txt'));
// Of these each node answers the same about a block, whatever came after it.
const isOfOneBlock = ([method, block]) => ['eth_getBlockByNumber', 'eth_getBlockReceipts'].includes(method) && /^0x/.test(block);

// `use` answers the promises that are broken, a line each.
function inChain(what, archive, use) {
  return chainScenario(what, () => openStored(archive), async chain => {
    const breaks = await use(chain) ?? [];
    assert(breaks.length === 0, `BROKEN. A corrected answer gets its line in tests/released/corrections.txt\n  ${breaks.join('\n  ')}`);
  });
}

// As FISCO BCOS's SDK comes, with the certificates that the release issued.
function askOverTls(chain) {
  const of = name => readFileSync(join(chain.dir, 'sdk', name)), body = JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'getBlockNumber', params: ['group0', ''] });
  return new Promise((done, failed) => request({ port: chain.ports.rpc, host: '127.0.0.1', method: 'POST', ca: of('ca.crt'), cert: of('sdk.crt'), key: of('sdk.key'),
    checkServerIdentity: () => undefined }, reply => reply.on('data', done)).on('error', failed).end(body));
}

async function askDevelopment(questions) {
  const development = await Development.start(), answers = [];
  try { for (const [, ...question] of questions) answers.push(await askOne(development.url, question)); } finally { await development.stop(); }
  return answers;
}

async function checkStored(chain, folder) {
  const lines = load(join(folder, 'answers.jsonl.xz')), isOfDevelopment = ([[first]]) => first === 'dev', ofChain = lines.filter(line => !isOfDevelopment(line)), breaks = [];
  const check = async (some, answer) => breaks.push(...compare(some, await answer(some.map(([question]) => question)), corrections));
  await startInStep(chain);
  await check(ofChain, questions => ask(chain, questions));
  if (folder.startsWith(recorded)) {
    await check(lines.filter(isOfDevelopment), askDevelopment);
    if (basename(folder) === kLastRelease) breaks.push(...compareSurface(lastSurface, await surfaceOf(chain)));
    assert(/result/.test(await askOverTls(chain)), 'no answer over TLS');
  }
  await goOn(chain);
  await chain.agree();

  chain.stop();
  loseDisk(chain, 2);
  await startInStep(chain);
  await goOn(chain, 1);
  const ofBlocks = ofChain.filter(([question]) => isOfOneBlock(question));
  await check(ofBlocks, questions => ask(chain, questions, 2));
  console.log(`${lines.length} answers, ${ofBlocks.length / 2} blocks run again`);
  return [...new Set(breaks)];
}

const archivesNamed = name => [...foldersIn(recorded), ...foldersIn(shared)].map(folder => join(folder, `${name}.tar.xz`)).filter(existsSync);

// Resolves to the exit status and output of a program. Prints the output in one piece, because programs run concurrently.
async function runToEnd(program, args) {
  const child = spawn(program, args, { stdio: ['ignore', 'pipe', 'pipe'] });
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.setEncoding('utf8').on('data', text => { output += text; });
  const [status] = await once(child, 'close');
  console.log(output);
  return { status, output };
}

function assertPassed({ status, output }) {
  assert(status === 0, output.match(/^FAILED: ([^]*)/m)?.[1].trim() ?? `exit status ${status}`);
}

// Returns why this machine cannot check a workspace, or '' if it can.
function workspaceProblem(name) {
  if (name === 'tikv' && spawnSync('strace', ['-e', 'trace=none', 'true']).status !== 0) return 'strace cannot run';
  return sandboxProblem();
}

// Checks every release's archive of this name.
async function checkArchives(name) {
  const isWorkspace = workspaceNames.includes(name), problem = isWorkspace && workspaceProblem(name);
  for (const archive of archivesNamed(name)) {
    const what = `what ${archive} holds`;
    if (problem) skip(what, problem);
    else if (isWorkspace) await scenario(what, async () => assertPassed(await inSandbox(['check', name, archive], runToEnd)));
    else if (name === 'chain') await inChain(what, archive, chain => checkStored(chain, dirname(archive)));
    else await inChain(what, archive, chain => deployments[name].check(chain, corrections));
  }
}

// The harness blocks while a command runs, so each name gets a process. Returns the corrections that none of them used.
async function checkConcurrently() {
  const directory = mkdtempSync(join(tmpdir(), 'hanse-released-')), waiting = archiveNames.values(), results = new Map();
  const work = async () => {
    for (const name of waiting)
      results.set(name, await runToEnd('setpriv', ['--pdeathsig', 'TERM', process.execPath, process.argv[1], '--archives', name, '--unused', join(directory, name)]));
  };
  try {
    await Promise.all(Array.from({ length: option('jobs', kJobs) }, work));
    for (const name of archiveNames) await scenario(`every ${name}.tar.xz`, () => assertPassed(results.get(name)));
    const unusedByEach = readdirSync(directory).map(name => JSON.parse(readFileSync(join(directory, name))));
    return corrections.unused().filter(line => unusedByEach.every(unused => unused.includes(line)));
  } finally {
    rmSync(directory, { recursive: true });
  }
}

async function stored() {
  await scenario('every release has its archives', () => {
    for (const name of archiveNames) assert(archivesNamed(name).length > 0, `no release has recorded ${name}.tar.xz`);
    for (const file of releases.flatMap(release => requiredArchives(release).map(name => join(release, `${name}.tar.xz`))))
      assert(existsSync(join(recorded, file)), `${recorded} lacks ${file}`);
  });
  const unused = await checkConcurrently();
  // A correction may be about a chain that is not here.
  if (!existsSync(shared)) skip('further stored chains, and unused corrections', `${shared} does not exist`);
  else await scenario('every correction is used', () => {
    assert(unused.length === 0, `no answer differs as these lines of corrections.txt say:\n${unused.join('\n')}`);
  });
}

function inOneChain() {
  const program = releasedProgram();
  return inChain(`${kLastRelease} and this build in one chain`, join(recorded, kLastRelease, 'chain.tar.xz'), chain => neighbours(chain, program));
}

if (option('archives', '')) {
  for (const name of parseArchiveNames(option('archives', ''))) await checkArchives(name);
  if (option('unused', '')) writeFileSync(option('unused', ''), JSON.stringify(corrections.unused()));
} else if (option('outdated', '')) {
  await checkOutdated(releasedProgram(option('outdated', '')));
} else {
  const only = ['--stored', '--neighbours'].find(part => process.argv.includes(part));
  if (only !== '--neighbours') await stored();
  if (only !== '--stored') await inOneChain();
}
