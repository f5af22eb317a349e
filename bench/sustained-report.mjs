// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Formats the results of sustained.mjs.
import { table, total } from './figures.mjs';

const kThreadShareMin = 0.01;
const kTimedShareMin = 0.98;

// The title, the decimal places and the value of each column.
const kLongColumns = [
  ['transfers', 0, part => part.long.txs],
  ['seconds', 0, part => part.long.seconds],
  ['tx/s', 0, part => part.long.rate],
  ['CPU µs/tx', 0, part => part.long.cpu],
  ['CPU, long ÷ short', 2, part => part.long.cpu / part.short?.cpu],
  ['bytes written/tx per node or site', 0, part => part.long.written],
  ['the same with a final flush', 0, part => part.written],
  ['longest pause ms', 0, part => part.long.pause],
  ['RSS MiB', 0, part => part.long.rss],
  ['generator µs/tx', 0, part => part.long.generator],
];
const kHalfLoadColumns = [['tx/s', 0, 'rate'], ['p50 ms', 1, 'p50'], ['p99 ms', 1, 'p99'], ['max ms', 1, 'max'], ['longest pause ms', 1, 'pause']]
  .map(([title, digits, key]) => [title, digits, part => part.half?.[key]]);

export const partName = (configuration, binary) => `sustained, ${configuration}, ${binary}`;
const shortName = name => name.replace('sustained, ', '');
const format = (value, digits) => (Number.isFinite(value) ? value.toFixed(digits) : '');

// Has a row for each part, and one for each pair of `ratios`.
function partsTable(title, columns, parts, ratios) {
  const rows = [
    ...Object.entries(parts).map(([name, part]) => [shortName(name), ...columns.map(([, digits, read]) => format(read(part), digits))]),
    ...ratios.map(([name, a, b]) => [name, ...columns.map(([, , read]) => format(read(a) / read(b), 2))]),
  ];
  return table([title, ...columns.map(([heading]) => heading)], rows.filter(row => row.slice(1).some(Boolean)));
}

function threadsTable(runs) {
  const usOf = (run, thread) => total(Object.values(run.processes), one => one.threads[thread] ?? 0);
  const names = new Set(runs.flatMap(([, run]) => Object.values(run.processes).flatMap(one => Object.keys(one.threads))));
  const large = [...names].filter(thread => runs.some(([, run]) => usOf(run, thread) > kThreadShareMin * run.cpu));
  return table(['CPU µs/tx by thread', ...large, 'others'], runs.map(([name, run]) =>
    [shortName(name), ...[...large.map(thread => usOf(run, thread)), run.cpu - total(large, thread => usOf(run, thread))].map(us => format(us, 1))]));
}

// A standby is compared with the default site's node.
function processesTable(parts, binaries) {
  const rows = binaries.flatMap(binary => {
    const [plain, production] = ['default site', 'production site'].map(site => parts[partName(site, binary)]?.long.processes ?? {});
    return Object.keys({ ...plain, ...production }).map(name => {
      const [a, b] = [plain[name.replace('standby0', 'node0')], production[name]];
      return [`${name}, ${binary}`, format(a?.cpu, 1), format(b?.cpu, 1), format(b?.cpu / a?.cpu, 2), format(a?.written, 0), format(b?.written, 0)];
    });
  });
  return rows.length > 0 ? table(['process', 'default CPU µs/tx', 'production CPU µs/tx', 'ratio', 'default bytes/tx', 'production bytes/tx'], rows) : '';
}

function describeStandby({ losses, copies, outOfSyncSeconds }) {
  if (losses.length === 0 && copies === 0 && outOfSyncSeconds === 0) return 'the standby stayed in sync, with no timeout and no new copy';
  const timeouts = losses.filter(line => line.includes('timed out')).length;
  return `THE STANDBY DROPPED OUT: ${losses.length} losses, of which ${timeouts} timeouts; ${copies} new copies; ${outOfSyncSeconds.toFixed(0)} s out of sync`;
}

function notesOf(part) {
  const notes = [];
  if (part.standby) notes.push(describeStandby(part.standby));
  for (const [title, run] of [['long run', part.long], ['run at half load', part.half]])
    if (run?.senders < run?.txs) notes.push(`senders repeat in the ${title}: ${run.senders} senders signed ${run.txs} transfers`);
  if (part.long.seconds < kTimedShareMin * part.longSeconds)
    notes.push(`THE LONG RUN ENDED EARLY, after ${part.long.seconds.toFixed(0)} of ${part.longSeconds} s, because it had sent all signed transfers`);
  if (part.long.drainSeconds > Math.max(1, 0.1 * part.long.seconds))
    notes.push(`background work continued for ${part.long.drainSeconds.toFixed(0)} s after the long run; CPU and bytes include it, and tx/s does not`);
  return notes;
}

// `parts` maps names to results.
export function renderSustained(parts, configurations, release) {
  const ratios = configurations.flatMap(configuration => [release, 'CometBFT', 'GoQuorum'].map(other =>
    [`${configuration}, this build ÷ ${other}`, parts[partName(configuration, 'this build')], parts[partName(configuration, other)]]))
    .concat([['this build, beyond memory ÷ four nodes', ...['beyond memory', 'four nodes'].map(name => parts[partName(name, 'this build')])]])
    .filter(([, a, b]) => a && b);
  const runs = Object.entries(parts).filter(([, part]) => part.long.processes).map(([name, part]) => [name, part.long]);
  return [
    partsTable('sustained ERC-20 transfers', kLongColumns, parts, ratios),
    runs.length > 0 && partsTable('at half load', kHalfLoadColumns, parts, ratios),
    runs.length > 0 && threadsTable(runs),
    processesTable(parts, [release, 'this build']),
    Object.entries(parts).flatMap(([name, part]) => notesOf(part).map(note => `${shortName(name)}: ${note}.`)).join('\n'),
  ].filter(Boolean).join('\n\n');
}
