// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! The functions of `hanse_confidential.h`.
use bytemuck::{Pod, bytes_of};
use curve25519_dalek::traits::{MultiscalarMul, VartimeMultiscalarMul};
use curve25519_dalek::{RistrettoPoint, Scalar, ristretto::CompressedRistretto};
use solana_zk_elgamal_proof_interface::proof_data::{
    BatchedGroupedCiphertext2HandlesValidityProofData, BatchedGroupedCiphertext3HandlesValidityProofData,
    BatchedRangeProofU64Data, BatchedRangeProofU128Data, ZeroCiphertextProofData,
};
use solana_zk_sdk::encryption::elgamal::{ElGamalCiphertext, ElGamalKeypair, ElGamalPubkey, ElGamalSecretKey};
use solana_zk_sdk::encryption::grouped_elgamal::GroupedElGamal;
use solana_zk_sdk::encryption::pedersen::{Pedersen, PedersenOpening};
use solana_zk_sdk::zk_elgamal_proof_program::{self as program, VerifyZkProof};
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::slice::{from_raw_parts, from_raw_parts_mut};
use zeroize::Zeroizing;

type Word = [u8; 32];

const CHUNK_BITS: usize = 16;

fn guarded(work: impl FnOnce() -> Option<()>) -> i32 {
    matches!(catch_unwind(AssertUnwindSafe(work)), Ok(Some(()))).into()
}

unsafe fn list<'a, T>(first: *const T, count: usize) -> &'a [T] {
    if count == 0 { &[] } else { from_raw_parts(first, count) }
}

fn copy_exactly(from: &[u8], to: &mut [u8]) -> Option<()> {
    (from.len() == to.len()).then(|| to.copy_from_slice(from))
}

fn point(bytes: &Word) -> Option<RistrettoPoint> {
    CompressedRistretto(*bytes).decompress()
}

fn keypair(secret: &Word) -> Option<ElGamalKeypair> {
    ElGamalSecretKey::try_from(&secret[..]).ok().map(ElGamalKeypair::new)
}

fn verify<T: Pod + VerifyZkProof>(data: &[u8]) -> Option<()> {
    bytemuck::try_from_bytes::<T>(data).ok()?.verify_proof().ok()
}

/// # Safety
/// `data` points to `size` bytes.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn bridge_zk_verify(kind: i32, data: *const u8, size: usize) -> i32 {
    let data = list(data, size);
    guarded(|| match kind {
        0 => verify::<ZeroCiphertextProofData>(data),
        1 => verify::<BatchedGroupedCiphertext2HandlesValidityProofData>(data),
        2 => verify::<BatchedGroupedCiphertext3HandlesValidityProofData>(data),
        3 => verify::<BatchedRangeProofU64Data>(data),
        4 => verify::<BatchedRangeProofU128Data>(data),
        _ => None,
    })
}

#[unsafe(no_mangle)]
pub extern "C" fn bridge_zk_public_key(secret: &Word, key: &mut Word) -> i32 {
    guarded(|| copy_exactly(&keypair(secret)?.pubkey().to_bytes(), key))
}

#[unsafe(no_mangle)]
pub extern "C" fn bridge_zk_prove_zero(secret: &Word, ciphertext: &[u8; 64], proof: &mut [u8; 96]) -> i32 {
    guarded(|| {
        let ciphertext = ElGamalCiphertext::from_bytes(ciphertext)?;
        let data = program::build_zero_ciphertext_proof_data(&keypair(secret)?, &ciphertext).ok()?;
        copy_exactly(bytes_of(&data.proof), proof)
    })
}

/// # Safety
/// `keys` points to `key_count` points, and `data` to `size` bytes.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn bridge_zk_prove_validity(
    keys: *const Word,
    key_count: usize,
    values: &[u64; 2],
    blindings: &[Word; 2],
    data: *mut u8,
    size: usize,
) -> i32 {
    let (keys, data) = (list(keys, key_count), from_raw_parts_mut(data, size));
    guarded(|| {
        let keys = keys.iter().map(|key| ElGamalPubkey::try_from(&key[..]).ok()).collect::<Option<Vec<_>>>()?;
        let openings = [PedersenOpening::from_bytes(&blindings[0])?, PedersenOpening::from_bytes(&blindings[1])?];
        let ([x, y], [r, s]) = (*values, &openings);
        match &keys[..] {
            [a, b] => {
                let [low, high] = [0, 1].map(|i| GroupedElGamal::encrypt_with([a, b], values[i], &openings[i]));
                let build = program::build_batched_grouped_ciphertext_2_handles_validity_proof_data;
                copy_exactly(bytes_of(&build(a, b, &low, &high, x, y, r, s).ok()?), data)
            }
            [a, b, c] => {
                let [low, high] = [0, 1].map(|i| GroupedElGamal::encrypt_with([a, b, c], values[i], &openings[i]));
                let build = program::build_batched_grouped_ciphertext_3_handles_validity_proof_data;
                copy_exactly(bytes_of(&build(a, b, c, &low, &high, x, y, r, s).ok()?), data)
            }
            _ => None,
        }
    })
}

/// # Safety
/// `values` and `blindings` point to `count` elements each, and `proof` to `size` bytes.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn bridge_zk_prove_range(
    values: *const u64,
    blindings: *const Word,
    count: usize,
    proof: *mut u8,
    size: usize,
) -> i32 {
    let (values, blindings, proof) = (list(values, count), list(blindings, count), from_raw_parts_mut(proof, size));
    guarded(|| {
        let mut openings = Vec::with_capacity(count); // Growing would leave copies that are not wiped.
        for blinding in blindings {
            openings.push(PedersenOpening::from_bytes(blinding)?);
        }
        let commitments: Vec<_> = values.iter().zip(&openings).map(|(&x, r)| Pedersen::with(x, r)).collect();
        let (commitments, openings) = (commitments.iter().collect(), openings.iter().collect());
        let (values, bits) = (values.to_vec(), vec![CHUNK_BITS; count]);
        if count * CHUNK_BITS == 64 {
            let data = program::build_batched_range_proof_u64_data(commitments, values, bits, openings).ok()?;
            copy_exactly(bytes_of(&data.proof), proof)
        } else {
            let data = program::build_batched_range_proof_u128_data(commitments, values, bits, openings).ok()?;
            copy_exactly(bytes_of(&data.proof), proof)
        }
    })
}

/// # Safety
/// `points` points to `count` points.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn bridge_ristretto_sum(points: *const Word, count: usize, sum: &mut Word) -> i32 {
    let points = list(points, count);
    guarded(|| copy_exactly(points.iter().map(point).sum::<Option<RistrettoPoint>>()?.compress().as_bytes(), sum))
}

/// # Safety
/// `terms` points to `count` terms.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn bridge_ristretto_combine(
    terms: *const [Word; 2],
    count: usize,
    is_secret: i32,
    sum: &mut Word,
) -> i32 {
    let terms = list(terms, count);
    guarded(|| {
        let mut scalars = Zeroizing::new(Vec::<Scalar>::with_capacity(count));
        let mut points = Vec::with_capacity(count);
        for [scalar, encoded] in terms {
            scalars.push(Scalar::from_canonical_bytes(*scalar).into_option()?);
            points.push(point(encoded)?);
        }
        let total = match is_secret {
            0 => RistrettoPoint::vartime_multiscalar_mul(scalars.iter(), &points),
            _ => RistrettoPoint::multiscalar_mul(scalars.iter(), &points),
        };
        copy_exactly(total.compress().as_bytes(), sum)
    })
}

/// # Safety
/// `doubles` points to `count` writable points.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn bridge_ristretto_walk(start: &mut Word, step: &Word, count: usize, doubles: *mut Word) -> i32 {
    let doubles = from_raw_parts_mut(doubles, count);
    guarded(|| {
        let (mut next, step) = (point(start)?, point(step)?);
        let mut points = Vec::with_capacity(count);
        for _ in 0..count {
            points.push(next);
            next += step;
        }
        for (double, encoded) in doubles.iter_mut().zip(RistrettoPoint::double_and_compress_batch(&points)) {
            *double = encoded.to_bytes();
        }
        copy_exactly(next.compress().as_bytes(), start)
    })
}
