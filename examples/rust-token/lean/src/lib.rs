// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! The token of ../src/lib.rs without stylus-sdk and the standard library. It has the same ABI, and a call costs much
//! less gas and CPU time. In return, it must decode and check its own input.
#![no_std]

mod host;

use host::{Word, keccak, load, revert, store};

const ZERO: Word = [0; 32];
const TRUE: Word = number(1);
const UNLIMITED: Word = [0xff; 32];
/// Longer input is rejected. The longest call has 100 bytes, but some clients append data.
const INPUT_SIZE_MAX: usize = 256;

// Storage slots.
const TOTAL_SUPPLY: Word = number(0);
const BALANCES: Word = number(1);
const ALLOWANCES: Word = number(2);

#[unsafe(no_mangle)]
extern "C" fn user_entrypoint(size: usize) -> u32 {
    let mut buffer = [0; INPUT_SIZE_MAX];
    // SAFETY: `size` is this function's argument.
    let input = unsafe { host::read_input(&mut buffer, size) };
    let Some((selector, arguments)) = input.split_first_chunk() else { revert(&[]) };
    if !equal(&host::call_value(), &ZERO) {
        revert(&[]);
    }
    match (u32::from_be_bytes(*selector), arguments.as_chunks().0) {
        // stylus_constructor(), with the supply as its argument
        (0x5585258d, [supply, ..]) => construct(supply),
        // name(), symbol(), decimals() and totalSupply()
        (0x06fdde03, _) => host::set_output(&const { short_string(b"Coin") }),
        (0x95d89b41, _) => host::set_output(&const { short_string(b"COIN") }),
        (0x313ce567, _) => host::set_output(&[const { number(18) }]),
        (0x18160ddd, _) => host::set_output(&[load(&TOTAL_SUPPLY)]),
        // balanceOf(address) and allowance(address,address)
        (0x70a08231, [owner, ..]) => host::set_output(&[load(&entry_slot(&BALANCES, address(owner)))]),
        (0xdd62ed3e, [owner, spender, ..]) => {
            host::set_output(&[load(&allowance_slot(address(owner), address(spender)))]);
        }
        // transfer(address,uint256), approve(address,uint256) and transferFrom(address,address,uint256)
        (0xa9059cbb, [to, value, ..]) => transfer(&host::sender(), address(to), value),
        (0x095ea7b3, [spender, value, ..]) => approve(address(spender), value),
        (0x23b872dd, [from, to, value, ..]) => transfer_from(address(from), address(to), value),
        _ => revert(&[]),
    }
    0
}

fn construct(supply: &Word) {
    let has_run = keccak(b"stylus_constructor");
    if !equal(&load(&has_run), &ZERO) {
        revert(&[]);
    }
    store(&has_run, &TRUE);
    let owner = host::sender();
    store(&TOTAL_SUPPLY, supply);
    store(&entry_slot(&BALANCES, &owner), supply);
    emit(b"Transfer(address,address,uint256)", &ZERO, &owner, supply);
}

fn transfer(from: &Word, to: &Word, value: &Word) {
    if equal(to, &ZERO) {
        fail(b"InvalidReceiver(address)", &[*to]);
    }
    let source = entry_slot(&BALANCES, from);
    let balance = load(&source);
    let Some(rest) = checked_sub(&balance, value) else {
        fail(b"InsufficientBalance(address,uint256,uint256)", &[*from, balance, *value])
    };
    store(&source, &rest);
    // This sum cannot wrap around, because all balances add up to the supply.
    let target = entry_slot(&BALANCES, to);
    store(&target, &wrapping_add(&load(&target), value));
    emit(b"Transfer(address,address,uint256)", from, to, value);
    host::set_output(&[TRUE]);
}

fn approve(spender: &Word, value: &Word) {
    let owner = host::sender();
    store(&allowance_slot(&owner, spender), value);
    emit(b"Approval(address,address,uint256)", &owner, spender, value);
    host::set_output(&[TRUE]);
}

fn transfer_from(from: &Word, to: &Word, value: &Word) {
    let spender = host::sender();
    let slot = allowance_slot(from, &spender);
    let allowance = load(&slot);
    let Some(rest) = checked_sub(&allowance, value) else {
        fail(b"InsufficientAllowance(address,uint256,uint256)", &[spender, allowance, *value])
    };
    if !equal(&allowance, &UNLIMITED) {
        store(&slot, &rest);
    }
    transfer(from, to, value);
}

fn allowance_slot(owner: &Word, spender: &Word) -> Word {
    entry_slot(&entry_slot(&ALLOWANCES, owner), spender)
}

/// Returns the slot of a mapping's entry, as in Solidity.
fn entry_slot(mapping: &Word, key: &Word) -> Word {
    keccak([*key, *mapping].as_flattened())
}

fn emit(signature: &[u8], first: &Word, second: &Word, value: &Word) {
    host::log(&[keccak(signature), *first, *second, *value], 3);
}

/// Reverts with a custom error of up to three fields.
fn fail(signature: &[u8], fields: &[Word]) -> ! {
    let mut buffer = [0; 100];
    let data = &mut buffer[..4 + size_of_val(fields)];
    data[..4].copy_from_slice(&keccak(signature)[..4]);
    data[4..].copy_from_slice(fields.as_flattened());
    revert(data)
}

/// Reverts unless the argument is a valid address.
fn address(argument: &Word) -> &Word {
    if argument[..12] != [0; 12] {
        revert(&[]);
    }
    argument
}

const fn number(value: u8) -> Word {
    let mut word = ZERO;
    word[31] = value;
    word
}

/// Returns the ABI encoding of a string of up to 32 bytes.
const fn short_string(text: &[u8]) -> [Word; 3] {
    let mut word = ZERO;
    word.split_at_mut(text.len()).0.copy_from_slice(text);
    [number(32), number(text.len() as u8), word]
}

/// Returns the high and the low half. WebAssembly has no instruction that swaps bytes, so inlining this is costly.
#[inline(never)]
fn split(word: &Word) -> [u128; 2] {
    let (halves, _) = word.as_chunks();
    [u128::from_be_bytes(halves[0]), u128::from_be_bytes(halves[1])]
}

#[inline(never)]
fn join(high: u128, low: u128) -> Word {
    let mut word = ZERO;
    word[..16].copy_from_slice(&high.to_be_bytes());
    word[16..].copy_from_slice(&low.to_be_bytes());
    word
}

/// `==` would compare one byte at a time.
fn equal(a: &Word, b: &Word) -> bool {
    let halves = |word: &Word| [0, 1].map(|index| u128::from_ne_bytes(word.as_chunks().0[index]));
    halves(a) == halves(b)
}

fn checked_sub(a: &Word, b: &Word) -> Option<Word> {
    let ([a_high, a_low], [b_high, b_low]) = (split(a), split(b));
    let (low, borrow) = a_low.overflowing_sub(b_low);
    Some(join(a_high.checked_sub(b_high)?.checked_sub(borrow.into())?, low))
}

fn wrapping_add(a: &Word, b: &Word) -> Word {
    let ([a_high, a_low], [b_high, b_low]) = (split(a), split(b));
    let (low, carry) = a_low.overflowing_add(b_low);
    join(a_high.wrapping_add(b_high).wrapping_add(carry.into()), low)
}
