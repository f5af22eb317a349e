// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The HTTP server: the page, error responses, and the checks that keep other web sites from using the service's keys.
import { readFile } from 'node:fs/promises';
import Fastify, { type FastifyError, type FastifyInstance, type FastifyRequest } from 'fastify';
import { BaseError } from 'viem';
import { revertNameOf } from './chain.ts';
import { Rejection } from './finance.ts';
import { TransactionError } from './signer.ts';

const files = [
  ['/', 'public/index.html', 'text/html'],
  ['/page.js', 'public/page.js', 'text/javascript'],
  ['/page.css', 'public/page.css', 'text/css'],
];

const contractErrors: Record<string, string> = {
  CreditLimitExceeded: "The invoice would exceed the buyer's credit limit.",
  DuplicateInvoice: 'The supplier has already used this invoice number.',
  ERC1155InsufficientBalance: 'The supplier does not hold that much of the invoice.',
  ERC20InsufficientBalance: "The payer's deposit is too small.",
  Expired: 'The offer has expired.',
  NothingToRedeem: 'This party holds no part of the invoice.',
  NotOpen: 'The offer is not open.',
  PastDue: 'The invoice is past its due date.',
  WrongStatus: "The invoice's status does not allow this step.",
};

// The Host check stops DNS rebinding, and the Origin check stops requests from other pages.
function isLocal({ headers: { host, origin }, socket: { localPort } }: FastifyRequest): boolean {
  const isOwnHost = host === `127.0.0.1:${localPort}` || host === `localhost:${localPort}`;
  return isOwnHost && (origin === undefined || origin === `http://${host}`);
}

function describeError(error: FastifyError | BaseError): [status: number, message: string] {
  const name = revertNameOf(error);
  if (name) return [409, contractErrors[name] ?? `The contract rejected the request: ${name}.`];
  if (error instanceof BaseError) return [502, error.shortMessage];
  const isRejected = error instanceof Rejection || error.statusCode === 422;
  return [isRejected ? 409 : error.statusCode ?? 500, error.message];
}

export function createServer(): FastifyInstance {
  const server = Fastify({ bodyLimit: 4096, forceCloseConnections: true });
  server.addHook('onRequest', async (request, reply) => {
    reply.header('content-security-policy', "default-src 'self'; frame-ancestors 'none'");
    reply.header('x-content-type-options', 'nosniff');
    if (!isLocal(request)) return reply.code(403).send({ error: 'This service accepts requests only from its own page on this machine.' });
  });
  server.setErrorHandler<FastifyError>((error, _request, reply) => {
    const [status, message] = describeError(error);
    const { idempotencyKey, transactionHash }: Partial<TransactionError> = error instanceof TransactionError ? error : {};
    return reply.code(status).send({ error: message, idempotencyKey, transactionHash });
  });
  for (const [url, path, type] of files) {
    server.get(url, async (_request, reply) => reply.type(`${type}; charset=utf-8`).send(await readFile(path)));
  }
  return server;
}
