#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Unknown is never shown as OK. Each command that gives a verdict, and each plain query, first succeeds with all its
// facts. It is then repeated with each of its files missing, empty and unreadable, and against nodes that are stopped,
// cut off, removed, lagging or pruned. It must not succeed, unless its row says that it does not need those facts.
// Every command of `hanse man` must have a row in a stage, or be listed in verdicts/others.mjs.
import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, renameSync, rmSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { said } from './harness/commands.mjs';
import { enterNamespaces } from './harness/namespaces.mjs';
import { scenario, skip } from './harness/runner.mjs';
import { selectStages } from './harness/stages.mjs';
import * as channel from './verdicts/channel.mjs';
import { attempt } from './verdicts/commands.mjs';
import * as deployment from './verdicts/deployment.mjs';
import * as ethereum from './verdicts/ethereum.mjs';
import * as fabric from './verdicts/fabric.mjs';
import * as group from './verdicts/group.mjs';
import * as offline from './verdicts/offline.mjs';
import { kWithoutVerdict } from './verdicts/others.mjs';

/** @typedef {import('./verdicts/commands.mjs').Row} Row */
/** @typedef {import('./verdicts/commands.mjs').Values} Values */

const kStages = { offline, group, channel, deployment, ethereum, fabric };
const stages = selectStages(Object.keys(kStages));
const namespaceProblem = stages.includes('deployment') ? await enterNamespaces() : '';

// Each replaces a file or a directory. Unlike a file without permissions, a link to itself is unreadable for root too.
/** @type {Record<string, (path: string, isDirectory: boolean) => void>} */
const kFileFaults = {
  missing() {},
  empty: (path, isDirectory) => (isDirectory ? mkdirSync(path) : writeFileSync(path, '', { mode: 0o600 })),
  unreadable: path => symlinkSync(basename(path), path),
};

let outputCount = 0;
/** {output} is a new path each time. @param {string} text @param {Values} values */
const expand = (text, values) => text.replace(/\{(\w+)\}/g, (_, name) =>
  (name === 'output' ? `output${outputCount++}` : values[name] ?? assert.fail(`{${name}} has no value`)));

/** Returns what is wrong with the command's result, or ''. @param {Row} row @param {Values} values */
async function judge(row, values, { mustSucceed = false, mustMarkStale = false }) {
  const { status, json, text } = await attempt(expand(row.line, values));
  if (status === null) return `it crashed or hung: ${text}`;
  if (mustSucceed) return status === 0 && (row.isQuery || json?.verdict === 'passed') ? '' : `it did not pass: ${text}`;
  if (status === 0 || json?.verdict === 'passed') return `it succeeded: ${text}`;
  if (json?.verdict === 'incomplete' && json.unchecked.length === 0) return `it names nothing as unchecked: ${text}`;
  return mustMarkStale && !json?.unchecked?.some(what => /stale/.test(what)) ? `it is not marked as stale: ${text}` : '';
}

/** @param {Row} row @param {Values} values @param {(fault: string, problem: string) => void} report */
async function breakFiles(row, values, report) {
  for (const file of [...row.files ?? [], ...row.optionalFiles ?? []]) {
    const path = expand(file, values), isDirectory = statSync(path).isDirectory(), saved = join(process.cwd(), 'saved');
    for (const [fault, replace] of Object.entries(kFileFaults)) {
      if (fault === 'missing' && row.optionalFiles?.includes(file)) continue;
      renameSync(path, saved);
      try {
        replace(path, isDirectory);
        report(`${fault} ${path}`, await judge(row, values, {}));
      } finally {
        rmSync(path, { recursive: true, force: true });
        renameSync(saved, path);
      }
    }
  }
}

/** @type {(rows: Row[], problems: string[]) => import('./verdicts/commands.mjs').Crossing} */
function crossing(rows, problems) {
  const reporterOf = row => (fault, problem) => { if (problem) problems.push(`hanse ${row.line}, ${fault}: ${problem.slice(0, 700)}`); };
  return {
    async whole(values) {
      for (const row of rows) {
        reporterOf(row)('with all facts', await judge(row, values, { mustSucceed: true }));
        await breakFiles(row, values, reporterOf(row));
      }
    },
    async lacking(fault, values) {
      for (const row of rows) {
        const mustMarkStale = row.marksStale && ['cut-off', 'removed', 'lagging'].includes(fault);
        reporterOf(row)(fault, await judge(row, values, { mustSucceed: row.passesOn?.includes(fault), mustMarkStale }));
      }
    },
  };
}

await scenario('every command has a row, or gives no verdict', () => {
  const commands = [...said('man').matchAll(/^\.SS \\fBhanse (.+?)\\fR/gm)].map(([, name]) => name.replaceAll('\\-', '-'));
  const commandOf = ({ line }) => commands.find(name => `${line} `.startsWith(`${name} `)) ?? line;
  const listed = [...new Set(Object.values(kStages).flatMap(stage => stage.kRows.map(commandOf))), ...kWithoutVerdict];
  assert(commands.length > 100, 'the man page lists too few commands');
  assert.deepEqual(commands.filter(name => !listed.includes(name)), [], 'add these commands to tests/e2e/verdicts/');
  assert.deepEqual(listed.filter(name => !commands.includes(name)), [], 'remove these commands from tests/e2e/verdicts/');
  assert.deepEqual(kWithoutVerdict.filter(name => /\b(check|verify|status|compare)$/.test(name)), [], 'these need a verdict');
});

for (const name of stages) {
  if (name === 'deployment' && namespaceProblem) {
    skip(name, namespaceProblem);
    continue;
  }
  const directory = mkdtempSync(join(tmpdir(), 'hanse-verdicts-'));
  process.chdir(directory);
  process.env.HOME = directory;
  await scenario(name, async () => {
    const problems = [];
    try {
      await kStages[name].run(crossing(kStages[name].kRows, problems));
    } finally {
      console.log(problems.join('\n'));
    }
    assert(problems.length === 0, `${problems.length} results are wrong:\n${problems.join('\n')}`);
  });
  process.chdir(tmpdir());
  rmSync(directory, { recursive: true, force: true });
}
