// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Sends transactions through `hanse signer`. The signer assigns the nonce, stores each transaction before sending it,
// and resends it until it is in a block. The ledger remembers each idempotency key, so a repeat gets the first outcome.
import { spawn } from 'node:child_process';
import { createHash, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import type { Socket } from 'node:net';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';

type Hex = `0x${string}`;

export interface SendOptions {
  /** The idempotency key, such as an order number. The default is a random key. */
  key?: string;
  /** Names a preparatory transaction, such as an approval. Its own key is derived from `key` and this name. */
  step?: string;
}

/** The JSON Schema of a request's headers. */
export const KEY_HEADER = { type: 'object', properties: { 'idempotency-key': { type: 'string', pattern: '^[ -~]{1,128}$' } } };
export type KeyHeader = { 'idempotency-key'?: string };

/** Returns the one spelling of a key. The standard form of the header is a quoted string. */
export function plainKey(key: string): string {
  const quoted = /^"((?:[^"\\]|\\["\\])*)"$/.exec(key.trim());
  return quoted ? plainKey(quoted[1].replace(/\\(.)/g, '$1')) : key.trim();
}

/** `statusCode` is an HTTP status. From 500, the outcome is unknown. Repeating with the same key is always safe. */
export class TransactionError extends Error {
  readonly statusCode: number;
  readonly idempotencyKey: string;
  readonly transactionHash?: Hex;
  /** What the contract returned, if it reverted. */
  readonly revertData?: Hex;

  constructor(statusCode: number, message: string, idempotencyKey: string, transactionHash?: Hex, revertData?: Hex) {
    super(message);
    this.statusCode = statusCode;
    this.idempotencyKey = idempotencyKey;
    this.transactionHash = transactionHash;
    this.revertData = revertData;
  }
}

interface Payment {
  status: string;
  transactionHash?: Hex;
}

interface RpcResponse<Result> {
  result?: Result;
  error?: { code: number; message: string; data?: Hex | Payment };
}

const STATUS_BY_CODE: Record<number, number> = {
  3: 422, // The transaction or its gas estimate reverted.
  [-32003]: 422, // The transaction was cancelled or has expired, and will never be executed.
  [-32004]: 409, // The key was used with other content.
  [-32602]: 400, // A parameter is invalid.
  [-32000]: 503, // The signer is busy, or does not permit the transaction.
};
const UNKNOWN = 504;
const REPEAT = 'To learn the outcome, repeat the request with the same Idempotency-Key.';

async function request<Result>(url: string, method: string, ...params: unknown[]): Promise<RpcResponse<Result>> {
  try {
    const body = JSON.stringify({ jsonrpc: '2.0', id: 1, method, params });
    const headers = { 'Content-Type': 'application/json' };
    const response = await fetch(url, { method: 'POST', headers, body, signal: AbortSignal.timeout(60_000) });
    return (await response.json()) as RpcResponse<Result>;
  } catch {
    return {}; // The cause could contain the URL, which is a secret.
  }
}

/** Starts a signer that stops when this process ends, and returns its URL. */
async function startSigner(directory: string, privateKey?: string): Promise<string> {
  const { HANSE_WEB3_URL } = process.env;
  if (!HANSE_WEB3_URL) throw new Error('set HANSE_WEB3_URL, or run under `hanse dev -- COMMAND`');
  const env = privateKey ? { ...process.env, HANSE_PRIVATE_KEY: privateKey, HANSE_PRIVATE_KEY_FILE: undefined } : process.env;
  // Detached, so that Ctrl-C stops only this process. The signer then sees its standard input close.
  const child = spawn('hanse', ['signer', 'serve', directory, '--rpc', HANSE_WEB3_URL], { env, detached: true, stdio: ['pipe', 'pipe', 'inherit'] });
  child.once('exit', (status, signal) => {
    // The service cannot work without its signer. `hanse dev` and systemd send SIGTERM to both for a normal stop.
    if (signal === 'SIGTERM') {
      process.kill(process.pid, signal);
    } else {
      console.error(`hanse signer stopped (${signal ?? `exit status ${status}`})`);
      process.exit(1);
    }
  });
  const [line] = await once(createInterface(child.stdout), 'line');
  child.unref();
  (child.stdout as Socket).unref();
  return JSON.parse(line).url;
}

/** One account of a signer. */
export class Signer {
  readonly url: string;
  readonly address: Hex;

  private constructor(url: string, address: Hex) {
    this.url = url;
    this.address = address;
  }

  /**
   * Starts a signer that keeps its outbox in `directory`. Without `privateKey`, it uses the running signer at
   * HANSE_SIGNER_URL if that is set, and otherwise the key in HANSE_PRIVATE_KEY_FILE or HANSE_PRIVATE_KEY.
   */
  static async open(directory: string, privateKey?: string): Promise<Signer> {
    const url = (!privateKey && process.env.HANSE_SIGNER_URL) || (await startSigner(directory, privateKey));
    const { result: accounts, error } = await request<Hex[]>(url, 'eth_accounts');
    if (!accounts?.length) throw new Error(`the signer offers no account: ${error?.message ?? 'check HANSE_SIGNER_URL'}`);
    return new Signer(url, accounts[0]);
  }

  /** Returns the JSON-RPC receipt once the transaction has succeeded and is final. Otherwise throws a TransactionError. */
  async send<Receipt extends { status: string }>(
    { to, data, value = 0n }: { to?: string; data?: string; value?: bigint },
    { key = randomUUID(), step }: SendOptions = {},
  ): Promise<Receipt> {
    const idempotencyKey = step ? createHash('sha256').update(`${step}\n${plainKey(key)}`).digest('hex') : key;
    const transaction = { from: this.address, to, data, value: `0x${value.toString(16)}`, idempotencyKey };
    const { result: hash, error } = await request<Hex>(this.url, 'eth_sendTransaction', transaction);
    if (error?.code === 3) {
      // Only a revert in a block is final for the key.
      const { result: payment } = await request<Payment>(this.url, 'hanse_getPayment', this.address, idempotencyKey);
      throw toTransactionError(error, key, payment?.status === 'reverted' ? payment.transactionHash : undefined);
    }
    if (!hash) throw toTransactionError(error, key);

    // The signer may read from a node that is slightly behind the one that reported the outcome.
    for (const deadline = Date.now() + 5000; Date.now() < deadline; await sleep(100)) {
      const { result: receipt } = await request<Receipt>(this.url, 'eth_getTransactionReceipt', hash);
      if (receipt) return receipt;
    }
    throw new TransactionError(UNKNOWN, `Transaction ${hash} is final, but its receipt is unavailable. ${REPEAT}`, key, hash);
  }
}

function toTransactionError(error: RpcResponse<unknown>['error'], key: string, revertedHash?: Hex): TransactionError {
  if (!error) return new TransactionError(UNKNOWN, `The signer did not respond. ${REPEAT}`, key);
  const { code, message, data } = error;
  const status = STATUS_BY_CODE[code] ?? UNKNOWN;
  if (typeof data === 'string') return new TransactionError(status, message, key, revertedHash, data);
  if (data?.status === 'not_sent') return new TransactionError(422, message, key); // For example, it lacked funds.
  return new TransactionError(status, message, key, data?.transactionHash ?? undefined);
}
