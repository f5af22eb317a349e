// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! Runs the token natively, on the SDK's mock host: `cargo test`.
use alloy_sol_types::SolEvent;
use stylus_sdk::testing::TestVM;

use super::*;

const ALICE: Address = Address::repeat_byte(0xa);
const BOB: Address = Address::repeat_byte(0xb);

fn deploy() -> (TestVM, Token) {
    let vm = TestVM::new();
    vm.set_sender(ALICE);
    let mut token = Token::from(&vm);
    token.constructor("Coin".into(), "COIN".into(), U256::from(100));
    (vm, token)
}

#[test]
fn transfer_moves_tokens_and_emits_an_event() {
    let (vm, mut token) = deploy();
    assert!(token.transfer(BOB, U256::from(30)).is_ok());
    assert_eq!(token.balance_of(ALICE), U256::from(70));
    assert_eq!(token.balance_of(BOB), U256::from(30));
    let (topics, _) = vm.get_emitted_logs().pop().unwrap();
    assert_eq!(topics, [Transfer::SIGNATURE_HASH, ALICE.into_word(), BOB.into_word()]);
}

#[test]
fn transfer_to_self_keeps_the_balance() {
    let (_, mut token) = deploy();
    assert!(token.transfer(ALICE, U256::from(100)).is_ok());
    assert_eq!(token.balance_of(ALICE), token.total_supply());
}

#[test]
fn invalid_transfers_fail() {
    let (_, mut token) = deploy();
    assert!(matches!(token.transfer(BOB, U256::from(101)), Err(TokenError::InsufficientBalance(_))));
    assert!(matches!(token.transfer(Address::ZERO, U256::ONE), Err(TokenError::InvalidReceiver(_))));
}

#[test]
fn spender_cannot_exceed_the_allowance() {
    let (vm, mut token) = deploy();
    token.approve(BOB, U256::from(10));
    vm.set_sender(BOB);
    assert!(token.transfer_from(ALICE, BOB, U256::from(7)).is_ok());
    assert_eq!(token.allowance(ALICE, BOB), U256::from(3));
    assert!(matches!(token.transfer_from(ALICE, BOB, U256::from(4)), Err(TokenError::InsufficientAllowance(_))));
}
