// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The well-known functions and events that contain other calls, and how to read those calls.
import {
  decode,
  decodeCall,
  decodeEvent,
  entriesOf,
  entryOf,
  withSelector,
  type Decoded,
  type Entry,
} from '../abi/coding';
import { itemsOf, type Parameter, type Value } from '../abi/values';
import type { LogEntry } from '../api/types';

/** `atomic` reverts if one of its calls fails, `catches` can succeed anyway, and `proposes` makes no call. */
export type WrapperKind = 'atomic' | 'catches' | 'proposes';

export interface InnerCall {
  to?: string; // Undefined if the contract calls itself on behalf of its caller.
  value: bigint;
  data: string;
  isDelegate: boolean;
  nonce?: bigint; // Of an ERC-4337 operation.
}
export interface Wrapped {
  kind: WrapperKind;
  calls?: InnerCall[]; // Undefined if the data is malformed or truncated.
  proposalId?: bigint; // Set instead of `calls` if the contract stores the call under this ID.
  decoded?: Decoded;
}

const CALLS = '(address target, bytes callData)[] calls',
  RESULTS = '(bool success, bytes returnData)[] returnData',
  ONE = 'address target, uint256 value, bytes data',
  MANY = 'address[] targets, uint256[] values, bytes[] calldatas',
  SAFE_CALL = 'address to, uint256 value, bytes data, uint8 operation',
  FORWARDED = '(address from, address to, uint256 value, uint256 gas, uint48 deadline, bytes data, bytes signature)';
// EntryPoint 0.6, and 0.7 and later.
const USER_OPERATIONS = [
  'uint256 callGasLimit, uint256 verificationGasLimit, uint256 preVerificationGas, uint256 maxFeePerGas, uint256 maxPriorityFeePerGas',
  'bytes32 accountGasLimits, uint256 preVerificationGas, bytes32 gasFees',
].map(
  gas =>
    `(address sender, uint256 nonce, bytes initCode, bytes callData, ${gas}, bytes paymasterAndData, bytes signature)[]`,
);

// callsIn() finds the calls by the parameter names in this table. A lone `id` refers to a stored proposal.
const FUNCTIONS: Record<WrapperKind, string[]> = {
  catches: [
    `execTransaction(${SAFE_CALL}, uint256 safeTxGas, uint256 baseGas, uint256 gasPrice, address gasToken, address refundReceiver, bytes signatures) returns (bool success)`,
    `execTransactionFromModule(${SAFE_CALL}) returns (bool success)`,
    `execTransactionFromModuleReturnData(${SAFE_CALL}) returns (bool success, bytes returnData)`,
    `aggregate3((address target, bool allowFailure, bytes callData)[] calls) returns (${RESULTS})`,
    `aggregate3Value((address target, bool allowFailure, uint256 value, bytes callData)[] calls) returns (${RESULTS})`,
    `tryAggregate(bool requireSuccess, ${CALLS}) returns (${RESULTS})`,
    `tryBlockAndAggregate(bool requireSuccess, ${CALLS}) returns (uint256 blockNumber, bytes32 blockHash, ${RESULTS})`,
    ...USER_OPERATIONS.flatMap(operations => [
      `handleOps(${operations} ops, address beneficiary)`,
      `handleAggregatedOps((${operations} userOps, address aggregator, bytes signature)[] opsPerAggregator, address beneficiary)`,
    ]),
    'execute(bytes32 mode, bytes executionData)',
    'executeFromExecutor(bytes32 mode, bytes executionData)',
    `executeBatch(${FORWARDED}[] requests, address refundReceiver)`,
  ],
  atomic: [
    'multiSend(bytes transactions)',
    `executeUserOp(${SAFE_CALL})`,
    `executeUserOpWithErrorString(${SAFE_CALL})`,
    `aggregate(${CALLS})`,
    `blockAndAggregate(${CALLS})`,
    'multicall(bytes[] data)',
    'multicall(uint256 deadline, bytes[] data)',
    `execute(${ONE})`,
    'execute(address target, bytes data)',
    `execute(${FORWARDED} request)`,
    `execute(${ONE}, bytes32 predecessor, bytes32 salt)`,
    `execute(${MANY}, bytes32 descriptionHash)`,
    'execute(uint256 id)',
    'executeBatch(address[] targets, bytes[] calldatas)',
    `executeBatch(${MANY})`,
    `executeBatch((${ONE})[] calls)`,
    `executeBatch(${MANY}, bytes32 predecessor, bytes32 salt)`,
  ],
  proposes: [
    'propose(address target, bytes data)',
    `propose(${ONE})`,
    `propose(${MANY}, string description)`,
    `queue(${MANY}, bytes32 descriptionHash)`,
    `schedule(${ONE})`,
    'schedule(address target, bytes data, uint48 when)',
    `schedule(${ONE}, bytes32 predecessor, bytes32 salt, uint256 delay)`,
    `scheduleBatch(${MANY}, bytes32 predecessor, bytes32 salt, uint256 delay)`,
    ...['approve', 'revoke', 'confirm', 'retract', 'cancel', 'getProposal', 'proposals', 'operations'].map(
      name => `${name}(uint256 id)`,
    ),
  ],
};

const KINDS = new Map(
  Object.entries(FUNCTIONS).flatMap(([kind, lines]) =>
    lines.map(line => [entryOf(`function ${line}`), kind as WrapperKind] as const),
  ),
);
const WRAPPERS = [...KINDS.keys()];
const PROPOSAL_EVENTS = entriesOf([
  'event Proposed(uint256 indexed id, address indexed target, bytes data)',
  'event Proposed(uint256 indexed id, address indexed target, uint256 value, bytes data)',
  'event Scheduled(uint256 indexed id, address indexed target, uint256 value, bytes data, uint256 readyTime)',
  `event CallScheduled(bytes32 indexed id, uint256 indexed index, ${ONE}, bytes32 predecessor, uint256 delay)`,
  'event OperationScheduled(bytes32 indexed operationId, uint32 indexed nonce, uint48 schedule, address caller, address target, bytes data)',
]);
const OPERATION_EVENTS = entriesOf([
  'event UserOperationEvent(bytes32 indexed userOpHash, address indexed sender, address indexed paymaster, uint256 nonce, bool success, uint256 actualGasCost, uint256 actualGasUsed)',
  'event UserOperationRevertReason(bytes32 indexed userOpHash, address indexed sender, uint256 nonce, bytes revertReason)',
]);
export const WRAPPER_ENTRIES: Entry[] = [...WRAPPERS, ...PROPOSAL_EVENTS, ...OPERATION_EVENTS];

/** The getters of stored proposals in the library's Committee, and in the MultisigWallet and Timelock templates. */
export const PROPOSAL_GETTERS = entriesOf([
  'function getProposal(uint256) returns ((address target, bool, uint256, uint256, bytes data))',
  `function proposals(uint256) returns (${ONE}, uint256, bool)`,
  `function operations(uint256) returns (${ONE}, uint256)`,
]);

const fieldOf = (parameters: Parameter[], values: Value[], ...names: string[]): Value | undefined =>
  values[parameters.findIndex(one => names.includes(one.name ?? ''))];

// Returns `size` bytes at an offset of packed data. Throws if the data ends early.
function packed(data: string, offset: number, size: number): string {
  const digits = data.slice(2 + 2 * offset, 2 + 2 * (offset + size));
  if (digits.length !== 2 * size) throw new Error('the packed call is truncated');
  return `0x${digits}`;
}

// Safe's MultiSend packs each call as: operation (1 byte), recipient (20), value (32), data size (32), data.
function multiSendCalls(transactions: string): InnerCall[] {
  const calls: InnerCall[] = [];
  for (let at = 0; 2 + 2 * at < transactions.length;) {
    const operation = Number(packed(transactions, at, 1)),
      size = Number(BigInt(packed(transactions, at + 53, 32)));
    if (operation > 1) throw new Error('unknown MultiSend operation');
    calls.push({
      to: packed(transactions, at + 1, 20),
      value: operation ? 0n : BigInt(packed(transactions, at + 21, 32)),
      data: packed(transactions, at + 85, size),
      isDelegate: operation === 1,
    });
    at += 85 + size;
  }
  return calls;
}

// In ERC-7579 and ERC-7821, the mode's first byte selects a single call, a batch or a delegatecall.
function modularAccountCalls(mode: string, data: string): InnerCall[] {
  const batch = entryOf(`function batch((${ONE})[] calls)`).inputs;
  if (mode.startsWith('0x01')) return callsIn(batch, decode(batch, data));
  const to = packed(data, 0, 20);
  if (mode.startsWith('0xff')) return [{ to, value: 0n, data: `0x${data.slice(42)}`, isDelegate: true }];
  if (!mode.startsWith('0x00')) throw new Error('unknown execution mode');
  return [{ to, value: BigInt(packed(data, 20, 32)), data: `0x${data.slice(106)}`, isDelegate: false }];
}

/** Finds the calls among decoded values, in tuples and in parallel arrays. Throws if they are malformed. */
export function callsIn(parameters: Parameter[], values: Value[]): InnerCall[] {
  const field = (...names: string[]): Value | undefined => fieldOf(parameters, values, ...names);
  if (field('transactions')) return multiSendCalls(field('transactions') as string);
  if (field('mode')) return modularAccountCalls(field('mode') as string, field('executionData') as string);
  const data = field('data', 'callData', 'calldatas');
  if (data === undefined)
    return parameters.flatMap((one, i) =>
      one.components
        ? ((itemsOf(one) ? values[i] : [values[i]]) as Value[][]).flatMap(item => callsIn(one.components!, item))
        : [],
    );
  const targets = [field('to', 'target', 'targets', 'sender')].flat() as (string | undefined)[],
    amounts = [field('value', 'values')].flat() as (bigint | undefined)[],
    all = [data].flat() as string[],
    isDelegate = field('operation') === 1n;
  if (field('targets') && targets.length !== all.length) throw new Error('the lists differ in length');
  return all.map((one, i) => ({
    to: targets[i],
    value: isDelegate ? 0n : (amounts[i] ?? 0n),
    data: one,
    isDelegate,
    nonce: field('sender') ? (field('nonce') as bigint) : undefined,
  }));
}

export const isWrapper = (data: string): boolean => withSelector(WRAPPERS, 'function', data).length > 0;

/** Returns undefined if `data` is not a call of a well-known wrapper. */
export function unwrap(data: string): Wrapped | undefined {
  const [entry] = withSelector(WRAPPERS, 'function', data);
  if (!entry) return undefined;
  const kind = KINDS.get(entry)!,
    decoded = decodeCall([entry], data);
  if (entry.inputs[0].name === 'id') return decoded && { kind, proposalId: decoded.raw[0] as bigint };
  try {
    return { kind, decoded, calls: decoded && callsIn(entry.inputs, decoded.raw) };
  } catch {
    return { kind };
  }
}

/** Returns the call that an event announces, if it is a well-known proposal event. */
export function proposedIn(event: LogEntry): Wrapped | undefined {
  const decoded = decodeEvent(PROPOSAL_EVENTS, event);
  return decoded && { kind: 'proposes', calls: callsIn(decoded.entry.inputs, decoded.raw) };
}

export interface Report {
  hasSucceeded: boolean;
  output?: string;
}

/** Returns what a wrapper reported about each of its calls, in its own output and events. */
export function reportsOf(
  { calls = [], decoded }: Wrapped,
  output: string,
  events: LogEntry[],
): (Report | undefined)[] {
  if (decoded?.entry.outputs.length) {
    try {
      const values = decode(decoded.entry.outputs, output),
        results = (Array.isArray(values.at(-1)) ? values.at(-1) : [values]) as [boolean, string?][];
      return results.map(([hasSucceeded, result]) => ({ hasSucceeded, output: result }));
    } catch {
      return [];
    }
  }
  const operations = events.flatMap(event => decodeEvent(OPERATION_EVENTS, event) ?? []);
  return calls.map(call => {
    const find = (name: string): Value | undefined =>
      operations
        .filter(({ entry, raw }) => raw[1] === call.to && fieldOf(entry.inputs, raw, 'nonce') === call.nonce)
        .map(({ entry, raw }) => fieldOf(entry.inputs, raw, name))
        .find(value => value !== undefined);
    const hasSucceeded = find('success') as boolean | undefined;
    return hasSucceeded === undefined
      ? undefined
      : { hasSucceeded, output: find('revertReason') as string | undefined };
  });
}
