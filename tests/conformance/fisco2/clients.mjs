// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Builds and runs the programs that wrap the unmodified FISCO BCOS 2.x clients. README.md describes their protocol.
import { execFileSync, spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { closeSync, existsSync, mkdirSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { root, timeoutOf } from '../../e2e/harness/chain.mjs';
import { kJavaOptions, withMaven } from '../../e2e/harness/java.mjs';

const here = fileURLToPath(new URL('.', import.meta.url));
const target = join(root, 'build/fisco2');

// Runs `build` unless it has succeeded with the same files. Maven's lock keeps parallel tests out.
function buildOnce(stamp, files, build) {
  const digest = createHash('sha256').update(files.map(file => readFileSync(file)).join()).digest('hex');
  const isBuilt = () => existsSync(stamp) && readFileSync(stamp, 'utf8') === digest;
  if (isBuilt()) return;
  withMaven(mvn => {
    if (isBuilt()) return;
    build(mvn);
    writeFileSync(stamp, digest);
  });
}

// Returns the command line of the program for `sdk`, which is java-sdk or web3sdk. Only web3sdk accepts another `version`.
export function buildJava(sdk, { version = '', java = 'java' } = {}) {
  const directory = version ? `${sdk}-${version}` : sdk;
  const properties = version ? [`-Dsdk.version=${version}`, `-Dsdk.directory=${directory}`] : [];
  const [libraries, classes] = ['libraries', 'classes'].map(name => join(target, directory, name));
  buildOnce(join(target, directory, 'fetched'), [join(here, sdk, 'pom.xml')], mvn => {
    rmSync(libraries, { recursive: true, force: true });
    const { status, error, stdout } = mvn(join(here, sdk), '-q', ...properties, 'dependency:copy-dependencies');
    if (status !== 0) throw new Error(`Maven cannot fetch ${directory}: ${error?.message ?? stdout}`);
  });
  const sources = [join(here, 'Driver.java'), join(here, sdk, 'Main.java')];
  buildOnce(join(target, directory, 'compiled'), [join(here, sdk, 'pom.xml'), ...sources], () => {
    // The SDKs bring a Lombok whose annotation processor breaks this compiler.
    const options = [...kJavaOptions.map(option => `-J${option}`), '-proc:none', '-cp', join(libraries, '*'), '-d', classes];
    const release = sdk === 'web3sdk' ? ['--release', '8', '-Xlint:-options'] : [];
    execFileSync('javac', [...options, ...release, ...sources], { stdio: 'inherit' });
  });
  return [java, ...kJavaOptions, '-Dorg.slf4j.simpleLogger.defaultLogLevel=warn', '-cp', `${classes}:${libraries}/*`, 'Main'];
}

// The Python and Node.js SDKs are in no package registry, so `sdk` is a checkout that has its dependencies installed.
export const pythonCommand = (sdk, python) => [python, '-B', join(here, 'python/main.py'), sdk];
// The SDK offers only the curve secp256k1, which TLS 1.3 lacks.
export const nodejsCommand = (sdk, node) => [node, '--tls-max-v1.2', join(here, 'nodejs/main.mjs'), sdk];

function goBuild(name, source) {
  const program = join(target, 'go', name);
  execFileSync('go', ['build', '-buildvcs=false', '-o', program, source], { cwd: join(here, 'go'), stdio: 'inherit' });
  return program;
}
export const buildGo = () => [goBuild('driver', '.')];
export const buildGoConsole = () => goBuild('console', 'github.com/FISCO-BCOS/go-sdk/cmd');

// A running program. It executes one command at a time.
export class Driver {
  events = [];
  messages = [];
  #child;
  #log;
  #pending;

  constructor([program, ...args], directory) {
    mkdirSync(directory, { recursive: true });
    this.#log = join(directory, 'sdk.log');
    const log = openSync(this.#log, 'a');
    this.#child = spawn(program, args, { cwd: directory, stdio: ['pipe', 'pipe', log] });
    closeSync(log);
    const fail = error => this.#pending?.reject(error);
    this.#child.on('error', fail).on('close', status => fail(new Error(`${program} exited with ${status}`)));
    this.#child.stdin.on('error', fail);
    createInterface({ input: this.#child.stdout }).on('line', line => this.#receive(line));
  }

  #receive(line) {
    if (!line.startsWith('{"')) return; // The SDKs print a few lines of their own.
    const output = JSON.parse(line);
    if ('event' in output) this.events.push(output.event);
    else if ('message' in output) this.messages.push(output.message);
    else if ('error' in output) this.#pending.reject(new Error(output.error));
    else this.#pending.resolve(output.result);
  }

  #execute(request, timeoutMs = 15_000) {
    let timer;
    return new Promise((resolve, reject) => {
      this.#pending = { resolve, reject };
      timer = setTimeout(() => reject(new Error(`${request.command} hangs`)), timeoutOf(timeoutMs));
      this.#child.stdin.write(`${JSON.stringify(request)}\n`);
    }).finally(() => clearTimeout(timer));
  }

  // Returns a function that executes a command on the new connection.
  async connect(peer, certificates, isSm = false) {
    const connection = await this.#execute({ command: 'connect', peer, certificates, isSm });
    return (command, fields = {}, timeoutMs) => this.#execute({ connection, command, ...fields }, timeoutMs);
  }

  log() { return readFileSync(this.#log, 'utf8'); }
  stop() { this.#child.kill('SIGKILL'); }
}
