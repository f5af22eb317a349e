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
import { cpSync, readFileSync, symlinkSync } from 'node:fs';
import { basename, join } from 'node:path';
import { option, root, rpc, until } from './harness/chain.mjs';
import { kJavaOptions, withMaven } from './harness/java.mjs';
import { isInNamespaces, namespacesProblem, rerunInNamespaces } from './harness/namespaces.mjs';
import { requirePackages } from './harness/npm.mjs';
import { scenario, skip, skipScript } from './harness/runner.mjs';
import { kTimeoutMs, linesOf, matches, Shell } from './harness/shell.mjs';

const kPages = [
  { file: 'README.md' },
  { file: 'README.zh.md' },
  { file: 'docs/getting-started.md' },
  { file: 'docs/develop/quickstart-ethereum.md', quotes: 'ethereum/hardhat.config.js', check: checkCompiledGreeter },
  { file: 'docs/develop/quickstart-fisco-bcos.md', quotes: 'fisco-bcos/config.toml', needsMaven: true },
  { file: 'docs/develop/quickstart-fabric.md' },
  { file: 'docs/develop/compile.md' },
  { file: 'docs/develop/keys.md' },
  { file: 'docs/develop/pay-a-file.md' },
];
const kCoveredByCi = new Map([
  ['./dev setup', '.ci/run installs its packages with the same script'],
  ['./dev build hanse', './dev test builds that target'],
  ['./dev demo', 'the test system/demo'],
  ['./dev test', '.ci/run runs it with --all'],
  ['npm ci', 'tools/setup runs it in each example'],
  ['rustup target add wasm32-unknown-unknown', 'tools/setup installs the target'],
]);
const kNpmProjects = ['examples/ethereum', 'examples/fabric', 'examples/fabric/chaincode'];
const kServer = /hanse (dev|chaincode run)\b/;
// These commands only read, and a node that is catching up may need a moment to give the documented result.
const kRepeatable = /^hanse (chain status|chaincode query) .*$/;

const read = (...path) => readFileSync(join(...path), 'utf8');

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

/** A reader's terminals, in a directory that has the examples of a checkout. */
class Session extends Shell {
  servers = [];

  constructor() {
    super({ MAVEN_OPTS: kJavaOptions.join(' ') });
    const ignored = ['node_modules/', ...linesOf(read(root, 'examples/.gitignore'))];
    const filter = path => !ignored.includes(`${basename(path)}/`);
    cpSync(join(root, 'examples'), join(this.directory, 'examples'), { recursive: true, filter });
    for (const project of kNpmProjects) {
      symlinkSync(join(root, project, 'node_modules'), join(this.directory, project, 'node_modules'));
    }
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
    this.remove();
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
