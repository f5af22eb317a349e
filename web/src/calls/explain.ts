// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Builds the tree of calls inside a transaction or proposal. The input data says which calls were requested, and the
// trace says what became of each. Without a trace, the results come from the receipt.
import { decode, encode, encodeCall, entryOf, selectorOf, signatureOf, type Decoded, type Entry } from '../abi/coding';
import { contractAt, revertReason } from '../abi/contracts';
import { abiAt, decodeCallAt } from '../abi/history';
import { textIn, typeOf } from '../abi/values';
import { ApiError } from '../api/client';
import { web3 } from '../api/node';
import type { LogEntry, Transaction } from '../api/types';
import { messageOf } from '../text/format';
import { t } from '../text/language';
import { unitOfCall } from '../tokens/amounts';
import { CALL_GAS } from '../tokens/metadata';
import { framesInside, traceOf, type Frame, type Moment, type Trace } from './trace';
import {
  callsIn,
  isWrapper,
  PROPOSAL_GETTERS,
  proposedIn,
  reportsOf,
  unwrap,
  type InnerCall,
  type Report,
  type Wrapped,
} from './wrappers';

export type Outcome = 'succeeded' | 'failed' | 'undone' | 'skipped' | 'unknown' | 'proposed';

export interface Step {
  from: string;
  to: string;
  self: string; // The account that the code runs as. It differs from `to` in a delegatecall.
  value: bigint;
  data: string;
  outcome: Outcome;
  output?: string;
  frame?: Frame;
  decoded?: Decoded;
  reason?: string;
  steps?: Step[];
  hasNoCode?: boolean; // The call has data, but its recipient is not a contract.
  isIncomplete?: boolean; // Some of the calls inside are malformed or beyond the limits.
}

export interface Explanation {
  root: Step;
  /** The worst result among the calls of a successful transaction. */
  inner: 'succeeded' | 'failed' | 'no-code' | 'unknown';
  traceError: string;
}

interface Run {
  at?: Moment;
  trace?: Trace;
  events: LogEntry[];
  stepsLeft: number;
}

const STEPS_MAX = 200,
  DEPTH_MAX = 8,
  TRANSFER_GAS = 21_000,
  BUILT_IN_END = 2n ** 32n,
  FALSE = `0x${'0'.repeat(64)}`;
const RETURN_SUCCESS = [
  'transfer(address,uint256)',
  'transferFrom(address,address,uint256)',
  'approve(address,uint256)',
];

async function readProposal(address: string, getter: Entry, id: bigint, block: string): Promise<InnerCall[]> {
  try {
    const output = await web3<string>(
        'eth_call',
        { to: address, gas: CALL_GAS, data: encodeCall(getter, [id]) },
        block,
      ),
      values = decode(getter.outputs, output);
    // Another contract's getter of the same name has a different layout.
    if (encode(getter.outputs, values) !== output) return [];
    return callsIn(getter.outputs, values).filter(call => BigInt(call.to!));
  } catch (error) {
    if (error instanceof ApiError && error.status !== 200) throw error;
    return [];
  }
}

// A timelock deletes the call that it executes, so this tries the state before the block first.
async function storedCalls(address: string, id: bigint, at?: Moment): Promise<InnerCall[]> {
  const { abi } = await contractAt(address),
    layoutOf = (entry: Entry): string => entry.outputs.map(typeOf).join();
  const getters = PROPOSAL_GETTERS.filter(
    getter => !abi.some(one => signatureOf(one) === signatureOf(getter) && layoutOf(one) !== layoutOf(getter)),
  );
  for (const block of at?.block ? [`0x${(at.block - 1).toString(16)}`, 'latest'] : ['latest']) {
    const calls = (await Promise.all(getters.map(getter => readProposal(address, getter, id, block)))).flat();
    if (calls.length) return calls;
  }
  return [];
}

function outcomeOfFrame(frame: Frame): Outcome {
  if (frame.error) return 'failed';
  return frame.is_undone ? 'undone' : 'succeeded';
}

function outcomeOf(parent: Step, { kind }: Wrapped, { trace }: Run, frame?: Frame, report?: Report): Outcome {
  if (kind === 'proposes' || parent.outcome === 'proposed') return 'proposed';
  if (report) return report.hasSucceeded && !frame?.error ? 'succeeded' : 'failed';
  if (frame) return outcomeOfFrame(frame);
  if (parent.frame && trace!.count === trace!.items.length) return 'skipped';
  if (parent.outcome === 'succeeded') return kind === 'atomic' ? 'succeeded' : 'unknown';
  return parent.outcome === 'failed' ? 'undone' : parent.outcome;
}

// A forwarder appends the sender's address to the data, and some batches write the account itself as address 0.
function isFrameOf(frame: Frame, call: InnerCall, self: string): boolean {
  return (
    (frame.to === (call.to ?? self) || (frame.to === self && !BigInt(call.to!))) &&
    [0, 20].includes(frame.input_size - (call.data.length - 2) / 2) &&
    frame.input.startsWith(call.data.slice(0, frame.input.length)) &&
    (!call.to || (frame.type === 'DELEGATECALL' ? call.isDelegate : BigInt(frame.value) === call.value))
  );
}

function requestedSteps(parent: Step, wrapped: Wrapped, run: Run): Step[] {
  const events = run.events.filter(event => event.address === parent.self),
    reports = parent.outcome === 'succeeded' ? reportsOf(wrapped, parent.output ?? '0x', events) : [];
  let frames = parent.frame && wrapped.kind !== 'proposes' ? framesInside(run.trace!, parent.frame) : [];
  return wrapped.calls!.slice(0, STEPS_MAX + 1).map((call, i) => {
    const frame = frames.find(one => isFrameOf(one, call, parent.self)),
      to = frame?.to ?? call.to ?? parent.self;
    if (frame) frames = frames.slice(frames.indexOf(frame) + 1 + framesInside(run.trace!, frame).length);
    return {
      from: call.to ? (frame?.from ?? parent.self) : parent.from,
      to,
      self: call.isDelegate ? parent.self : to,
      value: call.value,
      data: call.data,
      outcome: outcomeOf(parent, wrapped, run, frame, reports[i]),
      output: frame?.output ?? reports[i]?.output,
      frame,
    };
  });
}

// Built-in contracts have no code either, but they have low addresses or return a value.
const mayLackCode = (to: string, data: string, output = '0x'): boolean =>
  data !== '0x' && output === '0x' && BigInt(to) >= BUILT_IN_END;

// Code can come and go within a block. A call that used no gas found none; otherwise both ends of the block must agree.
async function lacksCode({ to, data, output, outcome, frame }: Step, { at, events }: Run): Promise<boolean> {
  if (!['succeeded', 'proposed'].includes(outcome) || !mayLackCode(to, data, output)) return false;
  if ((frame?.depth && frame.gas_used) || events.some(event => event.address === to)) return false;
  const codeAt = (block: string): Promise<string> => web3<string>('eth_getCode', to, block),
    blocks =
      at?.block && outcome === 'succeeded' ? [at.block - 1, at.block].map(n => `0x${n.toString(16)}`) : ['latest'],
    codes = await Promise.all(blocks.map(block => codeAt(block).catch(() => codeAt('latest').catch(() => undefined))));
  return frame?.depth ? codes.includes('0x') : codes.every(code => code === '0x');
}

/** Returns true if the step names a function at an address without code. Plain text is a payment's memo instead. */
export const missesContract = (step: Step): boolean => Boolean(step.hasNoCode && (step.decoded || !textIn(step.data)));

// Inside a call that is no wrapper, finds the wrappers, such as the Safe behind a module, the caught failures and the
// calls that ran no code.
function tracedSteps(parent: Step, { trace }: Run): Step[] {
  const steps: Step[] = [];
  let next = 0;
  for (const frame of parent.frame ? framesInside(trace!, parent.frame) : []) {
    const isDelegate = frame.type === 'DELEGATECALL',
      isProxyHop = isDelegate && frame.input.startsWith(parent.frame!.input),
      isCaught = Boolean(frame.error) && parent.outcome === 'succeeded';
    if (frame.place < next || !frame.to || frame.type === 'STATICCALL') continue;
    const ranNoCode =
      outcomeOfFrame(frame) === 'succeeded' && !frame.gas_used && mayLackCode(frame.to, frame.input, frame.output);
    if (!isCaught && !ranNoCode && (isProxyHop || !isWrapper(frame.input))) continue;
    next = frame.place + 1 + framesInside(trace!, frame).length;
    steps.push({
      from: frame.from,
      to: frame.to,
      self: isDelegate ? frame.from : frame.to,
      value: isDelegate ? 0n : BigInt(frame.value),
      data: frame.input,
      outcome: outcomeOfFrame(frame),
      output: frame.output,
      frame,
    });
  }
  return steps;
}

// Follows the last call of each failed frame, and returns the innermost frame that failed with data.
function originOfFailure(trace: Trace, frame: Frame): Frame {
  const last = framesInside(trace, frame).findLast(one => one.depth === frame.depth + 1),
    origin = last?.error ? originOfFailure(trace, last) : frame;
  return origin.output === '0x' ? frame : origin;
}

// Names the error of a failed call and, if it differs, that of the inner call where the failure started.
async function reasonOf(step: Step, { at, trace }: Run, message = ''): Promise<string> {
  const unit = await unitOfCall(step.to, step.data);
  const nameError = async (address: string | null, output = '0x'): Promise<string> =>
    (await revertReason(await abiAt(address, at), output, address === step.to ? unit : undefined)) ||
    (output === '0x' ? message : `${message} ${output.slice(0, 10)}`.trim());
  const origin = step.frame?.error ? originOfFailure(trace!, step.frame) : step.frame;
  if (!origin || origin === step.frame) return nameError(step.to, step.output);
  if (origin.output === step.frame!.output) return nameError(origin.to, step.output);
  const [own, cause] = await Promise.all([nameError(step.to, step.output), nameError(origin.to, origin.output)]);
  return own.includes(cause) ? own : `${own} (${t('inner call', '内部调用')}: ${cause})`;
}

function failIfFalse(step: Step): void {
  const returnsSuccess = RETURN_SUCCESS.some(one => step.data.startsWith(selectorOf(entryOf(`function ${one}`))));
  if (step.outcome === 'succeeded' && returnsSuccess && step.output === FALSE)
    Object.assign(step, { outcome: 'failed', reason: t('the token returned false', '代币合约返回了 false') });
}

async function describe(step: Step, run: Run): Promise<void> {
  step.decoded = await decodeCallAt(step.to, step.data, run.at);
  step.hasNoCode = await lacksCode(step, run);
  if (step.outcome === 'failed') step.reason = await reasonOf(step, run, step.frame?.error);
  failIfFalse(step);
}

async function expand(parent: Step, run: Run, wrapped = unwrap(parent.data), depth = 0): Promise<Step> {
  if (wrapped?.proposalId !== undefined) wrapped.calls = await storedCalls(parent.self, wrapped.proposalId, run.at);
  const steps = wrapped?.calls?.length ? requestedSteps(parent, wrapped, run) : tracedSteps(parent, run);
  parent.steps = depth < DEPTH_MAX ? steps.slice(0, run.stepsLeft) : [];
  parent.isIncomplete = parent.steps.length < steps.length || (wrapped && !wrapped.calls);
  run.stepsLeft -= parent.steps.length;
  await Promise.all(
    parent.steps.map(async step => {
      await describe(step, run);
      if (!step.hasNoCode || step.outcome === 'proposed') await expand(step, run, unwrap(step.data), depth + 1);
    }),
  );
  return parent;
}

const someStep = (step: Step, test: (step: Step) => unknown): boolean =>
  Boolean(test(step)) || (step.steps ?? []).some(one => someStep(one, test));

/** Returns why a transaction with a successful receipt may not have had its effect, or an empty string. */
export function doubtAbout({ root, inner }: Explanation): string {
  if (root.outcome === 'failed')
    return t('The transaction ran, but the token returned false.', '交易已执行，但代币合约返回了 false。');
  return {
    'succeeded': '',
    'failed': t(
      'The transaction ran, but at least one call inside it had no effect.',
      '交易已执行，但其中至少一个调用未生效。',
    ),
    'no-code': t(
      'A call went to an address without code, so its function did not run. Any attached coins were paid.',
      '有调用发往了没有代码的地址，因此其函数未执行；附带的原生币已支付。',
    ),
    'unknown': t(
      'The transaction ran, but the results of its inner calls are unknown.',
      '交易已执行，但内部调用的结果未知。',
    ),
  }[inner];
}

export async function explainTransaction(tx: Transaction, recipient: string | null): Promise<Explanation> {
  const run: Run = { at: tx, events: tx.events ?? [], stepsLeft: STEPS_MAX };
  let traceError = '';
  if (tx.block !== null && (tx.input !== '0x' || tx.gas_used !== TRANSFER_GAS))
    run.trace = await traceOf(tx).catch(error => {
      traceError = messageOf(error);
      return undefined;
    });
  const to = recipient ?? tx.created ?? '',
    outcome = tx.block === null ? 'proposed' : tx.status ? 'failed' : 'succeeded';
  const root: Step = {
    from: tx.from,
    to,
    self: to,
    value: BigInt(tx.value),
    data: tx.to && !tx.path ? tx.input : '0x',
    outcome,
    output: tx.output,
    frame: run.trace?.items[0],
  };
  root.hasNoCode = await lacksCode(root, run);
  // The calls that such data requests are not shown, because nothing made them.
  if (root.hasNoCode) root.decoded = await decodeCallAt(to, root.data, tx);
  else await expand(root, run);
  if (tx.status) root.reason = await reasonOf(root, run, tx.message);
  failIfFalse(root);
  const hasFailure =
    tx.reported_failures ||
    run.trace?.caught_failures ||
    someStep(root, one => ['failed', 'skipped'].includes(one.outcome));
  const isInDoubt = someStep(root, one => one.outcome === 'unknown' || (one.isIncomplete && traceError));
  if (hasFailure) return { root, traceError, inner: 'failed' };
  if (someStep(root, one => one.outcome === 'succeeded' && missesContract(one)))
    return { root, traceError, inner: 'no-code' };
  return { root, traceError, inner: isInDoubt ? 'unknown' : 'succeeded' };
}

/** Explains a call that has not been sent yet, or the call that a proposal event announces. */
export async function explainProposal(to: string, source: string | LogEntry, from = to, at?: Moment): Promise<Step> {
  const root: Step = { from, to, self: to, value: 0n, data: '0x', outcome: 'proposed' };
  return expand(
    root,
    { at, events: [], stepsLeft: STEPS_MAX },
    typeof source === 'string' ? unwrap(source) : proposedIn(source),
  );
}
