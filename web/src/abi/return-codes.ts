// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// FISCO BCOS's built-in contracts reject a call by returning a negative number from a successful transaction.
import { BUILT_IN_NAMES } from '../api/node';
import type { Transaction } from '../api/types';
import { t } from '../text/language';

const REFUSALS: Record<number, [string, string]> = {
  [-50000]: ['Permission denied', '权限不足'],
  [-50001]: ['Table already exists', '表已存在'],
  [-51506]: ['Key already exists', '主键已存在'],
  [-51507]: ['Key not found', '主键不存在'],
  [-51508]: ['Key not found', '主键不存在'],
  [-53002]: ['Name already in use', '名称已被占用'],
  [-53005]: ['Invalid path', '路径无效'],
};

/** Describes a negative return code, or returns an empty string for any other output. */
export function describeReturnCode(output: string): string {
  const code = output.length === 66 ? BigInt.asIntN(32, BigInt(output)) : 0n;
  return code < 0n
    ? `${t(...(REFUSALS[Number(code)] ?? ['The contract rejected the call', '合约拒绝执行']))} (${code})`
    : '';
}

/** Returns why a built-in contract rejected a successful transaction, or an empty string if none did. */
export function builtInRejection(tx: Transaction): string {
  const isRejected = tx.status === 0 && BUILT_IN_NAMES.has(tx.to ?? '') && /^0xf{56}/.test(tx.output);
  return isRejected ? describeReturnCode(tx.output) : '';
}
