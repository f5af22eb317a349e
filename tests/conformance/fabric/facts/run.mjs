#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What Fabric's peers and orderers answer, asked of a network and compared with answers/, which a network of Fabric 3.1 gave.
// The network is fresh: two peers, one etcdraft orderer, and nobody has joined the channel. wire/network.mjs describes its descriptor.
//   node run.mjs DESCRIPTOR.json [--only gateway,deliver] [--record]
// A recorded text that ends in "…" is compared up to there.
import { readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { Suite } from './suite.mjs';

// In the order in which they run; each is a file here, and needs none of the others.
export const kAreas = ['joining', 'endorser', 'gateway', 'system', 'packages', 'lifecycle', 'state', 'ranges', 'calls', 'shim', 'private-data',
  'key-policies', 'deliver', 'blocks', 'validation', 'broadcast', 'osnadmin', 'configuration'];

const answersFolder = new URL('answers/', import.meta.url);
const areaOf = name => name.slice(0, name.indexOf(':'));

// Gives {name: answer}. `only` is a list of areas, or their names with commas between.
export async function gatherFacts(descriptor, { only = kAreas } = {}) {
  const chosen = String(only).split(','), unknown = chosen.find(area => !kAreas.includes(area));
  if (unknown !== undefined) throw new Error(`no area "${unknown}" among ${kAreas.join(', ')}`);
  const suite = new Suite(descriptor);
  async function gather(area) {
    suite.area = area;
    try { await (await import(`./${area}.mjs`)).gather(suite); } catch (error) { suite.answers[`${area}: (the area stopped)`] = { failed: error.stack }; }
    suite.area = 'set-up';
  }
  try {
    await (chosen.includes('joining') ? gather('joining') : suite.join());
    const rest = kAreas.filter(area => area !== 'joining' && chosen.includes(area));
    if (rest.length > 0) await suite.deployChaincodes();
    for (const area of rest) await gather(area);
  } catch (error) {
    suite.answers['set-up: (no further area ran)'] = { failed: error.stack };
  } finally { suite.close(); }
  return suite.answers;
}

function matches(expected, got) {
  if (typeof expected === 'string' && expected.endsWith('…')) return typeof got === 'string' && got.startsWith(expected.slice(0, -1));
  if (!expected || !got || typeof expected !== 'object' || typeof got !== 'object') return expected === got;
  const keys = Object.keys(expected);
  return Array.isArray(expected) === Array.isArray(got) && keys.length === Object.keys(got).length && keys.every(key => matches(expected[key], got[key]));
}

// Gives [{name, expected, got}] for the areas in `only`, even those without any answer; a fact that is missing on either side differs.
export function compare(answers, only = kAreas) {
  const files = String(only).split(',').map(area => new URL(`${area}.json`, answersFolder));
  const recorded = Object.assign({}, ...files.map(file => JSON.parse(readFileSync(file))));
  return Object.keys({ ...answers, ...recorded }).filter(name => !matches(recorded[name], answers[name]))
    .map(name => ({ name, expected: recorded[name], got: answers[name] }));
}

// A message is cut before the words of a library of Go, and after words that a dump of a structure, a time or a builder's output follows.
const kLibraryWords = /proto:|grpc: |unknown (method|service) |x509:|asn1:|gzip:|multipart:|strconv\.|archive\/tar:|EOF$|invalid character|string field|time: invalid|context deadline/;
const kBeforeDump = /(?<=\. Creator \[|incorrect timestamp |hash version = |channel group: |position type: |payload type: |input arg for |could not build chaincode: )/;

// A gRPC error that says nothing may say anything.
function cutTail(key, value) {
  if (typeof value !== 'string') return value;
  if (this.grpc && key === 'message' && value === '') return '…';
  const cuts = [kLibraryWords, kBeforeDump].map(pattern => value.search(pattern)).filter(at => at >= 0);
  return cuts.length > 0 ? `${value.slice(0, Math.min(...cuts))}…` : value;
}

export function record(answers) {
  const failed = Object.entries(answers).filter(([, answer]) => JSON.stringify(answer).includes('"failed":'));
  if (failed.length > 0) throw new Error(`nothing is recorded, because these failed: ${JSON.stringify(Object.fromEntries(failed), null, 1)}`);
  for (const area of new Set(Object.keys(answers).map(areaOf))) {
    const lines = Object.entries(answers).filter(([name]) => areaOf(name) === area).map(([name, answer]) => `${JSON.stringify(name)}: ${JSON.stringify(answer, cutTail)}`);
    writeFileSync(new URL(`${area}.json`, answersFolder), `{\n${lines.join(',\n')}\n}\n`);
  }
}

async function main() {
  const { values, positionals } = parseArgs({ allowPositionals: true, options: { only: { type: 'string' }, record: { type: 'boolean' } } });
  if (positionals.length !== 1) throw new Error('usage: run.mjs DESCRIPTOR.json [--only AREA,...] [--record]');
  const answers = await gatherFacts(JSON.parse(readFileSync(positionals[0])), { only: values.only });
  if (values.record) record(answers);
  const differences = compare(answers, values.only);
  for (const { name, expected, got } of differences) console.log(`${name}\n  expected ${JSON.stringify(expected)}\n  got      ${JSON.stringify(got)}`);
  console.log(`${Object.keys(answers).length} facts, ${differences.length} differ`);
  process.exitCode = differences.length > 0 ? 1 : 0;
}

if (realpathSync(process.argv[1]) === fileURLToPath(import.meta.url)) await main();
