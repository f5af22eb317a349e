// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A genesis file as people save it, its canonical text (docs/internals/wire/genesis.md), and the members of epoch 0.
import { sha256 } from '@noble/hashes/sha2.js';
import { digitsOf, fromHex, utf8 } from './bytes.js';
import { demand } from './errors.js';

/** `id` is the node id: 128 lower-case hex digits. */
export interface Sealer { readonly id: string; readonly weight: number }
export interface Genesis {
  text: string; isSm: boolean; isRaft: boolean; chain: string; group: string; web3ChainId: bigint; sealers: Sealer[];
  timeMs: bigint;
  imported?: Imported;
}
/** The section [import] of a group that continues another chain. */
export interface Imported { lastBlock: number; historyHash: Uint8Array; stateRoot: Uint8Array }

type Line = [key: string, value: string | bigint | boolean];

const kFeatures = ['evm_osaka', 'write_set_root', 'precompiled', 'membership', 'system_contracts', 'call_address_error', 'sharding',
  'block_hash_history', 'native_limits', 'native_rules', 'governance', 'state_trie', 'ethereum_header', 'privacy_contracts',
  'execution_v2', 'messages_v2', 'wasm', 'tx_identity_v2', 'confidential_payments', 'timed_governance', 'adjustable_limits',
  'fisco2_rules', 'payment_ids', 'explicit_grants', 'no_ring_signatures', 'fisco2_addresses', 'fisco2_rules_v2'];
const kSizeMax = 16 << 20;

// Blanks include U+200B, which word processors put around what is copied out of them.
function bare(text: string): string {
  const isBlank = (at: number): boolean => /[\s\u200b]/.test(text[at]);
  let start = 0, end = text.length;
  while (start < end && isBlank(start)) start++;
  while (start < end && isBlank(end - 1)) end--;
  return text.slice(start, end);
}

function decimal(text: string | undefined, name: string): bigint {
  demand(text !== undefined && /^\d{1,78}$/.test(text), 'genesis', `${name} has a missing or invalid number`);
  return BigInt(text);
}

function hexDigits(text: string, size: number, name: string): string {
  const digits = text.toLowerCase().replace(/^0x/, '');
  demand(digits.length === 2 * size && !/[^0-9a-f]/.test(digits), 'genesis', `${name} must contain ${size} bytes of hex`);
  return digits;
}

/** The entries by "section.key". Reading one takes it out, so what is left at the end is unknown. */
class Entries {
  readonly unread = new Map<string, string>();

  constructor(saved: string) {
    demand(typeof saved === 'string' && saved.length <= kSizeMax, 'genesis', 'the genesis is not a string or is too long');
    let section = '';
    saved.split(/\r\n?|\n/).map(bare).forEach((line, at) => {
      if (/^(?:$|[#;])/.test(line)) return;
      if (line.startsWith('[') && line.endsWith(']') && !line.includes('.')) return void (section = bare(line.slice(1, -1)));
      const equals = line.indexOf('='), name = `${section}.${bare(line.slice(0, equals))}`, value = bare(line.slice(equals + 1));
      demand(equals > 0, 'genesis', `line ${at + 1} is neither [section] nor key = value`);
      demand(!this.unread.has(name), 'genesis', `duplicate key on line ${at + 1}`);
      this.unread.set(name, /^"[^"]*"$/.test(value) ? bare(value.slice(1, -1)) : value);
    });
  }

  text(name: string, fallback = ''): string {
    const value = this.unread.get(name) ?? fallback;
    this.unread.delete(name);
    return value;
  }

  number(name: string, fallback: bigint): bigint {
    return decimal(this.text(name, String(fallback)), name);
  }

  numbers(section: string, fallbacks: Record<string, bigint>): [string, bigint][] {
    return Object.entries(fallbacks).map(([key, fallback]) => [key, this.number(`${section}.${key}`, fallback)]);
  }

  /** `key.0`, `key.1` and so on up to the first gap, each as `canonical` writes it. */
  numbered(section: string, key: string, canonical: (value: string, name: string) => string): [string, string][] {
    const lines: [string, string][] = [];
    for (let name; this.unread.has(name = `${section}.${key}.${lines.length}`);) lines.push([`${key}.${lines.length}`, canonical(this.text(name), name)]);
    return lines;
  }
}

const unlessZero = (lines: [string, bigint][]): Line[] => lines.filter(([, value]) => value !== 0n);

function readConsensus(file: Entries): { lines: Line[]; sealers: Sealer[]; isRaft: boolean } {
  const kind = file.text('consensus.consensus_type', 'pbft').toLowerCase();
  demand(['pbft', 'raft', 'rpbft'].includes(kind), 'genesis', 'unknown consensus type');
  const rotation = kind === 'rpbft' ? file.numbers('consensus', { epoch_sealer_num: 4n, epoch_block_num: 1000n, turn_ms: 10_000n }) : [];
  const nodes = file.numbered('consensus', 'node', (value, name) => {
    const [id, weight, term = '0', surplus] = value.split(':'), termWeight = decimal(term, name);
    demand(surplus === undefined, 'genesis', `${name} has more than two weights`);
    return `${hexDigits(id, 64, name)}:${decimal(weight, name)}${termWeight ? `:${termWeight}` : ''}`;
  });
  const lines: Line[] = [
    ...file.numbers('consensus', { tx_count_limit: 1000n, leader_period: 1n }),
    ...unlessZero(file.numbers('consensus', { empty_blocks: 0n, empty_block_period_ms: 0n })),
    ...(kind === 'pbft' ? [] : [['consensus_type', kind] as Line]), ...rotation, ...nodes,
    ...file.numbered('consensus', 'observer', (value, name) => hexDigits(value, 64, name)),
  ];
  const sealers = nodes.slice(0, Number(rotation[0]?.[1] ?? nodes.length))
    .map(([, node]) => ({ id: node.split(':')[0], weight: Number(node.split(':')[1]) }));
  return { lines, sealers, isRaft: kind === 'raft' };
}

function readTx(file: Entries): Line[] {
  const gas = file.number('tx.gas_limit', 300_000_000n);
  return [['gas_limit', gas], ...file.numbers('tx', { block_gas_limit: gas > 10n ** 9n ? gas : 10n ** 9n, gas_price: 0n, block_limit: 1000n }),
    ...unlessZero(file.numbers('tx', { code_size_limit: 0n, declared_gas_limit: 0n }))];
}

function readGovernance(file: Entries): Line[] {
  const governors = file.numbered('governance', 'governor', (value, name) => {
    const colon = value.indexOf(':');
    return `0x${hexDigits(value.slice(0, colon), 20, name)}:${decimal(value.slice(colon + 1), name)}`;
  });
  if (governors.length === 0) return [];
  if (!file.unread.has('features.governance')) file.unread.set('features.governance', '1');
  return [...file.numbers('governance', { participates_rate: 51n, win_rate: 51n }), ...unlessZero(file.numbers('governance', { rules: 0n })), ...governors];
}

function readFeatures(file: Entries): Line[] {
  return kFeatures.filter(name => file.unread.has(`features.${name}`)).map(name => {
    demand(file.text(`features.${name}`) === '1', 'genesis', `features.${name} must be 1 or omitted`);
    return [name, 1n];
  });
}

function readAlloc(file: Entries): Line[] {
  const balances = [...file.unread.keys()].filter(name => name.startsWith('alloc.'))
    .map((name): Line => [`0x${hexDigits(name.slice('alloc.'.length), 20, 'a key of [alloc]')}`, file.number(name, 0n)]);
  demand(new Map(balances).size === balances.length, 'genesis', 'duplicate address in [alloc]');
  return balances.sort(([a], [b]) => (a < b ? -1 : 1));
}

function readImport(file: Entries): { lines: Line[]; imported: Imported } | undefined {
  if (!file.unread.has('import.last_block')) return undefined;
  const lastBlock = file.number('import.last_block', 0n);
  demand(lastBlock < Number.MAX_SAFE_INTEGER - 1, 'genesis', 'import.last_block is too large');
  const hashes = ['last_hash', 'history_hash', 'state_root']
    .map((key): [string, string] => [key, `0x${hexDigits(file.text(`import.${key}`), 32, `import.${key}`)}`]);
  const [, historyHash, stateRoot] = hashes.map(([, hex]) => fromHex(hex));
  return { lines: [['last_block', lastBlock], ...hashes], imported: { lastBlock: Number(lastBlock), historyHash, stateRoot } };
}

/** Whether they can be the sealers of an epoch. The bounds keep sums of weights exact. */
export const areSealers = (sealers: Sealer[]): boolean => sealers.length > 0 && sealers.length <= 1024 &&
  sealers.every(({ weight }) => weight >= 1 && weight <= 1 << 20) && new Set(sealers.map(({ id }) => id)).size === sealers.length;

export function readGenesis(saved: string): Genesis {
  const file = new Entries(saved), smCrypto = file.text('chain.sm_crypto', 'false').toLowerCase();
  demand(smCrypto === 'true' || smCrypto === 'false', 'genesis', 'sm_crypto must be true or false');
  const chain = file.text('chain.chain_id', 'chain0'), group = file.text('chain.group_id', 'group0');
  const { lines, sealers, isRaft } = readConsensus(file), governance = readGovernance(file);
  const web3ChainId = file.number('web3.chain_id', 20200n), timeMs = file.number('chain.timestamp_ms', 0n), history = readImport(file);
  const sections: Record<string, Line[]> = {
    chain: [['sm_crypto', smCrypto], ['chain_id', chain], ['group_id', group], ['timestamp_ms', timeMs]],
    web3: [['chain_id', web3ChainId]],
    consensus: lines,
    tx: readTx(file),
    features: readFeatures(file),
    alloc: readAlloc(file),
    ...(governance.length > 0 && { governance }),
    ...(history && { import: history.lines }),
  };
  const [unknown] = file.unread.keys();
  demand(unknown === undefined, 'genesis', `unknown key ${unknown?.slice(0, 80)}`);
  demand(areSealers(sealers), 'genesis', 'the sealer list is empty, or has a duplicate or an invalid weight');
  const text = Object.entries(sections).map(([name, entries]) => `[${name}]\n${entries.map(([key, value]) => `${key} = ${value}\n`).join('')}`).join('\n');
  return { text, isSm: smCrypto === 'true', isRaft, chain, group, web3ChainId, sealers, timeMs, imported: history?.imported };
}

export const fingerprintOf = (canonical: string): string => digitsOf(sha256(utf8(canonical))).slice(0, 40);
