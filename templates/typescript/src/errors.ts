// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Turns errors into HTTP responses.
import type { FastifyError } from 'fastify';
import { BaseError, ContractFunctionRevertedError, ExecutionRevertedError, IntegerOutOfRangeError, InvalidAddressError } from 'viem';
import { MissingLibrary, RevertedInBlock } from './chain.ts';

const BODY = { type: 'object', properties: { error: { type: 'string' } } };

export const ERROR_RESPONSES = {
  400: { description: 'An argument is invalid.', ...BODY },
  404: { description: 'There is no contract at this address.', ...BODY },
  422: { description: 'The contract reverted.', ...BODY },
  502: { description: 'The node failed or rejected the request. A submitted transaction may still be committed.', ...BODY },
};

export function describeError(error: FastifyError | Error): [status: number, message: string] {
  if (error instanceof RevertedInBlock) return [422, error.message];
  if (error instanceof MissingLibrary) return [500, error.message];
  for (let cause: unknown = error; cause instanceof BaseError; cause = cause.cause) {
    if (cause instanceof IntegerOutOfRangeError || cause instanceof InvalidAddressError) return [400, cause.shortMessage];
    if (cause instanceof ExecutionRevertedError) return [422, cause.shortMessage];
    if (cause instanceof ContractFunctionRevertedError) {
      const custom = cause.data && `${cause.data.errorName}(${cause.data.args?.join(', ') ?? ''})`;
      return [422, cause.reason ?? custom ?? cause.shortMessage];
    }
  }
  // viem's full message contains the node's URL, which may include an API key.
  if (error instanceof BaseError) return [502, `${error.shortMessage} ${error.details ?? ''}`.trim()];
  return 'statusCode' in error && error.statusCode ? [error.statusCode, error.message] : [500, 'internal error'];
}
