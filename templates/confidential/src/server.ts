// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Serves the pages and their API on loopback. There is no sign-in: a request acts as the party in its path.
import { readFile } from 'node:fs/promises';
import { createServer, type IncomingMessage, type Server } from 'node:http';
import { ConfidentialError, type SpendOptions } from '../lib/confidential/index.ts';
import { revertNameOf } from './chain.ts';
import { cancel, offer, Rejection, settle, type Bank, type Market } from './market.ts';
import { TransactionError } from './signer.ts';
import { readView, type Viewer } from './views.ts';

type Fields = Record<string, unknown>;

const BODY_SIZE_MAX = 4096;

const pages = new Set(['/', '/north', '/south', '/supervisor', '/member']);
const assetTypes = new Map([['/page.js', 'text/javascript'], ['/page.css', 'text/css'], ['/base.css', 'text/css']]);

const contractErrors: Record<string, string> = {
  AccountFrozen: 'One of the accounts is frozen.',
  ERC20InsufficientBalance: 'The seller does not have that many bonds.',
  Expired: 'The offer has expired.',
  InvalidHold: 'The offer has already ended.',
  NotSettler: 'The buyer can cancel an offer only after its deadline.',
};

/** Converts a positive decimal number, such as "12.50", to its smallest unit. */
function readNumber(fields: Fields, name: string, decimals = 0): bigint {
  const [, whole, fraction = ''] = /^(\d{1,15})(?:\.(\d+))?$/.exec(String(fields[name]).normalize('NFKC').trim()) ?? [];
  const number = whole && fraction.length <= decimals ? BigInt(whole + fraction.padEnd(decimals, '0')) : 0n;
  if (number > 0n) return number;
  throw new Rejection(`The ${name} must be a positive number such as ${decimals ? '1200.50' : '12'}, without commas.`);
}

// The response can be lost, so the wallet keeps the payment's note until the page acknowledges the returned counter.
async function spend({ wallet }: Bank, send: (options: SpendOptions) => Promise<unknown>): Promise<{ counter?: bigint }> {
  await send({ keepsNote: true });
  return { counter: (await wallet.pending()).at(0)?.counter };
}

function readCounter({ counter }: Fields): bigint {
  if (!/^\d{1,20}$/.test(String(counter))) throw new Rejection('The counter must be a whole number.');
  return BigInt(String(counter));
}

function act(market: Market, bank: Bank, action: string, fields: Fields): Promise<unknown> {
  const other = Object.values(market.banks).find(one => one !== bank)!;
  switch (action) {
    case 'pay': return spend(bank, options => bank.wallet.transfer(other.wallet.account, readNumber(fields, 'amount', 2), String(fields.reference ?? ''), options));
    case 'offer': return spend(bank, options => offer(market, bank, other, readNumber(fields, 'quantity'), readNumber(fields, 'price', 2), options));
    case 'acknowledge': return bank.wallet.acknowledge(readCounter(fields));
    case 'settle': return settle(market, bank, readNumber(fields, 'id'), readNumber(fields, 'quantity'), readNumber(fields, 'cents'));
    case 'cancel': return cancel(market, bank, readNumber(fields, 'id'));
    case 'receipt': return bank.wallet.receipt(String(fields.transaction));
    default: throw new Rejection('Unknown action.');
  }
}

async function readFields(request: IncomingMessage): Promise<Fields> {
  let body = '';
  for await (const chunk of request.setEncoding('utf8')) {
    body += chunk;
    if (body.length > BODY_SIZE_MAX) throw new Rejection('The request is too large.');
  }
  try {
    return { ...JSON.parse(body) };
  } catch {
    throw new Rejection('The request is not valid JSON.');
  }
}

// The Host check stops DNS rebinding, and the Origin check stops requests from other pages.
function isLocal({ headers: { host, origin }, socket: { localPort } }: IncomingMessage): boolean {
  const isOwnHost = host === `127.0.0.1:${localPort}` || host === `localhost:${localPort}`;
  return isOwnHost && (origin === undefined || origin === `http://${host}`);
}

type Reply = [status: number, type: string, body: string | Buffer];

const json = (status: number, value: unknown): Reply =>
  [status, 'application/json', JSON.stringify(value ?? null, (_, item) => (typeof item === 'bigint' ? String(item) : item))];

function describeError(error: Error & { shortMessage?: string }): Reply {
  const revert = revertNameOf(error);
  if (revert) return json(409, { error: contractErrors[revert] ?? `The contract rejected the request: ${revert}.` });
  if (error instanceof TransactionError) {
    const { statusCode, message, transactionHash } = error;
    if (statusCode !== 504) return json(statusCode === 422 ? 409 : statusCode, { error: message, transactionHash });
    // The wallet's notes, not idempotency keys, make a repeated payment safe: each attempt has a different proof.
    const subject = transactionHash ? `transaction ${transactionHash}` : 'the transaction';
    return json(504, { error: `The outcome of ${subject} is unknown. Repeating the request does not pay twice.`, transactionHash });
  }
  const isRejected = error instanceof Rejection || error instanceof ConfidentialError;
  return json(isRejected ? 409 : 500, { error: error.shortMessage ?? error.message });
}

export function createMarketServer(market: Market): Server {
  let lastAction: Promise<unknown> = Promise.resolve();

  async function route(request: IncomingMessage): Promise<Reply> {
    if (!isLocal(request)) return json(403, { error: 'This service accepts requests only from its own pages on this machine.' });
    const url = request.url!;
    if (pages.has(url)) return [200, 'text/html', await readFile('public/index.html')];
    if (assetTypes.has(url)) return [200, assetTypes.get(url)!, await readFile(`public${url}`)];
    const [, viewer, action] = /^\/api\/(north|south|supervisor|member)\/(\w+)$/.exec(url) ?? [];
    if (action === 'view') return json(200, await readView(market, viewer as Viewer));
    if (request.method !== 'POST' || (viewer !== 'north' && viewer !== 'south')) return json(404, { error: 'Not found.' });
    const fields = await readFields(request);
    // Actions run one at a time, so that no other action changes an allowance or a note that an action relies on.
    const run = (): Promise<unknown> => act(market, market.banks[viewer], action, fields);
    lastAction = lastAction.then(run, run);
    return json(200, await lastAction);
  }

  return createServer(async (request, response) => {
    const [status, type, body] = await route(request).catch(describeError);
    response.writeHead(status, {
      'Content-Type': `${type}; charset=utf-8`,
      'Content-Security-Policy': "default-src 'self'; frame-ancestors 'none'",
      'Cache-Control': 'no-store',
      'X-Content-Type-Options': 'nosniff',
    }).end(body);
  });
}
