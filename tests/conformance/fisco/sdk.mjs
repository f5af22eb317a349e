// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Two clients of FISCO BCOS, unmodified, against a chain: its Java SDK (java/), and the C API of its native library (c/).
import { spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { ethers, hanse, root, timeoutOf } from '../../e2e/harness/chain.mjs';
import { kJavaOptions, withMaven } from '../../e2e/harness/java.mjs';
import { compiled } from '../ethereum/web3/contracts.mjs';
import { compiledForSm, sm3 } from './sm-contracts.mjs';

const here = fileURLToPath(new URL('.', import.meta.url));
const target = join(root, 'build/fisco'), packages = join(target, 'libraries');

// Fetches the SDK and builds what is in java/. Answers why that cannot be done here, if it cannot: no Java, or no way to
// Maven's packages.
export function build() {
  const sources = readdirSync(join(here, 'java/hanse')).sort().map(name => join(here, 'java/hanse', name));
  const digest = createHash('sha256');
  for (const file of [join(here, 'pom.xml'), ...sources]) digest.update(readFileSync(file));
  const built = join(target, 'built'), text = digest.digest('hex');
  const isBuilt = () => existsSync(built) && readFileSync(built, 'utf8') === text;
  if (isBuilt()) return undefined;
  return withMaven(mvn => {
    if (isBuilt()) return undefined;  // Another test has built it meanwhile.
    const run = mvn(here, '-q', 'compile');
    if (run.error) return `there is no Maven (${run.error.message})`;
    if (/could not (be resolved|transfer|resolve)|unknown host/i.test(run.stdout)) return "Maven's packages cannot be reached";
    if (run.status !== 0) throw new Error(`mvn compile:\n${run.stdout}${run.stderr}`);
    writeFileSync(built, text);
    return undefined;
  });
}

// Answers whether all that the program checks holds. It runs in a folder of its own and finds some of the chain's nodes, or
// all, in settings.json.
async function run(chain, name, command, options, nodes = [...Array(chain.count).keys()]) {
  const folder = join(chain.dir, '..', name);
  mkdirSync(folder);
  const sm = process.argv.includes('--sm'), hash = sm ? sm3 : ethers.id;
  const { contracts } = (sm ? compiledForSm : compiled)(readdirSync(join(here, 'contracts')), join(here, 'contracts'));
  for (const contract of Object.values(contracts)) {
    const functions = contract.abi.filter(each => each.type === 'function');
    contract.selectors = Object.fromEntries(functions.map(each => [each.name, hash(ethers.FunctionFragment.from(each).format()).slice(0, 10)]));
  }
  const peers = nodes.map(i => `127.0.0.1:${chain.ports.rpc + i}`);
  const settings = join(folder, 'settings.json');
  writeFileSync(settings, JSON.stringify({ peers, certificates: join(chain.dir, 'sdk'), tlcp: process.argv.includes('--tlcp'), sm, program: hanse, packages,
    timeoutMs: timeoutOf(10_000), contracts }));
  const child = spawn(command[0], [...command.slice(1), settings, ...options.map(String)], { cwd: folder, stdio: 'inherit' });
  return await new Promise((done, failed) => child.on('error', failed).on('close', code => done(code === 0)));
}

// One of the programs in java/.
export function runJava(chain, program, options, nodes, name = 'java') {
  return run(chain, name, ['java', ...kJavaOptions, '-cp', [join(target, 'classes'), join(packages, '*')].join(':'), `hanse.${program}`], options, nodes);
}

// The same for a program that may begin anew. The SDK's native library can crash its Java VM (FISCO-BCOS/java-sdk#951), which then
// leaves a report: that says nothing about the chain, so the program gets a second try.
export async function runJavaAgain(chain, program, options, nodes) {
  if (await runJava(chain, program, options, nodes)) return true;
  const reports = readdirSync(join(chain.dir, '..', 'java')).filter(name => name.startsWith('hs_err'));
  const crashed = reports.some(name => /^# C +\[libbcos-sdk-jni/m.test(readFileSync(join(chain.dir, '..', 'java', name), 'utf8')));
  if (!crashed) return false;
  console.log("the SDK's native library crashed: once more");
  return runJava(chain, program, options, nodes, 'java-again');
}

// The program in c/, which uses the SDK's native library without Java.
export function runC(chain, options) {
  return run(chain, 'c', ['python3', '-B', join(here, 'c/main.py')], options);
}
