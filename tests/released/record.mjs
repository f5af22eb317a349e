#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// record.mjs VERSION: builds that release, lets it store a chain of many kinds of blocks, and writes chain, answers and surface
// to tests/released/VERSION, where `system/released` finds them. README.md says when.
//   --archives tools,fabric     record only these archives
import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { isOmitted, parseArchiveNames, requiredArchives, workspaceNames } from './archives.mjs';
import { releasedProgram } from './program.mjs';
import { inSandbox } from './workspaces/sandbox.mjs';

const here = fileURLToPath(new URL('.', import.meta.url));
const version = process.argv[2];
if (!existsSync(join(here, version, 'commit'))) throw new Error('first write the commit to tests/released/VERSION/commit');
const program = releasedProgram(version);
process.env.HANSE = program;              // read by chain.mjs
const { Chain, option, root, rpc } = await import('../e2e/harness/chain.mjs');
const { ask, askOne, common } = await import('./answers.mjs');
const { deployments, recordDeployment } = await import('./deployments.mjs');
const { Development, session } = await import('./development.mjs');
const { keyForms, questionsOf } = await import('./questions.mjs');
const { openStored, pack, startInStep } = await import('./stored_chain.mjs');
const { tell } = await import('./story.mjs');
const { surfaceOf } = await import('./surface.mjs');

const folder = join(here, version), archive = join(folder, 'chain.tar.xz');
const kStateful = /Filter|eth_(un)?subscribe|[sS]end(Raw)?Transaction|rpc\.discover/;   // held by the tests of their clients

async function inCopy(use) {
  const chain = await openStored(archive);
  try { await startInStep(chain); return await use(chain); } finally { chain.end(); }
}

// Every key that a configuration can have, as the release's own text of it gives them, and those that it leaves out.
function configure(chain) {
  const file = join(chain.dir, 'node1/config.ini'), text = readFileSync(file, 'utf8');
  const others = { deny: 'ab'.repeat(64), level: 'debug', history_blocks: 'all', view_timeout_ms: 700, pool_count_max: 9000,
    pool_bytes_max: 100_000_000, body_bytes_max: 9_000_000, plain: 'all', frame_bytes_max: 30_000_000, queue_bytes_max: 60_000_000, peer_bytes_per_second_max: 900_000_000 };
  const changed = Object.entries(others).reduce((all, [key, value]) => all.replace(new RegExp(`^${key} = .*$`, 'm'), `${key} = ${value}`), text);
  writeFileSync(file, changed.replace('\nplain', '\nca = conf/ca.crt\ncertificate = conf/tls.crt\nkey = conf/tls.key\nplain'));
  chain.configure(1, 'limits', 'memory_budget_mb', 800);
}

// A key of each suite, in every form that `hanse account` writes.
function keepAccounts(chain) {
  const home = ['--accounts', join(chain.dir, 'accounts')], password = join(chain.dir, 'password');
  writeFileSync(password, 'Hering\n');
  for (const suite of ['standard', 'sm']) {
    const { address } = chain.json('account', 'new', ...suite === 'sm' ? ['--sm'] : [], ...home);
    for (const form of keyForms) chain.run('account', 'export', address, join(chain.dir, `${suite}.${form}`), ...home, '--password-file', password);
  }
}

async function develop() {
  const development = await Development.start(), answers = [];
  try { for (const question of session) answers.push(await askOne(development.url, question)); } finally { await development.stop(); }
  return answers;
}

// The binary and the harness look for these files next to the binary, but `build` produces only the binary.
function provideCompanions() {
  for (const [name, target] of Object.entries({ 'tikv-double': 'tikv-double', 'solc': 'hanse', 'kit': 'hanse' })) {
    const copy = join(program, '..', name), built = join(root, 'build/release', name);
    if (existsSync(copy)) continue;
    if (!existsSync(built)) throw new Error(`${built} is missing. Run: ./dev build ${target}`);
    cpSync(built, copy, { recursive: true, dereference: true });
  }
}

async function recordChain() {
  const chain = await Chain.make({ args: ['--group', 'group0', '--group', 'group1:sm', '--console', 'admin'] });
  try {
    configure(chain);
    keepAccounts(chain);
    chain.start();
    await tell(chain);
    await chain.agree(10_000, node => node.running);
    chain.stop();
    pack(chain, archive);
  } finally { chain.end(); }
}

// Sends every request once, and writes the surface afterwards, because some metrics appear only then. Returns the requests
// and their responses.
function recordSurface() {
  return inCopy(async chain => {
    const questions = await questionsOf(chain), answers = await ask(chain, questions);
    const all = [...(await rpc(chain.web3(0), 'rpc.discover')).methods, ...(await rpc(chain.native(0), 'rpc.discover')).methods].map(({ name }) => name);
    const left = all.filter(name => !kStateful.test(name) && !questions.some(([method]) => method === name));
    if (left.length) throw new Error(`questions.mjs asks nothing of ${left.join(', ')}`);
    writeFileSync(join(folder, 'surface.txt'), (await surfaceOf(chain)).join('\n') + '\n');
    return { questions, answers };
  });
}

// Asked of two copies on other ports, seconds apart: what differs is no promise.
async function recordAnswers() {
  const first = await recordSurface();
  const development = await develop();
  const second = await inCopy(chain => ask(chain, first.questions)), again = await develop();
  const lines = [...first.questions.map((question, i) => [question, common(first.answers[i], second[i], question[0])]),
    ...session.map((question, i) => [['dev', ...question], common(development[i], again[i])])];

  const text = lines.map(line => JSON.stringify(line)).join('\n') + '\n';
  writeFileSync(join(folder, 'answers.jsonl.xz'), execFileSync('xz', ['-9e', '-c'], { input: text, maxBuffer: 1 << 28 }));
  console.log(`${folder}: ${lines.length} answers`);
}

async function record(name) {
  const file = join(folder, `${name}.tar.xz`);
  if (isOmitted(version, name)) throw new Error(`omitted.txt lists ${name} for ${version}`);
  if (name === 'chain') {
    await recordChain();
    await recordAnswers();
  } else if (workspaceNames.includes(name)) {
    await inSandbox(['record', name, file], (command, args) => execFileSync(command, args, { stdio: 'inherit' }));
  } else {
    await recordDeployment(deployments[name], file);
  }
}

provideCompanions();
const chosen = option('archives', '');
for (const name of chosen ? parseArchiveNames(chosen) : requiredArchives(version)) await record(name);
