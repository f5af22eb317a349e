// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Signs FISCO BCOS transactions of version 2 (docs/internals/wire/transactions.md). Only native transactions can name a
// path.
import { keccak256, SigningKey } from 'ethers/crypto';
import { concat, dataLength, toBeHex, toUtf8Bytes, type BytesLike } from 'ethers/utils';

export interface NativeCall {
  to: string;
  input: string;
  abi: string;
}
export interface NativeTransaction extends NativeCall {
  chain: string;
  group: string;
  blockLimit: number;
  nonce: string;
  gas: bigint;
}

// The types of Tars fields.
const INT8 = 0,
  INT32 = 2,
  INT64 = 3,
  LONG_STRING = 7,
  STRUCT = 10,
  STRUCT_END = 11,
  BYTES = 13;

const field = (tag: number, type: number, ...parts: BytesLike[]): string =>
  concat([toBeHex(16 * tag + type, 1), ...parts]);
const sized = (bytes: BytesLike): string => concat([toBeHex(dataLength(bytes), 4), bytes]);
const textField = (tag: number, text: BytesLike): string => field(tag, LONG_STRING, sized(text));
const bytesField = (tag: number, bytes: BytesLike): string =>
  field(tag, BYTES, field(0, INT8), field(0, INT32, sized(bytes)));

/** Returns the encoded transaction, signed with a secp256k1 key. */
export function signNative(secret: string, tx: NativeTransaction): string {
  const [chain, group, nonce, to, abi] = [tx.chain, tx.group, tx.nonce, tx.to, tx.abi].map(text => toUtf8Bytes(text));
  const version = toBeHex(2, 4),
    blockLimit = toBeHex(tx.blockLimit, 8),
    gas = toBeHex(tx.gas, 8);
  // The extension fixes where each field ends. The last four fields are amounts, which are empty here.
  const lengths = toUtf8Bytes(`${[nonce, to, tx.input, abi].map(dataLength).join()},0,0,0,0:lengths`);
  const hash = keccak256(concat([version, chain, group, blockLimit, nonce, to, tx.input, abi, gas, lengths]));
  const { r, s, yParity } = new SigningKey(secret).sign(hash);
  const data = [
    field(1, INT32, version),
    textField(2, chain),
    textField(3, group),
    field(4, INT64, blockLimit),
    textField(5, nonce),
    textField(6, to),
    bytesField(7, tx.input),
    textField(8, abi),
    field(11, INT64, gas),
    bytesField(14, lengths),
  ];
  return concat([
    field(1, STRUCT, ...data, field(0, STRUCT_END)),
    bytesField(2, hash),
    bytesField(3, concat([r, s, toBeHex(yParity, 1)])),
  ]);
}
