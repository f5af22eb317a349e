// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! The verifiable random function of FISCO BCOS's clients (WeDPR): on Ristretto, a Chaum-Pedersen proof that one secret made the
//! public key and `gamma`, with SHA3-512 for what is hashed to points and scalars. A proof is gamma, c, s.
use curve25519_dalek::constants::RISTRETTO_BASEPOINT_TABLE as BASE;
use curve25519_dalek::{RistrettoPoint, Scalar, ristretto::CompressedRistretto};
use sha3::{Digest, Keccak256, Sha3_512};

fn wide_hash(parts: &[&[u8]]) -> [u8; 64] {
    let mut hash = Sha3_512::new();
    parts.iter().for_each(|part| hash.update(part));
    hash.finalize().into()
}

fn point(bytes: &[u8]) -> Option<RistrettoPoint> {
    CompressedRistretto::from_slice(bytes).ok()?.decompress()
}

fn scalar(bytes: &[u8]) -> Option<Scalar> {
    Scalar::from_canonical_bytes(bytes.try_into().ok()?).into()
}

/// The random value; None: it is not the key's proof for this input.
fn random_value(key: &[u8; 32], input: &[u8], proof: &[u8; 96]) -> Option<[u8; 32]> {
    let (gamma_bytes, rest) = proof.split_at(32);
    let (gamma, c, s) = (point(gamma_bytes)?, scalar(&rest[..32])?, scalar(&rest[32..])?);
    let hashed = RistrettoPoint::from_uniform_bytes(&wide_hash(&[key, input]));
    let u = (point(key)? * c + BASE * &s).compress();
    let v = (gamma * c + hashed * s).compress();
    let expected = wide_hash(&[key, input, key, gamma_bytes, u.as_bytes(), v.as_bytes()]);
    let cleared = (gamma * Scalar::from(8u8)).compress();
    (Scalar::from_bytes_mod_order_wide(&expected) == c).then(|| Keccak256::digest(cleared.as_bytes()).into())
}

/// # Safety
/// Each pointer names as many bytes as `hanse_bridge.h` says.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn bridge_vrf_verify(
    key: *const u8,
    input: *const u8,
    size: usize,
    proof: *const u8,
    value: *mut u8,
) -> i32 {
    let input = if size == 0 { &[][..] } else { std::slice::from_raw_parts(input, size) };
    match random_value(&*key.cast(), input, &*proof.cast()) {
        Some(random) => value.copy_from_nonoverlapping(random.as_ptr(), 32),
        None => return 0,
    }
    1
}
