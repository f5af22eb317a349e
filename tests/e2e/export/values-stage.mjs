// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Passes random ABIs and hostile values through every sink, and compares the rows with viem's decoding.
//   --seed N    default 1
//   --abis N    the number of random events, each with a method; default 3
import { isDeepStrictEqual } from 'node:util';
import { assert, option } from '../harness/chain.mjs';
import { scenario } from '../harness/runner.mjs';
import { deploy, orderedRows, send, viem } from './mapped.mjs';
import { RandomAbi, arrayOf, extremesOf, hexOf, kHostileStrings, kIntegerTypes } from './random-abi.mjs';

const kValueColumnCountMax = 90;
const kNamesAndColumns = [
  ['', 'arg_0'], ['select', 'select'], ['Select', 'select_2'], ['xmin', 'xmin_'], ['DB_ROW_ID', 'db_row_id_'],
  ['_block_number', 'block_number'], ['a"; DROP `b', 'a_drop_b'], ['金额', 'u91d1_u989d'],
  ['a', 'a'], ['aDecimal', 'a_decimal'],
  ...['x'.repeat(70), 'x'.repeat(71)]
    .map(name => [name, `${'x'.repeat(54)}_${viem.keccak256(hexOf(name)).slice(2, 10)}`]),
];

const parametersOf = types => types.map((type, i) => ({ type, name: `p${i}` }));
const eventOf = (name, inputs) => ({ type: 'event', name, inputs });
const isHashed = ({ type, indexed }) => indexed && /^(string|bytes|tuple)$|\]$/.test(type);
const words = numbers => viem.concat(numbers.map(number => viem.toHex(number, { size: 32 })));

function encode(parameters, values) {
  const asBytes = ({ type, components }) =>
    ({ type: type.replace('string', 'bytes'), components: components?.map(asBytes) });
  return viem.encodeAbiParameters(parameters.map(asBytes), values);
}

function encodeLog(event, values) {
  const topics = [viem.toEventSelector(event)];
  for (const [i, input] of event.inputs.entries()) {
    if (!input.indexed) continue;
    const encoded = encode([input], [values[i]]);
    topics.push(isHashed(input) ? viem.keccak256(encoded) : encoded);
  }
  const isData = (_, i) => !event.inputs[i].indexed;
  return { topics, data: encode(event.inputs.filter(isData), values.filter(isData)) };
}

// Converts a value from viem to the documented JSON form.
function jsonOf(parameter, value) {
  const array = arrayOf(parameter);
  if (array) return value.map(item => jsonOf(array.item, item));
  if (parameter.components)
    return Object.fromEntries(parameter.components.map(each => [each.name, jsonOf(each, value[each.name])]));
  if (parameter.type === 'string') return value.replaceAll('\0', '\ufffd');
  return parameter.type === 'bool' ? value : String(value).toLowerCase();
}

// Returns [column, value] pairs. `values` is an array or an object with the parameters' names.
function flatten(parameters, values, prefix = '') {
  return parameters.flatMap((parameter, i) => {
    const name = prefix + parameter.name;
    const value = values[Array.isArray(values) ? i : parameter.name];
    if (isHashed(parameter)) return [[`${name}_hash`, value]];
    if (parameter.type === 'tuple') return flatten(parameter.components, value, `${name}_`);
    return [[name, jsonOf(parameter, value)]];
  });
}

function rowOf(pairs) {
  const row = Object.fromEntries(pairs.slice(0, kValueColumnCountMax));
  if (pairs.length > kValueColumnCountMax) row._overflow = Object.fromEntries(pairs.slice(kValueColumnCountMax));
  return row;
}

// Sends transactions, and collects the ABI and the rows that an export must produce.
class Workload {
  abi = [];
  /** @type {Record<string, object[]>} */
  expected = { logs: [], undecoded_logs: [] };

  constructor(url, emitter) {
    this.url = url;
    this.emitter = emitter;
  }

  async emit(logs) {
    const { status, transactionHash } = await this.emitter.call('emitAll', logs);
    assert(status === '0x1', 'the emitter failed');
    for (const { data, topics } of logs)
      this.expected.logs.push({ data, topic1: topics[1] ?? null, transaction_hash: transactionHash });
  }

  // Resolves to the expected rows.
  async addEvent(event, valueLists, moreLogs = []) {
    const logs = [...valueLists.map(values => encodeLog(event, values)), ...moreLogs];
    await this.emit(logs);
    this.abi.push(event);
    const rows = logs.map(log => rowOf(flatten(event.inputs, viem.decodeEventLog({ abi: [event], ...log }).args)));
    this.expected[`c_evt_${event.name}`] = rows;
    return rows;
  }

  async addMethod(name, inputs, values) {
    const method = { type: 'function', name, inputs, outputs: inputs };
    const data = viem.concat([viem.toFunctionSelector(method), encode(inputs, values)]);
    await send(this.url, this.emitter.address, data);
    const { args } = viem.decodeFunctionData({ abi: [method], data });
    this.abi.push(method);
    this.expected[`c_call_${name}`] = [rowOf([...flatten(inputs, args), ...flatten(inputs, args, 'output_')])];
  }
}

async function addRandomAbis(workload, random) {
  for (let i = 0; i < option('abis', 3); i++) {
    const inputs = random.parameters(1 + random.below(12));
    const values = () => inputs.map(input => random.value(input));
    const eventInputs = inputs.map((input, at) => ({ ...input, indexed: at % 4 === 1 && random.below(3) > 0 }));
    await workload.addEvent(eventOf(`random${i}`, eventInputs), Array.from({ length: 8 }, values));
    await workload.addMethod(`random${i}`, inputs, values());
  }
}

async function addExtremes(workload, random) {
  const texts = kHostileStrings.map(text => [text, text, [[], [text], ['0x', text]]]);
  texts.push([hexOf('\\"é'.repeat(1 << 18)), '0x00', []]);
  const rows = await workload.addEvent(eventOf('texts', parametersOf(['string', 'bytes', 'string[][]'])), texts);
  for (const [i, row] of rows.entries()) row._lossy = hexOf(row.p0) !== texts[i][0];

  const extremes = [0, 1, 2, 3].map(i => kIntegerTypes.map(type => extremesOf(type)[i]));
  await workload.addEvent(eventOf('integers', parametersOf(kIntegerTypes)), extremes);
  const wide = parametersOf(Array(40).fill(['int256', 'bytes32', 'string']).flat());
  await workload.addEvent(eventOf('wide', wide), [wide.map(input => random.value(input))]);

  const names = eventOf('names', kNamesAndColumns.map(([name]) => ({ name, type: 'uint256' })));
  await workload.emit([encodeLog(names, names.inputs.map((_, i) => BigInt(i)))]);
  workload.abi.push(names);
  workload.expected.c_evt_names = [Object.fromEntries(kNamesAndColumns.map(([, column], i) => [column, i]))];
}

async function addMalformedLogs(workload) {
  const event = eventOf('malformed', parametersOf(['bool', 'bytes[]']));
  const { topics, data } = encodeLog(event, [true, ['0x01']]);
  const aliased = count => words([1, 64, count, ...Array(count).fill(32 * count), 3200, ...Array(100).fill(7)]);
  await workload.addEvent(event, [], [{ topics, data: aliased(2) }, { topics, data: `${data}ff` }]);
  const cases = [
    { reason: 'truncated', data: '0x' },
    { reason: 'truncated', data: data.slice(0, -64) },
    { reason: 'truncated', data: words([1, viem.maxUint256]) },
    { reason: 'truncated', data: words([1, 64, 1n << 59n]) },
    { reason: 'out_of_range', data: words([2, 64, 0]) },
    { reason: 'excessive_aliasing', data: aliased(1000) },
  ];
  await workload.emit([...cases.map(each => ({ topics, data: each.data })), { topics: [...topics, ...topics], data }]);
  workload.expected.undecoded_logs.push(...cases, { reason: 'wrong_topic_count', data });
}

function isEqual(text, expected) {
  if (typeof text !== 'string' || expected === null) return text === expected;
  return typeof expected === 'object' ? isDeepStrictEqual(JSON.parse(text), expected) : text === String(expected);
}

async function compareTable(exported, table, expected) {
  const rows = await orderedRows(exported, table);
  assert(rows.length === expected.length, `${table} has ${rows.length} rows instead of ${expected.length}`);
  const show = value => JSON.stringify(value)?.slice(0, 300);
  for (const [i, row] of rows.entries()) {
    for (const [column, value] of Object.entries(expected[i]))
      assert(isEqual(row[column], value), `${table}[${i}].${column} is ${show(row[column])}, not ${show(value)}`);
  }
}

export default async function (context) {
  const random = new RandomAbi(option('seed', 1));
  const { url, source } = await context.startDevChain();
  const workload = new Workload(url, await deploy(url, 'Emitter'));
  await addRandomAbis(workload, random);
  await addExtremes(workload, random);
  await addMalformedLogs(workload);
  const mapping = ['[contract.c]', 'abi = abi.json', `address = ${workload.emitter.address}`];
  for (const sink of context.sinks) {
    await scenario(`${sink}: random ABIs and hostile values equal viem's decoding (seed ${random.seed})`, async () => {
      const exported = await context.newExport(sink, { source, mapping });
      exported.write('abi.json', JSON.stringify(workload.abi));
      await exported.catchUp();
      for (const [table, rows] of Object.entries(workload.expected)) await compareTable(exported, table, rows);
      if (sink !== 'kafka' && sink !== 'webhook') await exported.json('verify');
    });
  }
}
