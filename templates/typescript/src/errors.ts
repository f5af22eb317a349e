// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Turns errors into HTTP responses.
import type { FastifyError } from 'fastify';
import { BaseError, ContractFunctionRevertedError, ExecutionRevertedError, IntegerOutOfRangeError } from 'viem';
import { describeRevert, MissingLibrary } from './chain.ts';

const TEXT = { type: 'string' };
const BODY = { type: 'object', properties: { error: TEXT, idempotencyKey: TEXT, transactionHash: TEXT } };

export const ERROR_RESPONSES = {
  400: { description: 'An argument is invalid.', ...BODY },
  404: { description: 'There is no contract at this address.', ...BODY },
  409: { description: 'The Idempotency-Key was used for a different transaction.', ...BODY },
  422: { description: 'The contract reverted, or the transaction was rejected or cancelled.', ...BODY },
  502: { description: 'Reading from the node failed.', ...BODY },
  503: { description: 'The signer is busy, or does not permit the transaction.', ...BODY },
  504: { description: 'The outcome is unknown. Repeat the request with the same Idempotency-Key.', ...BODY },
};

export function describeError(error: FastifyError | Error): [status: number, message: string] {
  if (error instanceof MissingLibrary) return [500, error.message];
  for (let cause: unknown = error; cause instanceof BaseError; cause = cause.cause) {
    if (cause instanceof IntegerOutOfRangeError) return [400, cause.shortMessage];
    if (cause instanceof ExecutionRevertedError) return [422, cause.shortMessage];
    if (cause instanceof ContractFunctionRevertedError) return [422, describeRevert(cause)];
  }
  // viem's full message contains the signer's URL, which is a secret.
  if (error instanceof BaseError) return [502, `${error.shortMessage} ${error.details ?? ''}`.trim()];
  return 'statusCode' in error && error.statusCode ? [error.statusCode, error.message] : [500, 'internal error'];
}
