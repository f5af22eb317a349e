// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! Tests the compiled module through IWarehouse.sol. Each test deploys its own contract.
mod client;

use IWarehouse::*;
use client::{Contract, Receipt, address_of};

alloy_sol_types::sol!("IWarehouse.sol");

const OPERATOR: usize = 0;
const FARMER: usize = 1;
const MILLER: usize = 2;

fn issue(warehouse: &Contract, quantity: u64) -> u64 {
    let receipt = warehouse.send(OPERATOR, issueCall { holder: address_of(FARMER), quantity }).unwrap();
    receipt.first_event::<Issued>().id
}

fn assert_reverts(result: Result<Receipt, String>) {
    let message = result.unwrap_err();
    assert!(message.contains("reverted"), "{message}");
}

#[test]
fn a_transfer_moves_the_right_to_withdraw() {
    let warehouse = Contract::deploy(OPERATOR);
    let id = issue(&warehouse, 100);
    warehouse.send(FARMER, transferCall { id, holder: address_of(MILLER) }).unwrap();
    assert_reverts(warehouse.send(FARMER, withdrawCall { id, quantity: 1 }));
    warehouse.send(MILLER, withdrawCall { id, quantity: 30 }).unwrap();
    let receipt = warehouse.call(receiptCall { id });
    assert_eq!((receipt.holder, receipt.quantity), (address_of(MILLER), 70));
}

#[test]
fn receipts_are_independent() {
    let warehouse = Contract::deploy(OPERATOR);
    let ids = [issue(&warehouse, 5), issue(&warehouse, 8)];
    assert_eq!(ids.map(|id| warehouse.call(receiptCall { id }).quantity), [5, 8]);
}

#[test]
fn only_the_operator_issues_receipts() {
    let warehouse = Contract::deploy(OPERATOR);
    let holder = address_of(FARMER);
    assert_reverts(warehouse.send(FARMER, issueCall { holder, quantity: 1 }));
}
