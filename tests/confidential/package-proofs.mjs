// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The functions of proofs.mjs, implemented with @solana/zk-sdk.
import * as zk from '@solana/zk-sdk/web';
import './client.mjs';
import { Rejection } from './proofs.mjs';

function verify(reason, ProofData, ...parts) {
  try {
    ProofData.fromBytes(Buffer.concat(parts)).verify();
  } catch {
    throw new Rejection(reason);
  }
}

export function verifyZero(key, commitment, handle, proof) {
  verify('zero proof', zk.ZeroCiphertextProofData, key, commitment.toBytes(), handle.toBytes(), proof);
}

export function verifyValidity(keys, low, high, proof) {
  verify('validity proof', zk[`BatchedGroupedCiphertext${keys.length}HandlesValidityProofData`], ...keys, low, high, proof);
}

export function verifyRange(commitments, proof) {
  const bitLengths = Buffer.alloc(8).fill(16, 0, commitments.length);
  verify('range proof', zk[`BatchedRangeProofU${16 * commitments.length}Data`], Buffer.concat(commitments, 8 * 32), bitLengths, proof);
}
