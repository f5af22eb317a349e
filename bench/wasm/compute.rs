// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! The algorithms of Compute.sol, with the same results. They use no host function, and so need no SDK.

#[link(wasm_import_module = "vm_hooks")]
unsafe extern "C" {
    fn read_args(destination: *mut u8);
    fn write_result(data: *const u8, size: usize);
}

fn next_random(state: u32) -> u32 {
    state.wrapping_mul(1_664_525).wrapping_add(1_013_904_223)
}

/// MurmurHash3 (32 bits) of `count` pseudorandom words.
fn hash(count: u32) -> u32 {
    let (mut hash, mut word) = (0u32, 1);
    for _ in 0..count {
        word = next_random(word);
        hash ^= word.wrapping_mul(0xcc9e2d51).rotate_left(15).wrapping_mul(0x1b873593);
        hash = hash.rotate_left(13).wrapping_mul(5).wrapping_add(0xe6546b64);
    }
    hash ^= count * 4;
    hash = (hash ^ (hash >> 16)).wrapping_mul(0x85ebca6b);
    hash = (hash ^ (hash >> 13)).wrapping_mul(0xc2b2ae35);
    hash ^ (hash >> 16)
}

/// Computes `count`! in limbs of half a machine word, and returns it modulo a prime.
fn factorial(count: u32) -> u32 {
    let mut limbs = vec![1u32];
    for factor in 2..=u64::from(count) {
        let mut carry = 0;
        for limb in &mut limbs {
            carry += u64::from(*limb) * factor;
            *limb = carry as u32;
            carry >>= 32;
        }
        if carry != 0 {
            limbs.push(carry as u32);
        }
    }
    limbs.iter().rev().fold(0, |rest, &limb| ((rest << 32) | u64::from(limb)) % 1_000_000_007) as u32
}

fn multiply_256(a: &[u32; 8], b: &[u32; 8]) -> [u32; 8] {
    let mut product = [0; 8];
    for i in 0..8 {
        let mut carry = 0;
        for j in 0..8 - i {
            carry += u64::from(a[i]) * u64::from(b[j]) + u64::from(product[i + j]);
            product[i + j] = carry as u32;
            carry >>= 32;
        }
    }
    product
}

/// Multiplies the last two numbers of a sequence `count` times, modulo 2^256. Returns the top 32 bits.
fn multiply(count: u32) -> u32 {
    let (mut a, mut b) = ([3, 0, 0, 0, 0, 0, 0, 0], [5, 0, 0, 0, 0, 0, 0, 0]);
    for _ in 0..count {
        (a, b) = (b, multiply_256(&a, &b));
    }
    b[7]
}

fn quicksort(values: &mut [u32]) {
    let Some(&pivot) = values.last().filter(|_| values.len() > 1) else { return };
    let mut split = 0;
    for i in 0..values.len() {
        if values[i] <= pivot {
            values.swap(i, split);
            split += 1;
        }
    }
    quicksort(&mut values[..split - 1]);
    quicksort(&mut values[split..]);
}

/// Sorts `count` pseudorandom numbers and returns a checksum of their order.
fn sort(count: u32) -> u32 {
    let mut values = vec![0; count as usize];
    let mut state = 1;
    for value in &mut values {
        state = next_random(state);
        *value = state;
    }
    quicksort(&mut values);
    values.iter().fold(0, |sum, value| next_random(sum) ^ value)
}

/// Implements `run(uint8 algorithm, uint32 count) returns (uint32)`.
#[unsafe(no_mangle)]
extern "C" fn user_entrypoint(size: usize) -> u32 {
    let mut input = vec![0; size];
    // SAFETY: the host writes exactly `size` bytes.
    unsafe { read_args(input.as_mut_ptr()) };
    let algorithm = [hash, factorial, multiply, sort][usize::from(input[35])];
    let count = u32::from_be_bytes(input[64..68].try_into().unwrap());
    let mut output = [0; 32];
    output[28..].copy_from_slice(&algorithm(count).to_be_bytes());
    // SAFETY: the pointer and the size describe `output`.
    unsafe { write_result(output.as_ptr(), output.len()) };
    0
}
