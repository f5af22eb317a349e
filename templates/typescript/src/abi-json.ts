// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Maps Solidity values to JSON and back. Integers are decimal strings, because JSON numbers lose digits above 2^53.
import { getAddress, isAddress, type AbiParameter, type Address } from 'viem';

export type Fields = Record<string, unknown>;
type Parameters = readonly AbiParameter[];

const nameOf = (parameter: AbiParameter, index: number): string => parameter.name || `arg${index}`;
const isInteger = ({ type }: AbiParameter): boolean => /^u?int\d*$/.test(type);

export class InvalidInput extends Error {
  readonly statusCode = 400;
}

/** Checks the EIP-55 checksum of an address that has both lower-case and upper-case letters. */
export function parseAddress(text: string): Address {
  if (isAddress(text) || /^0x[0-9A-F]{40}$/.test(text)) return getAddress(text);
  throw new InvalidInput(`${text} is not an address with a valid checksum (EIP-55), and may be mistyped`);
}

/** Rejects what JSON.parse would hide: a repeated member, and a number such as 1.000. `json` must be valid JSON. */
export function checkJsonText(json: string): void {
  const objects: Set<string>[] = [];
  for (const [token, quoted, colon] of json.matchAll(/("[^"\\]*(?:\\.[^"\\]*)*")(\s*:)?|[{}]|\d[.eE]/g)) {
    if (token === '{') objects.push(new Set());
    else if (token === '}') objects.pop();
    else if (!quoted) throw new InvalidInput('a JSON number must be an integer without a decimal point or an exponent');
    else if (colon) {
      const [names, name] = [objects.at(-1)!, JSON.parse(quoted)];
      if (names.has(name)) throw new InvalidInput(`the member ${quoted} is repeated`);
      names.add(name);
    }
  }
}

function asArray(parameter: AbiParameter): { element: AbiParameter; length: string } | undefined {
  const match = parameter.type.match(/^(.*)\[(\d*)\]$/);
  return match ? { element: { ...parameter, type: match[1] }, length: match[2] } : undefined;
}

export function schemaOf(parameter: AbiParameter): Fields {
  const { type } = parameter;
  const array = asArray(parameter);
  if (array) {
    const bounds = array.length ? { minItems: Number(array.length), maxItems: Number(array.length) } : {};
    return { type: 'array', items: schemaOf(array.element), ...bounds };
  }
  if ('components' in parameter) return objectSchema(parameter.components);
  if (type === 'bool') return { type: 'boolean' };
  if (type === 'string') return { type: 'string' };
  if (isInteger(parameter)) {
    const safe = { minimum: Number.MIN_SAFE_INTEGER, maximum: Number.MAX_SAFE_INTEGER };
    return { type: ['string', 'integer'], pattern: '^-?[0-9]{1,78}$', ...safe, description: type, examples: ['0'] };
  }
  const size = type === 'address' ? 20 : Number(type.slice('bytes'.length));
  const pattern = `^0x(?:[0-9a-fA-F]{2})${size ? `{${size}}` : '*'}$`;
  return { type: 'string', pattern, description: type, examples: [`0x${'00'.repeat(size)}`] };
}

export function objectSchema(parameters: Parameters): Fields {
  const properties = Object.fromEntries(parameters.map((one, i) => [nameOf(one, i), schemaOf(one)]));
  return { type: 'object', properties, required: Object.keys(properties), additionalProperties: false };
}

function fromJson(parameter: AbiParameter, value: unknown): unknown {
  const array = asArray(parameter);
  if (array) return (value as unknown[]).map(item => fromJson(array.element, item));
  if ('components' in parameter) return argumentsFromJson(parameter.components, value as Fields);
  if (parameter.type === 'address') return parseAddress(value as string);
  return isInteger(parameter) ? BigInt(value as string) : value;
}

/** `fields` must match objectSchema(parameters). */
export function argumentsFromJson(parameters: Parameters, fields: Fields): unknown[] {
  return parameters.map((one, i) => fromJson(one, fields[nameOf(one, i)]));
}

export function toJson(parameter: AbiParameter, value: unknown): unknown {
  if (typeof value === 'bigint' || typeof value === 'number') return value.toString();
  if (typeof value !== 'object') return value; // An event has only the hash of an indexed array or struct.
  const array = asArray(parameter);
  if (array) return (value as unknown[]).map(item => toJson(array.element, item));
  const components = 'components' in parameter ? parameter.components : [];
  const member = (name: string, i: number): unknown => (Array.isArray(value) ? value[i] : (value as Fields)[name]);
  return Object.fromEntries(components.map((one, i) => [nameOf(one, i), toJson(one, member(nameOf(one, i), i))]));
}
