#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs the commands of the README, the tutorial and other guides. `--only TEXT` selects pages by file name, and
// `--verbose` prints the output of each command. `--page FILE` runs another page. The pages follow these conventions:
// - An `sh` block contains commands, which must succeed. The directory and exported variables carry over.
// - A `text` block directly after it is its standard output. `…` matches any text within a line, or any number of
//   lines if it is alone on its line. Blank lines and the width of spaces are ignored.
// - A block that starts with the comment `File: PATH` is written to that file.
// - Any other `js` or `toml` block is an excerpt of an example's file.
// - A paragraph that starts with "Press Ctrl-C" stops the servers that the page has started.
// The pages use the default ports, so the test runs in its own network namespace. Its PID namespace ensures that no
// node outlives it.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join, resolve } from 'node:path';
import { hanse, option, root, rpc, until } from './harness/chain.mjs';
import { kJavaOptions, withMaven } from './harness/java.mjs';
import { isInNamespaces, namespacesProblem, rerunInNamespaces } from './harness/namespaces.mjs';
import { requirePackages } from './harness/npm.mjs';
import { scenario, skip, skipScript } from './harness/runner.mjs';

const kPages = [
  { file: 'README.md' },
  { file: 'README.zh.md' },
  { file: 'docs/getting-started.md' },
  { file: 'docs/develop/quickstart-ethereum.md', quotes: 'ethereum/hardhat.config.cjs', check: checkCompiledGreeter },
  { file: 'docs/develop/quickstart-fisco-bcos.md', quotes: 'fisco-bcos/config.toml', needsMaven: true },
  { file: 'docs/develop/quickstart-fabric.md' },
  { file: 'docs/develop/compile.md' },
  { file: 'docs/develop/keys.md' },
];
const kCoveredByCi = new Map([
  ['./dev setup', '.ci/run installs its packages with the same script'],
  ['./dev build hanse', './dev test builds that target'],
  ['./dev demo', 'the test system/demo'],
  ['./dev test', '.ci/run runs it with --all'],
  ['npm ci', 'tools/setup runs it in each example'],
  ['npm install --global solc', 'tools/setup installs it in examples/ethereum'],
  ['rustup target add wasm32-unknown-unknown', 'tools/setup installs the target'],
]);
const kNpmProjects = ['examples/ethereum', 'examples/fabric', 'examples/fabric/chaincode'];
const kServer = /hanse (dev|chaincode run)\b/;
// These commands only read, and a node that is catching up may need a moment to give the documented result.
const kRepeatable = /^hanse (chain status|chaincode query) .*$/;
const kTimeoutMs = option('timeout-ms', 120_000);
const kInheritedVariable = /^(PATH|\w+SAN_OPTIONS|JAVA_HOME|CARGO_\w+|RUSTUP_\w+)$/;

const read = (...path) => readFileSync(join(...path), 'utf8');
const linesOf = text => text.split('\n').map(line => line.trim().replace(/\s+/g, ' ')).filter(Boolean);

function matches(output, expected) {
  const escape = line => line.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');
  const toPattern = line => (line === '…' ? '(.*\n)*' : `${escape(line).replaceAll('…', '.*')}\n`);
  return new RegExp(`^${linesOf(expected).map(toPattern).join('')}$`).test(`${linesOf(output).join('\n')}\n`);
}

function parseSteps(markdown) {
  const step = /^ *```(?<kind>\w*)\n(?<body>.*?)```(\s*```text\n(?<expected>.*?)```)?|^Press Ctrl-C/gms;
  return [...markdown.matchAll(step)].map(({ groups }) => ({ ...groups, kind: groups.kind ?? 'interrupt' }));
}

function withoutCoveredCommands(script) {
  return script.trim().split('\n').filter(line => {
    const command = line.replace(/ #.*/, '').trim();
    if (kCoveredByCi.has(command)) console.log(`covered by CI: ${command} (${kCoveredByCi.get(command)})`);
    return !kCoveredByCi.has(command);
  }).join('\n');
}

/** A reader's terminals, in a temporary directory that is both the checkout and the home directory. */
class Session {
  directory = mkdtempSync(join(tmpdir(), 'hanse-manual-'));
  servers = [];

  constructor() {
    const ignored = ['node_modules/', ...linesOf(read(root, 'examples/.gitignore'))];
    const filter = path => !ignored.includes(`${basename(path)}/`);
    cpSync(join(root, 'examples'), join(this.directory, 'examples'), { recursive: true, filter });
    for (const project of kNpmProjects) {
      symlinkSync(join(root, project, 'node_modules'), join(this.directory, project, 'node_modules'));
    }
    mkdirSync(join(this.directory, 'build/release'), { recursive: true });
    symlinkSync(resolve(hanse), join(this.directory, 'build/release/hanse'));
    writeFileSync(join(this.directory, 'shell-state'), 'PATH=~/build/release:$PATH\n');
  }

  start(script) {
    const inherited = Object.fromEntries(Object.entries(process.env).filter(([name]) => kInheritedVariable.test(name)));
    const env = { ...inherited, HOME: this.directory, TMPDIR: this.directory, LANG: 'C.UTF-8', MAVEN_OPTS: kJavaOptions.join(' ') };
    const lines = ['. ~/shell-state', script, '{ export -p; printf "cd %q" "$PWD"; } >~/shell-state'];
    const stdio = ['ignore', 'pipe', 'pipe'];
    const child = spawn('bash', ['-ec', lines.join('\n')], { cwd: this.directory, env, stdio });
    const job = { script, child, stdout: '', stderr: '', status: undefined };
    for (const stream of ['stdout', 'stderr']) {
      child[stream].setEncoding('utf8').on('data', text => { job[stream] += text; });
    }
    child.on('close', (code, signal) => { job.status = code ?? signal; });
    return job;
  }

  async finish(job, expected = '…') {
    await until(`${job.script} exits`, kTimeoutMs, () => job.status !== undefined);
    if (process.argv.includes('--verbose')) console.log(`$ ${job.script}\n${job.stdout}${job.stderr}`);
    assert.equal(job.status, 0, `${job.script}\nexited with ${job.status}:\n${job.stderr}${job.stdout}`);
    assert(matches(job.stdout, expected), `${job.script}\nprinted:\n${job.stdout}but the page shows:\n${expected}`);
  }

  async startServer(command, expected = '…') {
    const job = this.start(`exec ${command}`);
    this.servers.push(job);
    await until(`${command} prints\n${expected}`, kTimeoutMs, () => {
      if (job.status !== undefined) return true;
      assert(matches(job.stdout, expected), `it printed:\n${job.stdout}${job.stderr}`);
      return rpc('http://127.0.0.1:8545', 'eth_chainId');
    });
    assert.equal(job.status, undefined, `${command} exited:\n${job.stderr}`);
  }

  async run(script, expected) {
    if (kServer.test(script)) return this.startServer(script, expected);
    const runOnce = () => this.finish(this.start(script), expected).then(() => true);
    return kRepeatable.test(script) ? until('the documented output', 30_000, runOnce) : runOnce();
  }

  async stopServers() {
    for (const job of [...this.servers].reverse()) {
      job.child.kill('SIGINT');
      await this.finish(job);
    }
    this.servers = [];
  }

  /** Frees the ports for the next page, even if this one failed halfway. */
  async close() {
    for (const job of this.servers) job.child.kill('SIGKILL');
    await this.run('if [ -d mychain ]; then hanse chain stop mychain; fi');
    rmSync(this.directory, { recursive: true, force: true, maxRetries: 5 });
  }
}

function checkCompiledGreeter(directory) {
  const artifact = 'examples/ethereum/artifacts/contracts/Greeter.sol/Greeter.json';
  const copy = 'examples/contracts/Greeter.json';
  const { abi, bytecode } = JSON.parse(read(directory, artifact));
  assert.deepEqual(JSON.parse(read(root, copy)), { abi, bytecode }, `update ${copy} from ${artifact}`);
}

async function followPage({ file, quotes, check }) {
  const steps = parseSteps(read(root, file));
  assert(steps.some(step => step.expected), 'the page shows no command with its output');
  const session = new Session();
  try {
    for (const { kind, body, expected } of steps) {
      const path = body?.match(/^(?:#|\/\/) File: (\S+)/)?.[1];
      if (path) await session.run(`cat >${path} <<'END'\n${body}END`);
      else if (kind === 'sh') await session.run(withoutCoveredCommands(body), expected);
      else if (kind === 'interrupt') await session.stopServers();
      else assert(quotes && matches(read(root, 'examples', quotes), `…\n${body}…`), `not in the example:\n${body}`);
    }
    await session.stopServers();
    check?.(session.directory);
  } finally {
    await session.close();
  }
}

/** Fills Maven's cache while the network is reachable. Returns the reason if that is not possible. */
function fetchMavenPackages() {
  const run = withMaven(mvn => mvn(join(root, 'examples/fisco-bcos'), '-q', 'compile'));
  if (run.error) return 'Maven is not installed. Run: ./dev setup accept manual';
  return /could not transfer|unknown host/i.test(run.stdout) ? "Maven's repository is unreachable" : '';
}

async function restartInNamespaces(pages) {
  const options = { userFlags: ['--map-current-user', '--keep-caps'], probe: ['true'] };
  const problem = namespacesProblem(options);
  if (problem) await skipScript(problem);
  const mavenProblem = pages.some(page => page.needsMaven) ? fetchMavenPackages() : '';
  process.exit(await rerunInNamespaces(options, { HANSE_MAVEN_PROBLEM: mavenProblem }));
}

const pages = option('page', '') ? [{ file: option('page', '') }] : kPages.filter(page => page.file.includes(option('only', '')));
assert(pages.length > 0, '--only matches no page');
for (const project of kNpmProjects) requirePackages(join(root, project));
if (!isInNamespaces()) await restartInNamespaces(pages);
for (const page of pages) {
  if (page.needsMaven && process.env.HANSE_MAVEN_PROBLEM) skip(page.file, process.env.HANSE_MAVEN_PROBLEM);
  else await scenario(page.file, () => followPage(page));
}
