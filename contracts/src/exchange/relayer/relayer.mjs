// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Advances the orders of one escrow. Every step is derived from the contracts' state and verified by them, so a
// relayer can stop at any point, and several relayers can run concurrently.
import { isAddressEqual } from 'viem';
import { Status } from './abi.mjs';
import { Link } from './link.mjs';

/**
 * @typedef {import('viem').Hex} Hex
 * @typedef {import('./group.mjs').Group} Group
 * @typedef {object} Options
 * @property {Group} assetGroup
 * @property {Group} paymentGroup
 * @property {Hex} escrow
 * @property {Hex[]} [assets] Relay only orders that sell one of these tokens.
 * @property {(subject: string, outcome: string | Error) => void} report Receives each completed step and each error.
 * @typedef {Options & {payment: Hex, toPayment: Link, toEscrow: Link}} Context
 */

const kPageSize = 200;
const kRetryMinMs = 1000;
const kRetryMaxMs = 300_000;
// Anyone can make a pass long by opening orders, and former sealers keep their authority until an epoch is followed.
const kFollowIntervalMs = 5000;
// Limits what a seller's token can cost the relayer in one attempt.
const kReleaseGas = 1_000_000n;

export class Relayer {
  /** @type {Context} */
  #context;
  /** @type {Map<Hex, {delayMs: number, dueMs: number}>} */
  #retries = new Map();
  /** @type {Set<Hex>} The pending orders that sell other assets. An order's terms never change. */
  #ignored = new Set();
  #followDueMs = 0;

  /**
   * Finds the payment contract and the verifiers. Throws if the groups do not have a connected pair of contracts.
   * @param {Options} options
   */
  static async connect(options) {
    const { assetGroup, paymentGroup, escrow } = options;
    if (!(await assetGroup.client.getCode({ address: escrow }))) {
      throw new Error(`the asset group has no contract at ${escrow}`);
    }
    const payment = await assetGroup.read(escrow, 'payment');
    const identity = await assetGroup.read(escrow, 'paymentIdentity');
    const code = await paymentGroup.client.getCode({ address: payment });
    if (!code || (await paymentGroup.read(payment, 'IDENTITY')) !== identity) {
      throw new Error(`the escrow ${escrow} is not connected to this payment group`);
    }
    const toPayment = new Link(assetGroup, paymentGroup, await paymentGroup.read(payment, 'VERIFIER'));
    const toEscrow = new Link(paymentGroup, assetGroup, await assetGroup.read(escrow, 'VERIFIER'));
    return new Relayer({ ...options, payment, toPayment, toEscrow });
  }

  /** @param {Context} context */
  constructor(context) {
    this.#context = context;
  }

  /** Follows both groups' epochs and advances every order. An error is reported and does not stop the other orders. */
  async poll() {
    await this.#followEpochs();
    await this.#advanceAll().catch(error => this.#context.report('pending orders', error));
  }

  async #followEpochs() {
    const { toEscrow, toPayment, report } = this.#context;
    await toEscrow.follow().catch(error => report('payment group epochs', error));
    await toPayment.follow().catch(error => report('asset group epochs', error));
    this.#followDueMs = performance.now() + kFollowIntervalMs;
  }

  async #advanceAll() {
    const ids = await this.#pendingIds();
    this.#retries = new Map([...this.#retries].filter(([id]) => ids.has(id)));
    this.#ignored = new Set([...this.#ignored].filter(id => ids.has(id)));
    for (const id of ids) {
      if (this.#ignored.has(id)) continue;
      if (performance.now() >= this.#followDueMs) await this.#followEpochs();
      const retry = this.#retries.get(id);
      if (retry && performance.now() < retry.dueMs) continue;
      try {
        await this.#advance(id);
        this.#retries.delete(id);
      } catch (error) {
        const delayMs = retry ? Math.min(2 * retry.delayMs, kRetryMaxMs) : kRetryMinMs;
        this.#retries.set(id, { delayMs, dueMs: performance.now() + delayMs });
        this.#context.report(id, error);
      }
    }
  }

  /** @returns {Promise<Set<Hex>>} */
  async #pendingIds() {
    const { assetGroup, escrow } = this.#context;
    const ids = [];
    for (;;) {
      const page = await assetGroup.read(escrow, 'pending', [ids.length, ids.length + kPageSize]);
      ids.push(...page);
      if (page.length < kPageSize) return new Set(ids);
    }
  }

  /** @param {Hex} id */
  async #advance(id) {
    const { assetGroup, escrow, payment, assets, toEscrow, report } = this.#context;
    const order = await assetGroup.read(escrow, 'orderOf', [id]);
    if (assets && !assets.some(asset => isAddressEqual(asset, order.terms.asset))) {
      this.#ignored.add(id);
      return;
    }
    const [status] = await assetGroup.read(escrow, 'stateOf', [id]);
    if (status === Status.open) {
      const decision = await this.#advancePayment(id, order);
      if (decision === Status.open) return;
      const proof = await toEscrow.proveSlot(payment, await assetGroup.read(escrow, 'orderSlot', [id]));
      await assetGroup.send(escrow, 'settle', [id, proof]);
      report(id, decision === Status.filled ? 'settled as filled' : 'settled as cancelled');
    }
    await assetGroup.send(escrow, 'release', [id], kReleaseGas);
    report(id, 'released');
  }

  /**
   * Lists a new order or cancels an expired order.
   * @param {Hex} id
   * @param {{terms: {deadline: number}}} order
   * @returns {Promise<number>} The order's resulting status in the payment group.
   */
  async #advancePayment(id, order) {
    const { paymentGroup, escrow, payment, toPayment, report } = this.#context;
    const [status] = await paymentGroup.read(payment, 'stateOf', [id]);
    if (status === Status.filled || status === Status.cancelled) return status;
    // The local clock only selects when to try. The simulation needs a recent block to see the group's time.
    if (Date.now() / 1000 >= order.terms.deadline) {
      await paymentGroup.produceBlock();
      await paymentGroup.send(payment, 'cancel', [order]);
      report(id, 'cancelled');
      return Status.cancelled;
    }
    if (status === Status.unknown) {
      const proof = await toPayment.proveSlot(escrow, await paymentGroup.read(payment, 'orderSlot', [id]));
      await paymentGroup.send(payment, 'list', [order, proof]);
      report(id, 'listed');
    }
    return Status.open;
  }
}
