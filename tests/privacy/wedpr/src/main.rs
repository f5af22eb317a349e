// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! WeDPR as an oracle (../README.md). `make N` prints N cases of each kind, every second one damaged, with WeDPR's answer.
//! `check` reads cases and prints WeDPR's answer to each.
use curve25519_dalek::{ristretto::RistrettoPoint, scalar::Scalar};
use rand::{Rng, random, thread_rng};
use wedpr_l_crypto_vrf_curve25519::WedprCurve25519Vrf as VrfProof;
use wedpr_l_crypto_zkp_discrete_logarithm_proof as zkp;
use wedpr_l_crypto_zkp_utils::{BASEPOINT_G1, BASEPOINT_G2, bytes_to_point, get_random_scalar, point_to_bytes};
use wedpr_l_protos::generated::zkp::{BalanceProof, EqualityProof};
use wedpr_l_utils::traits::Vrf;

type Arguments = Vec<Vec<u8>>;
const KINDS: [&str; 8] = ["either", "knowledge", "format", "sum", "product", "equality", "aggregate", "vrf"];

/// The published crate has protobuf messages. The contract takes their members side by side, in this order.
fn members<'a>(kind: &str, proof: &'a mut BalanceProof) -> Vec<&'a mut Vec<u8>> {
    let BalanceProof { t1, t2, t3, m1, m2, m3, m4, m5, m6, check1, check2, .. } = proof;
    match kind {
        "either" => vec![check1, check2, m1, m2, m3, m4, m5, m6],
        "knowledge" => vec![t1, m1, m2],
        "format" => vec![t1, t2, m1, m2],
        "equality" => vec![m1, t1, t2],
        _ => vec![t1, t2, t3, m1, m2, m3, m4, m5],
    }
}

fn random_point() -> RistrettoPoint {
    *BASEPOINT_G1 * get_random_scalar()
}

fn random_value() -> u64 {
    random::<u64>().checked_shr(thread_rng().gen_range(0, 70)).unwrap_or(0)
}

fn right_case(kind: &str) -> Arguments {
    if kind == "vrf" {
        let secret = random::<[u8; 32]>().to_vec();
        let input: Vec<u8> = (0..thread_rng().gen_range(1, 100)).map(|_| random()).collect();
        let proof = VrfProof::prove(&secret, &input).unwrap().encode_proof();
        return vec![input, VrfProof::derive_public_key(&secret), proof];
    }
    let (g, h) = if random() { (*BASEPOINT_G1, *BASEPOINT_G2) } else { (random_point(), random_point()) };
    let (a, b) = (random_value(), random_value());
    let (x, y) = (Scalar::from(a), Scalar::from(b));
    let (r, s, t) = (get_random_scalar(), get_random_scalar(), get_random_scalar());
    let (points, mut proof, bases) = match kind {
        "aggregate" => return vec![point_to_bytes(&(g * x)), point_to_bytes(&(h * r))],
        "either" => {
            let first = if random() { b } else { 0 };
            let proof = zkp::prove_either_equality_relationship_proof(first, b, &r, &s, &t, &g, &h);
            (vec![g * Scalar::from(first) + h * r, g * y + h * s, h * t], proof, vec![g, h])
        }
        "knowledge" => (vec![g * x + h * r], zkp::prove_knowledge_proof(a, &r, &g, &h), vec![g, h]),
        "format" => {
            let key = random_point();
            (vec![g * x + h * r, key * r], zkp::prove_format_proof(a, &r, &g, &key, &h), vec![g, key, h])
        }
        "sum" => {
            let proof = zkp::prove_sum_relationship(a, b, &r, &s, &t, &g, &h);
            (vec![g * x + h * r, g * y + h * s, g * (x + y) + h * t], proof, vec![g, h])
        }
        "product" => {
            let proof = zkp::prove_product_relationship(a, b, &r, &s, &t, &g, &h);
            (vec![g * x + h * r, g * y + h * s, g * (x * y) + h * t], proof, vec![g, h])
        }
        _ => {
            let EqualityProof { m1, t1, t2, .. } = zkp::prove_equality_relationship_proof(&r, &g, &h);
            (vec![g * r, h * r], BalanceProof { m1, t1, t2, ..Default::default() }, vec![g, h])
        }
    };
    let flat = members(kind, &mut proof).into_iter().flat_map(|member| member.clone()).collect();
    points.iter().map(point_to_bytes).chain([flat]).chain(bases.iter().map(point_to_bytes)).collect()
}

fn damage(arguments: &mut Arguments) {
    let mut rng = thread_rng();
    let count = arguments.len();
    let longest = (0..count).max_by_key(|&at| arguments[at].len()).unwrap();
    let at = if random() { longest } else { rng.gen_range(0, count) };
    let argument = &mut arguments[at];
    let word = rng.gen_range(0, (argument.len() / 32).max(1)) * 32;
    let end = (word + 32).min(argument.len());
    match rng.gen_range(0, 8) {
        0 => drop(argument.pop()),
        1 | 2 => drop(argument.splice(word..end, point_to_bytes(&random_point()))),
        3 => drop(argument.splice(word..end, get_random_scalar().to_bytes())),
        4 => argument[word..end].fill(0),
        _ => {
            // WeDPR ignores the top bit of a scalar, and Hanse refuses it on purpose.
            let bit = rng.gen_range(0, ((end - word) * 8).min(255));
            argument[word + bit / 8] ^= 1 << (bit % 8);
        }
    }
}

fn holds(kind: &str, arguments: &Arguments) -> Option<bool> {
    let at = arguments.len() - if kind == "format" { 4 } else { 3 };
    let others = arguments.iter().enumerate().filter(|(index, _)| *index != at);
    let p = others.map(|(_, bytes)| bytes_to_point(bytes).ok()).collect::<Option<Vec<_>>>()?;
    let mut proof = BalanceProof::default();
    for (member, bytes) in members(kind, &mut proof).into_iter().zip(arguments[at].chunks(32)) {
        *member = bytes.to_vec();
    }
    match kind {
        "either" => zkp::verify_either_equality_relationship_proof(&p[0], &p[1], &p[2], &proof, &p[3], &p[4]),
        "knowledge" => zkp::verify_knowledge_proof(&p[0], &proof, &p[1], &p[2]),
        "format" => zkp::verify_format_proof(&p[0], &p[1], &proof, &p[2], &p[3], &p[4]),
        "sum" => zkp::verify_sum_relationship(&p[0], &p[1], &p[2], &proof, &p[3], &p[4]),
        "product" => zkp::verify_product_relationship(&p[0], &p[1], &p[2], &proof, &p[3], &p[4]),
        _ => {
            let proof = EqualityProof { m1: proof.m1, t1: proof.t1, t2: proof.t2, ..Default::default() };
            zkp::verify_equality_relationship_proof(&p[0], &p[1], &proof, &p[2], &p[3])
        }
    }
    .ok()
}

fn text(bytes: &[u8]) -> String {
    format!("0x{}", hex::encode(bytes))
}

fn answer(kind: &str, arguments: &Arguments) -> Option<String> {
    match kind {
        "aggregate" => {
            let sum = bytes_to_point(&arguments[0]).ok()? + bytes_to_point(&arguments[1]).ok()?;
            Some(text(&point_to_bytes(&sum)))
        }
        "vrf" => {
            let proof = VrfProof::decode_proof(&arguments[2]).ok()?;
            proof.verify(&arguments[1], &arguments[0]).then(|| text(&proof.proof_to_hash().unwrap()))
        }
        _ => holds(kind, arguments)?.then(|| "yes".into()),
    }
}

fn print_case(kind: &str, arguments: &Arguments) {
    let words: Vec<_> = arguments.iter().map(|bytes| text(bytes)).collect();
    println!("{kind} {} {}", answer(kind, arguments).unwrap_or("no".into()), words.join(" "));
}

fn main() {
    let Some(count) = std::env::args().nth(2) else {
        for line in std::io::stdin().lines().map(Result::unwrap) {
            let words: Vec<_> = line.split(' ').collect();
            print_case(words[0], &words[2..].iter().map(|word| hex::decode(&word[2..]).unwrap()).collect());
        }
        return;
    };
    for kind in KINDS {
        for index in 0..count.parse::<usize>().unwrap() {
            let mut arguments = right_case(kind);
            if index % 2 == 1 {
                damage(&mut arguments);
            }
            print_case(kind, &arguments);
        }
    }
}
