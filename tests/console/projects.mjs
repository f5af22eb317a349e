#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The projects that the workbench exports: what users write stays text, and every path stays inside the project.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { Script } from 'node:vm';
import { hardhatProject, mavenProject } from '../../web/src/workbench/projects.ts';
import { scenario } from '../e2e/harness/runner.mjs';

const read = url => readFileSync(url, 'utf8');

const plain = {
  sources: { 'MyToken.sol': 'import "./lib/Book.sol";', 'lib/Book.sol': 'library Book {}', '账本.sol': '' },
  contract: 'MyToken',
  abi: [{ type: 'constructor', inputs: [] }],
  bytecode: '0x6080',
  constructorArguments: ['Mark', '1000000000000000000000', [true]],
  encodedArguments: '0x00ff',
  compilerVersion: '0.8.37+commit.12345678.Emscripten.clang',
  web3Url: 'http://127.0.0.1:8545',
  nativeAddress: '127.0.0.1:20200',
  group: 'group0',
  isSm: false,
};

function plainNamesStayAsTheyAre() {
  const hardhat = hardhatProject(plain), maven = mavenProject(plain);
  for (const [name, text] of Object.entries(plain.sources)) assert.equal(hardhat[`contracts/${name}`], text);
  assert.equal(JSON.parse(hardhat['package.json']).name, 'my-token');
  for (const path of ['hardhat.config.js', 'scripts/deploy.js']) new Script(hardhat[path]);
  assert.equal(maven['src/main/resources/contract.bin'] + maven['src/main/resources/arguments.hex'], '6080\n00ff\n');
  assert.match(maven['config.toml'], /^disableSsl = "true"$/m);
  assert.match(mavenProject({ ...plain, isSm: true })['src/main/java/example/Deploy.java'], /CryptoType\.SM_TYPE/);
}

function importsByFullNameBecomeRelative() {
  const files = hardhatProject({ ...plain, sources: { 'A.sol': 'import "lib/B.sol";', 'lib/B.sol': "import { A } from 'A.sol';" } });
  assert.equal(files['contracts/A.sol'], 'import "./lib/B.sol";');
  assert.equal(files['contracts/lib/B.sol'], 'import { A } from "../A.sol";');
}

function versionsAreThoseThatTheChainIsTestedWith() {
  const { dependencies } = JSON.parse(read(new URL('../conformance/ethereum/web3/package.json', import.meta.url)));
  const { devDependencies } = JSON.parse(hardhatProject(plain)['package.json']);
  for (const [name, version] of Object.entries(devDependencies)) assert.equal(version, dependencies[name], name);
  const sdkVersion = pom => /fisco-bcos-java-sdk<\/artifactId>\s*<version>(.+)</.exec(pom)[1];
  assert.equal(sdkVersion(mavenProject(plain)['pom.xml']), sdkVersion(read(new URL('../conformance/fisco/pom.xml', import.meta.url))));
}

function textStaysText() {
  const odd = 'Odd"\'`${x}\\u0022 </a>&*/\r\n[b]\x00\x7f\u2028账';
  const project = { ...plain, contract: odd, group: odd, web3Url: odd, nativeAddress: odd, compilerVersion: odd, constructorArguments: [odd] };
  const hardhat = hardhatProject(project), maven = mavenProject(project);
  const { url, contract, constructorArguments } = JSON.parse(hardhat['hanse.json']);
  assert.deepEqual([url, contract, constructorArguments], [odd, odd, [odd]]);

  // Apart from the files that quote it, the text shows only as a name that needs no escaping.
  const withoutName = text => text.replaceAll('odd-x-u0022-a-b', 'my-token');
  for (const [files, expected] of [[hardhat, hardhatProject(plain)], [maven, mavenProject(plain)]]) {
    assert.deepEqual(Object.keys(files), Object.keys(expected));
    for (const path of Object.keys(files).filter(path => !['hanse.json', 'config.toml'].includes(path))) {
      assert.equal(withoutName(files[path]), expected[path], path);
    }
  }

  const toml = maven['config.toml'];
  const valueOf = (text, key) => JSON.parse(text.split('\n').find(line => line.startsWith(`${key} = `)).slice(key.length + 3));
  assert.deepEqual(['defaultGroup', 'peers', 'disableSsl'].map(key => valueOf(toml, key)), [odd, [odd], 'false']);
  assert.doesNotMatch(toml.replaceAll('\n', ''), /\p{Control}/u);
  assert.equal(valueOf(mavenProject({ ...plain, group: 'a\ud800' })['config.toml'], 'defaultGroup'), 'a\ufffd');
}

function pathsStayInside() {
  const names = ['../../a.sol', '/a.sol', 'A.sol', 'a', 'C:\\b\\..\\a.sol', '', '..', '.. /.. /a.sol', '../package.json', '__proto__',
    'nul.sol', 'a.sol/b.sol', 'line\nbreak\0.sol', `${'账'.repeat(300)}.sol`];
  const sources = Object.fromEntries(names.map((name, i) => [name, `// source ${i}`]));
  for (const make of [hardhatProject, mavenProject]) {
    const files = make({ ...plain, sources }), paths = Object.keys(files).filter(path => files[path].startsWith('// source'));
    assert.equal(new Set(paths.map(path => path.toLowerCase())).size, names.length);
    for (const path of paths) {
      assert.match(path, /^contracts\/[^\\:\p{Control}]+\.sol$/u);
      assert.equal(posix.normalize(path), path);
      assert.doesNotMatch(path, /[. ]\/|\.sol\/|\/nul\./);
      assert(Buffer.byteLength(posix.basename(path)) <= 255);
    }
  }
}

const tests = [plainNamesStayAsTheyAre, importsByFullNameBecomeRelative, versionsAreThoseThatTheChainIsTestedWith, textStaysText, pathsStayInside];
for (const test of tests) await scenario(test.name, test);
