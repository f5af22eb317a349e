// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Transactions by the ten thousand: every signature has the same secret nonce, so that it costs two multiplications. That
// gives the key away to whoever sees two of them: never do it outside of a test.
import { ethers } from '../../../../e2e/harness/chain.mjs';

const order = 0xfffffffffffffffffffffffffffffffebaaedce6af48a03bbfd25e8cd0364141n;
const nonce = 0x48616e7365n;
function inverse(value) {
  let [a, b, x, y] = [value, order, 1n, 0n];
  while (b) [a, b, x, y] = [b, a % b, y, x - (a / b) * y];
  return ((x % order) + order) % order;
}
const point = ethers.SigningKey.computePublicKey(ethers.toBeHex(nonce, 32), false);
const r = BigInt('0x' + point.slice(4, 68)), nonceInverse = inverse(nonce), parity = Number(BigInt('0x' + point.slice(68)) & 1n);

export class Account {
  constructor(secret) {
    this.secret = BigInt(secret);
    this.address = ethers.computeAddress(ethers.toBeHex(this.secret, 32));
  }
  sign(digest) {
    const s = (nonceInverse * (BigInt(digest) + r * this.secret)) % order, isHigh = s > order / 2n;
    return ethers.Signature.from({ r: ethers.toBeHex(r, 32), s: ethers.toBeHex(isHigh ? order - s : s, 32), yParity: isHigh ? 1 - parity : parity });
  }
  transaction(fields) {
    const tx = ethers.Transaction.from({ chainId: 20200, ...(fields.type >= 2 ? { maxFeePerGas: 0, maxPriorityFeePerGas: 0 } : { gasPrice: 0 }), ...fields });
    tx.signature = this.sign(tx.unsignedHash);
    return { raw: tx.serialized, hash: tx.hash };
  }
  authorize({ address, nonce, chainId = 20200 }) {
    return { address, nonce, chainId, signature: this.sign(ethers.hashAuthorization({ address, nonce, chainId })) };
  }
}
