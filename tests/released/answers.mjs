// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Questions to a chain and their answers, recorded with one build and compared with another. A question is a list: a method
// and its parameters, or `hanse` and the arguments of a command, in which {web3}, {native} and {dir} stand for the chain's.
import { execFile, execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { hanse, post } from '../e2e/harness/chain.mjs';

const kBatch = 100, kAtOnce = 4;

export const load = file => execFileSync('xz', ['-dc', file], { encoding: 'utf8', maxBuffer: 1 << 30 }).trim().split('\n').map(JSON.parse);
export const nameOf = question => question.map(part => typeof part === 'string' ? part || "''" : JSON.stringify(part)).join(' ');

// Of an error its code counts, and the data of a revert; its text is for people.
const answerOf = ({ result, error }) => error === undefined ? result : { error: error.code, .../^0x/.test(error.data) && { data: error.data } };

async function askJson(url, asked) {
  return JSON.parse((await post(url, JSON.stringify(asked), 60_000)).text);
}
const requestOf = ([method, ...params], id) => ({ jsonrpc: '2.0', id, method, params });
export const askOne = async (url, question) => answerOf(await askJson(url, requestOf(question, 1)));
const askBatch = async (url, questions) => (await askJson(url, questions.map(requestOf))).sort((a, b) => a.id - b.id).map(answerOf);

function askCommand(chain, [, ...words]) {
  const places = { web3: chain.web3(0), native: chain.native(0), dir: chain.dir };
  const args = words.map(word => word.replace(/\{(\w+)\}/g, (_, name) => places[name]));
  return new Promise(done => execFile(hanse, [...args, '-o', 'json'], { maxBuffer: 1 << 28 }, (failure, output) => {
    try { done(failure ? { exit: failure.code, ...answerOf(JSON.parse(output)) } : JSON.parse(output)); } catch { done({ exit: failure?.code ?? 0, output }); }
  }));
}

// → the answers of a node, in the order of the questions. Methods of Ethereum have an underscore in their name; only their port
// takes batches.
export async function ask(chain, questions, node = 0) {
  const answers = new Map(), web3 = questions.filter(([method]) => method.includes('_')), batches = [];
  for (let at = 0; at < web3.length; at += kBatch) batches.push(web3.slice(at, at + kBatch));
  const waiting = [...batches, ...questions.filter(([method]) => !method.includes('_'))].values();
  const asker = async () => {
    for (const next of waiting)
      if (Array.isArray(next[0])) (await askBatch(chain.web3(node), next)).forEach((answer, i) => answers.set(next[i], answer));
      else answers.set(next, next[0] === 'hanse' ? await askCommand(chain, next) : await askOne(chain.native(node), next));
  };
  await Promise.all(Array.from({ length: kAtOnce }, asker));
  return questions.map(question => answers.get(question));
}

const isObject = value => typeof value === 'object' && value !== null && !Array.isArray(value);
const kindOf = value => value === null ? 'null' : Array.isArray(value) ? 'list' : typeof value;
// FISCO BCOS's clients get some objects as text, and read them as objects.
const objectIn = value => {
  if (typeof value !== 'string' || !/^[[{]/.test(value)) return undefined;
  try { return JSON.parse(value); } catch { return undefined; }
};

// Of the moment, or of the build: two runs may well agree on them.
const kRising = new Set(['view', 'getPbftView']);          // restored from the log of consensus
const kGrowing = new Set(['features', 'featureKeys']);     // lists of what a build supports
const kVarying = new Set(['leader', 'leaderIndex', 'changeCycle', 'timeout', 'clientVersion', 'web3_clientVersion',
  'storeBytes', 'peerBytesIn', 'peerBytesOut', 'clientBytesIn', 'clientBytesOut', 'p2p', 'rpc', 'web3', 'console', 'endPoint']);

// What two runs of one build answered to one question: where they differ stands only what kind of value it is.
export function common(one, other, name) {
  if (kRising.has(name)) return { '~least': Math.min(one, other) };
  if (kGrowing.has(name) && Array.isArray(one)) return { '~includes': one };
  if (kVarying.has(name) || /^hanse\/\d/.test(typeof one === 'string' ? one : '')) return { '~varies': kindOf(one) };
  const texts = [objectIn(one), objectIn(other)];
  if (texts.every(Boolean)) return { '~text': common(...texts) };
  if (Array.isArray(one) && Array.isArray(other) && one.length === other.length) return one.map((value, i) => common(value, other[i]));
  if (isObject(one) && isObject(other)) return Object.fromEntries(Object.keys(one).map(key => [key, common(one[key], other[key], key)]));
  return one === other ? one : { '~varies': kindOf(one) };
}

// Each field that `was` has must stand in `is` with the same value: → { field, was, is } of those that do not.
export function* differences(was, is, field = 'result') {
  if (was?.['~varies']) { if (kindOf(is) !== was['~varies']) yield { field, was: `some ${was['~varies']}`, is }; return; }
  if (was?.['~least'] !== undefined) { if (!(is >= was['~least'])) yield { field, was: `${was['~least']} or more`, is }; return; }
  if (was?.['~includes']) {
    const missing = was['~includes'].filter(item => !Array.isArray(is) || !is.includes(item));
    if (missing.length > 0) yield { field, was: `a list with ${missing.join(', ')}`, is };
    return;
  }
  if (was?.['~text']) return yield* differences(was['~text'], objectIn(is), field);
  if (was === is) return;
  const texts = [objectIn(was), objectIn(is)];
  if (texts.every(Boolean)) return yield* differences(...texts, field);
  if (Array.isArray(was) && Array.isArray(is) && was.length === is.length)
    for (let i = 0; i < was.length; i++) yield* differences(was[i], is[i], `${field}[]`);
  else if (isObject(was) && isObject(is) && 'error' in was === 'error' in is)
    for (const key of Object.keys(was)) yield* differences(was[key], is[key], `${field}.${key}`);
  else yield { field, was, is };
}

// corrections.txt: `question | field | why`, where * stands for any text.
export class Corrections {
  constructor(file) {
    const pattern = text => new RegExp(`^${text.split('*').map(part => part.replace(/[.+?^${}()|[\]\\]/g, '\\$&')).join('.*')}$`, 's');
    this.lines = readFileSync(file, 'utf8').split('\n').filter(line => line.trim() && !line.startsWith('#')).map(line => {
      const [question, field, why] = line.split(' | ').map(part => part.trim());
      if (!why) throw new Error(`${file}: "${line}" is not of the form "question | field | why"`);
      return { line, question: pattern(question), field: pattern(field), count: 0 };
    });
  }
  cover(question, field) {
    const found = this.lines.filter(line => line.question.test(question) && line.field.test(field));
    found.forEach(line => line.count++);
    return found.length > 0;
  }
  unused() { return this.lines.filter(line => line.count === 0).map(({ line }) => line); }
}

const brief = value => { const text = JSON.stringify(value) ?? 'nothing'; return text.length > 90 ? `${text.slice(0, 90)}…` : text; };

// An export chunk is a Tars struct in Base64. As a JSON object may gain members, it may gain fields after the recorded ones.
function withoutNewFields(recorded, answer) {
  const kLastRecordedTag = 5, [was, is] = [recorded, answer].map(text => Buffer.from(text, 'base64'));
  return is[was.length] >> 4 > kLastRecordedTag ? is.subarray(0, was.length).toString('base64') : answer;
}

// lines: [question, recorded answer]. → a text for each method and field that differ, as corrections.txt would name them.
export function compare(lines, answers, corrections) {
  const found = new Map();
  lines.forEach(([question, recorded], i) => {
    const name = nameOf(question), subject = question.slice(0, { hanse: 3, dev: 2 }[question[0]] ?? 1).join(' ');
    const isChunk = question[0].endsWith('readExport') && typeof recorded === 'string' && typeof answers[i] === 'string';
    for (const { field, was, is } of differences(recorded, isChunk ? withoutNewFields(recorded, answers[i]) : answers[i])) {
      if (corrections.cover(name, field)) continue;
      const kind = `${subject} * | ${field}`;
      if (!found.has(kind)) found.set(kind, { count: 0, first: `${name}: ${brief(was)} became ${brief(is)}` });
      found.get(kind).count++;
    }
  });
  return [...found].map(([kind, { count, first }]) => `${kind}: ${count} answers, the first: ${first}`);
}
