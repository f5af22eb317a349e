// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Calls, answers, events and errors of an ABI. Selectors and topics follow the hash of the group's suite, except that
// Stylus contracts always use Keccak.
import { AbiCoder, Fragment } from 'ethers/abi';
import { keccak256 } from 'ethers/crypto';
import { getBytes, toUtf8Bytes } from 'ethers/utils';
import { sm3 } from 'sm-crypto-v2';
import { status } from '../api/node';
import type { ContractKind, LogEntry } from '../api/types';
import { t } from '../text/language';
import { decodeScale, scaleSizeOf } from './scale';
import { itemsOf, noteOn, textOf, typeOf, type Parameter, type Value } from './values';

export interface Entry {
  type: string;
  name: string;
  inputs: Parameter[];
  outputs: Parameter[];
  stateMutability: string;
  kind?: ContractKind | null;
  isGuess?: boolean; // The entry may not belong to the code that ran.
}
export interface Shown {
  name: string;
  type: string;
  text: string;
  note: string;
}
export interface Decoded {
  entry: Entry;
  values: Shown[];
  raw: Value[];
}

const coder = AbiCoder.defaultAbiCoder();
const hashes = new Map<string, string>();

export const signatureOf = (entry: Entry): string => `${entry.name}(${entry.inputs.map(typeOf).join(',')})`;
export const onlyReads = (entry: Entry): boolean =>
  entry.stateMutability === 'view' || entry.stateMutability === 'pure';

export function topicOf(entry: Entry, signature = signatureOf(entry)): string {
  const isSm = status.value?.is_sm && entry.kind !== 'stylus',
    key = `${isSm} ${signature}`;
  if (!hashes.has(key)) hashes.set(key, isSm ? `0x${sm3(toUtf8Bytes(signature))}` : keccak256(toUtf8Bytes(signature)));
  return hashes.get(key)!;
}
export const selectorOf = (entry: Entry): string => topicOf(entry).slice(0, 10);

function parametersIn(given: unknown): Parameter[] {
  return (Array.isArray(given) ? given : []).map(one => {
    if (typeof one?.type !== 'string' || !/^[a-z]+[\dx]*(\[\d*\])*$/.test(one.type))
      throw new Error(t('the ABI contains an invalid parameter type', 'ABI 包含无效的参数类型'));
    return {
      name: String(one.name ?? ''),
      type: one.type,
      indexed: Boolean(one.indexed),
      components: one.type.startsWith('tuple') ? parametersIn(one.components) : undefined,
    };
  });
}

/** From JSON, also that of older compilers, or from lines like `function name(uint8) view returns (bool)`. */
export function entriesOf(abi: unknown[]): Entry[] {
  return abi.map(given => {
    const one = typeof given === 'string' ? JSON.parse(Fragment.from(given).format('json')) : (given ?? {});
    return {
      type: String(one.type ?? 'function'),
      name: String(one.name ?? ''),
      inputs: parametersIn(one.inputs),
      outputs: parametersIn(one.outputs),
      stateMutability: String(one.stateMutability ?? (one.constant ? 'view' : one.payable ? 'payable' : 'nonpayable')),
    };
  });
}
export const entryOf = (line: string): Entry => entriesOf([line])[0];

/** Marks entries with the kind of their contract, which determines the hash function and the encoding of events. */
export const withKind = (abi: Entry[], kind: ContractKind | null): Entry[] => abi.map(entry => ({ ...entry, kind }));

/** Returns the ABI from its JSON, or from an artifact of Hardhat, Foundry or Truffle. Throws if it is invalid. */
export function parseAbi(json: string): unknown[] {
  const given = JSON.parse(json.trim()),
    list = Array.isArray(given) ? given : given?.abi;
  if (!Array.isArray(list)) throw new Error(t('the JSON does not contain an ABI', 'JSON 中未找到 ABI'));
  entriesOf(list);
  return list;
}

export function encode(parameters: Parameter[], values: unknown[]): string {
  return coder.encode(
    parameters.map(one => typeOf(one).replaceAll('function', 'bytes24')),
    values,
  );
}
export const encodeCall = (entry: Entry, values: unknown[]): string =>
  selectorOf(entry) + encode(entry.inputs, values).slice(2);

// Texts are read as bytes, so that one that is no UTF-8 does not hide the other values.
export function decode(parameters: Parameter[], data: string): Value[] {
  const plain = (parameter: Parameter, value: unknown): Value => {
    if (Array.isArray(value))
      return [...value].map((one, i) => plain(itemsOf(parameter)?.item ?? parameter.components![i], one));
    if (parameter.type === 'string')
      return new TextDecoder('utf-8', { ignoreBOM: true }).decode(getBytes(value as string));
    return parameter.type === 'address' ? String(value).toLowerCase() : (value as Value);
  };
  const values = coder.decode(
    parameters.map(one => typeOf(one).replaceAll('function', 'bytes24').replaceAll('string', 'bytes')),
    data,
  );
  return parameters.map((one, i) => plain(one, values[i]));
}

export function shown(parameters: Parameter[], values: Value[]): Shown[] {
  return parameters.map((one, i) => ({
    name: one.name || String(i),
    type: typeOf(one),
    text: textOf(one, values[i]),
    note: noteOn(one, values[i]),
  }));
}

// Several entries may have one selector; the first that the data fits is taken.
function firstThatFits(entries: Entry[], read: (entry: Entry) => Value[]): Decoded | undefined {
  for (const entry of entries) {
    try {
      const raw = read(entry);
      return { entry, raw, values: shown(entry.inputs, raw) };
    } catch {
      /* the next one may fit */
    }
  }
  return undefined;
}

export const withSelector = (abi: Entry[], type: string, data: string): Entry[] =>
  abi.filter(one => one.type === type && data.startsWith(selectorOf(one)));

/** Adds the forms in which Liquid calls other contracts: with the group's hash, and with strings for addresses. */
function withLiquidForms(abi: Entry[]): Entry[] {
  const asText = (one: Parameter): Parameter => ({
    ...one,
    type: one.type.replace('address', 'string'),
    components: one.components?.map(asText),
  });
  const forms = withKind(abi, 'liquid');
  return [
    ...abi,
    ...forms,
    ...forms.map(entry => ({ ...entry, inputs: entry.inputs.map(asText), outputs: entry.outputs.map(asText) })),
  ];
}

export function decodeCall(
  abi: Entry[],
  data: string,
  { type = 'function', isScale = false } = {},
): Decoded | undefined {
  return firstThatFits(withSelector(isScale ? withLiquidForms(abi) : abi, type, data), entry =>
    (isScale ? decodeScale : decode)(entry.inputs, `0x${data.slice(10)}`),
  );
}

/** Returns a function's results, or an empty list if the data does not match its outputs. */
export function decodeOutput(entry: Entry, data: string, isScale: boolean): Shown[] {
  try {
    return shown(entry.outputs, (isScale ? decodeScale : decode)(entry.outputs, data));
  } catch {
    return [];
  }
}

// Liquid hashes an event's name without its types, although its SDKs expect the full signature.
const hasTopic = (entry: Entry, topic: string): boolean =>
  topic === topicOf(entry) || (entry.kind === 'liquid' && topic === topicOf(entry, entry.name));

function decodeTopic(entry: Entry, parameter: Parameter, topic: string): Value {
  if (/^(string|bytes|tuple)$|\]$/.test(parameter.type)) return `hash ${topic}`;
  return (
    entry.kind === 'liquid'
      ? decodeScale([parameter], `0x${topic.slice(-2 * scaleSizeOf(parameter))}`)
      : decode([parameter], topic)
  )[0];
}

export const isTruncated = (event: LogEntry): boolean => 2 * event.data_size + 2 > event.data.length;

export function decodeEvent(abi: Entry[], log: LogEntry): Decoded | undefined {
  const fits = (one: Entry): boolean =>
    one.type === 'event' &&
    hasTopic(one, log.topics[0]) &&
    one.inputs.filter(input => input.indexed).length === log.topics.length - 1;
  return firstThatFits(abi.filter(fits), entry => {
    const topics = log.topics.slice(1),
      rest = (entry.kind === 'liquid' ? decodeScale : decode)(
        entry.inputs.filter(one => !one.indexed),
        log.data,
      );
    return entry.inputs.map(one => (one.indexed ? decodeTopic(entry, one, topics.shift()!) : rest.shift()!));
  });
}

const PANICS: Record<string, [string, string]> = {
  1: ['assertion failed', '断言失败'],
  17: ['arithmetic overflow or underflow', '算术溢出'],
  18: ['division by zero', '除以零'],
  33: ['invalid enum value', '枚举值无效'],
  49: ['pop() on an empty array', '对空数组执行 pop'],
  50: ['array index out of bounds', '数组下标越界'],
  65: ['memory allocation too large', '内存分配过大'],
};

export function describeError({ entry, values }: Decoded): string {
  if (signatureOf(entry) === 'Error(string)') return values[0].text;
  if (signatureOf(entry) === 'Panic(uint256)' && PANICS[values[0].text]) return t(...PANICS[values[0].text]);
  return `${entry.name}(${values.map(one => `${one.name}: ${one.text}`).join(', ')})`;
}
