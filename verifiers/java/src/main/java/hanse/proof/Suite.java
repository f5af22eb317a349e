// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
package hanse.proof;

import java.math.BigInteger;
import java.util.Arrays;
import org.bouncycastle.asn1.x9.X9ECParameters;
import org.bouncycastle.crypto.Digest;
import org.bouncycastle.crypto.digests.KeccakDigest;
import org.bouncycastle.crypto.digests.SM3Digest;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.bouncycastle.crypto.params.ECDomainParameters;
import org.bouncycastle.crypto.params.ECPublicKeyParameters;
import org.bouncycastle.crypto.signers.PlainDSAEncoding;
import org.bouncycastle.crypto.signers.SM2Signer;
import org.bouncycastle.math.ec.ECAlgorithms;
import org.bouncycastle.math.ec.ECPoint;

/** The hash and the signatures of a group. */
enum Suite {
  /** Keccak-256 and secp256k1. A signature is r ‖ s ‖ parity, with the low s (EIP-2). */
  STANDARD {
    @Override
    Digest digest() {
      return new KeccakDigest(256);
    }

    @Override
    byte[] signer(byte[] digest, byte[] signature) {
      if (signature.length != 65 || (signature[64] & 0xfe) != 0) return null;
      X9ECParameters curve = CustomNamedCurves.getByName("secp256k1");
      BigInteger n = curve.getN(), r = new BigInteger(1, signature, 0, 32), s = new BigInteger(1, signature, 32, 32);
      if (r.signum() == 0 || r.compareTo(n) >= 0 || s.signum() == 0 || s.compareTo(n.shiftRight(1)) > 0) return null;
      ECPoint point = point(curve, 2 + signature[64], Arrays.copyOf(signature, 32));
      if (point == null) return null;
      BigInteger inverse = r.modInverse(n), e = new BigInteger(1, digest); // SEC 1, 4.1.6
      ECPoint key = ECAlgorithms.sumOfTwoMultiplies(curve.getG(), e.negate().multiply(inverse).mod(n), point, s.multiply(inverse).mod(n));
      return key.isInfinity() ? null : Arrays.copyOfRange(key.getEncoded(false), 1, 65);
    }
  },

  /** SM3 and SM2 with the default user id. A signature is r ‖ s ‖ X ‖ Y, and its message is the digest. */
  SM {
    @Override
    Digest digest() {
      return new SM3Digest();
    }

    @Override
    byte[] signer(byte[] digest, byte[] signature) {
      if (signature.length != 128) return null;
      X9ECParameters curve = CustomNamedCurves.getByName("sm2p256v1");
      byte[] key = Arrays.copyOfRange(signature, 64, 128);
      ECPoint point = point(curve, 4, key);
      if (point == null) return null;
      SM2Signer verifier = new SM2Signer(PlainDSAEncoding.INSTANCE);
      verifier.init(false, new ECPublicKeyParameters(point, new ECDomainParameters(curve)));
      verifier.update(digest, 0, digest.length);
      return verifier.verifySignature(Arrays.copyOf(signature, 64)) ? key : null;
    }
  };

  abstract Digest digest();

  /** The public key X ‖ Y that signed, or null where the signature is nobody's. */
  abstract byte[] signer(byte[] digest, byte[] signature);

  byte[] hash(byte[]... parts) {
    Digest digest = digest();
    for (byte[] part : parts) digest.update(part, 0, part.length);
    byte[] hash = new byte[32];
    digest.doFinal(hash, 0);
    return hash;
  }

  private static ECPoint point(X9ECParameters curve, int form, byte[] coordinates) {
    try {
      return curve.getCurve().decodePoint(Bytes.join(new byte[] {(byte) form}, coordinates));
    } catch (IllegalArgumentException notOnTheCurve) {
      return null;
    }
  }
}
