// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a build offers, a line each: commands with options and arguments, methods with parameters, metrics with labels. What
// must be given has a line `must …` besides. (Configuration keys: the nodes of a stored chain start with them, or not.)
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { hanse, root, rpc } from '../e2e/harness/chain.mjs';
import { Development } from './development.mjs';

// A section of CLI11's help: its lines `  NAME TYPE …  what it is`, of which TYPE is missing for a flag.
const section = (help, title) => (help.split(`\n${title}:\n`)[1] ?? '').split(/\n(?! )/)[0].split('\n')
  .map(line => line.match(/^ {2}([^\s:]+)(?: ([A-Z]+)\b)?(.*)$/)).filter(Boolean)
  .map(([, name, type, rest]) => ({ name, type, required: / REQUIRED\b/.test(rest) }));

function* commands(...words) {
  const help = '\n' + execFileSync(hanse, [...words, '--help'], { encoding: 'utf8' }), name = words.join(' ');
  yield `command ${name}`.trim();
  for (const { name: names, type, required } of section(help, 'Options')) {
    const spellings = names.split(',');
    for (const option of spellings) yield `option ${name} ${option}${type ? ' VALUE' : ''}`;
    if (required) yield `must ${name} ${spellings.at(-1)}`; // The oldest spelling is last, and identifies the option.
  }
  for (const [i, { required }] of section(help, 'Positionals').entries()) {
    yield `argument ${name} ${i + 1}`;
    if (required) yield `must ${name} ${i + 1}`;
  }
  // The program's help has several headings for commands, and a noun's help has one.
  for (const [, title] of help.matchAll(/^(?!(?:Options|Positionals|Example):)(\S.*):$/gm))
    for (const { name: next } of section(help, title)) yield* commands(...words, next);
}

async function methods(port, url) {
  const lines = [];
  for (const { name, params } of (await rpc(url, 'rpc.discover')).methods) {
    lines.push(`method ${port} ${name}`);
    params.forEach(({ required }, i) => {
      lines.push(`parameter ${port} ${name} ${i + 1}`);
      if (required) lines.push(`must ${port} ${name} ${i + 1}`);
    });
  }
  return lines;
}

// A series for each label set; the values of labels are a node's own.
async function metrics(url) {
  const text = await (await fetch(`${url}/metrics`)).text(), lines = new Set();
  for (const [, name, type] of text.matchAll(/^# TYPE (\S+) (\S+)$/gm)) {
    lines.add(`metric ${name} ${type}`);
    for (const [, labels] of text.matchAll(new RegExp(`^${name}(?:_bucket)?\\{(.*)\\} `, 'gm')))
      for (const [, label] of labels.matchAll(/(\w+)="/g)) lines.add(`label ${name} ${label}`);
  }
  return [...lines];
}

// `chain` has run and answered: what was never counted has no metric.
export async function surfaceOf(chain) {
  const development = await Development.start();
  try {
    const all = [...commands(), ...await methods('web3', chain.web3(0)), ...await methods('native', chain.native(0)),
      ...await methods('fisco2', `${chain.native(0)}/v2`), ...await methods('dev', development.url), ...await metrics(chain.console(0))];
    return [...new Set(all)].sort();
  } finally { await development.stop(); }
}

function hasUpgradeStep(line) {
  const read = path => readFileSync(join(root, path), 'utf8');
  const removed = read('tests/released/removed.txt').split('\n').filter(row => /^[^#]/.test(row)).map(row => row.split(' | '));
  return removed.some(([pattern, words]) => new RegExp(pattern).test(line) && read('CHANGELOG.md').includes(words));
}

// What `was` offered and `is` does not, and what `is` asks for that `was` did not.
export function compareSurface(was, is) {
  const old = new Set(was), present = new Set(is);
  const gone = was.filter(line => !line.startsWith('must ') && !present.has(line) && !hasUpgradeStep(line)).map(line => `gone: ${line}`);
  const subject = must => must.split(' ').slice(1, -1).join(' ');
  const asked = is.filter(line => line.startsWith('must ') && !old.has(line) && (old.has(`command ${subject(line)}`) || old.has(`method ${subject(line)}`)));
  return [...gone, ...asked.map(line => `asked for besides: ${line.slice(5)}`)];
}
