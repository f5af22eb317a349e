#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Tracers that clients write in JavaScript, on `hanse dev`: they agree with the tracers that have names, and one that
// never ends costs its client the time that it asked for and nobody else anything.
import { Development } from '../released/development.mjs';
import { accounts, assert, rpc } from './harness/chain.mjs';
import { scenario } from './harness/runner.mjs';

const me = accounts[0].address;
const deploy = code => `0x60${(code.length / 2).toString(16).padStart(2, '0')}80600a5f395ff300${code}`;

// Writes 7 to its slot 5, calls the precompiled contract 4 with nothing, and fails where it was given data.
const program = '6007600555' + '5f5f5f5f5f60045af150' + '36601457' + '00' + '5b' + '5f5ffd';

const countOpcodes = `{ counts: {}, step(log) { const op = log.op.toString(); this.counts[op] = (this.counts[op] ?? 0) + 1 },
  fault() {}, result() { return this.counts } }`;
const listCalls = `{ calls: [], fault() {}, enter(frame) { this.calls.push({ type: frame.getType(), to: toHex(frame.getTo()) }) },
  exit(end) { this.calls.at(-1).gasUsed = '0x' + end.getGasUsed().toString(16) },
  result(ctx) { return { from: toHex(ctx.from), error: ctx.error, calls: this.calls } } }`;
const readStorage = `{ slots: {}, step(log, db) { if (log.op.toString() !== 'SSTORE') return; const key = toWord(log.stack.peek(0).toString(16));
    this.slots[toHex(key)] = [toHex(db.getState(log.contract.getAddress(), key)), '0x' + log.stack.peek(1).toString(16)] },
  fault() {}, result() { return this.slots } }`;

const development = await Development.start();
await scenario('tracers', async () => {
  const ask = (...question) => rpc(development.url, ...question);
  const send = async order => ask('eth_getTransactionReceipt', await ask('eth_sendTransaction', { from: me, gas: '0xf4240', ...order }));
  const { contractAddress: to } = await send({ data: deploy(program) });
  const good = await send({ to }), bad = await send({ to, data: '0x01' });
  assert(good.status === '0x1' && bad.status === '0x0', 'one succeeds, one fails');

  for (const { transactionHash: hash } of [good, bad]) {
    const trace = (tracer, more) => ask('debug_traceTransaction', hash, { tracer, ...more });
    const { structLogs } = await ask('debug_traceTransaction', hash), counts = await trace(countOpcodes);
    const total = Object.values(counts).reduce((sum, count) => sum + count, 0);
    assert(total === structLogs.length && counts.SSTORE === 1, `opcodes: ${JSON.stringify(counts)}`);

    const named = await trace('callTracer'), own = await trace(listCalls);
    const shown = named.calls.map(({ type, to: callee, gasUsed }) => ({ type, to: callee, gasUsed }));
    assert(JSON.stringify(own.calls) === JSON.stringify(shown) && own.from === named.from && own.error === named.error,
      `calls: ${JSON.stringify(own)} where callTracer has ${JSON.stringify(named)}`);
  }

  const slot = `0x${'5'.padStart(64, '0')}`, zero = `0x${'0'.repeat(64)}`, seven = `0x${'7'.padStart(64, '0')}`;
  const [first] = await ask('debug_traceBlockByNumber', good.blockNumber, { tracer: readStorage });
  assert(first.result[slot][0] === zero && first.result[slot][1] === '0x7', `storage: ${JSON.stringify(first)}`);
  const next = await ask('debug_traceCall', { from: me, to }, 'latest', { tracer: readStorage });
  assert(next[slot][0] === seven, `storage after it: ${JSON.stringify(next)}`);

  const endless = ask('debug_traceTransaction', good.transactionHash, { timeout: '1s', tracer: '{ fault() {}, result() { return /(a*)*b/.test("a".repeat(60)) } }' });
  const ended = endless.then(() => 'an answer', error => error.message);
  assert(await ask('eth_blockNumber') === '0x3', 'the node answers meanwhile');
  assert((await ended).includes('execution timeout'), `what never ends: ${await ended}`);
  console.log('tracers in JavaScript agree with those that have names');
});
await development.stop();
