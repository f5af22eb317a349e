// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! Warehouse receipts: transferable claims on stored goods. This file has the storage and the entry points.
extern crate alloc;

mod receipt;

use IWarehouse::*;
use alloy_primitives::{Address, U64};
use receipt::Receipt;
use stylus_sdk::prelude::*;

alloy_sol_types::sol!("IWarehouse.sol");

/// Returning one of these errors reverts the call.
#[derive(SolidityError)]
pub enum Error {
    NotOperator(NotOperator),
    NotHolder(NotHolder),
    InvalidHolder(InvalidHolder),
    InvalidQuantity(InvalidQuantity),
}

sol_storage! {
    #[entrypoint]
    pub struct Warehouse {
        address operator;
        uint64 last_id;
        mapping(uint64 => StoredReceipt) receipts;
    }

    pub struct StoredReceipt {
        address holder;
        uint64 quantity;
    }
}

#[public]
impl Warehouse {
    #[constructor]
    pub fn constructor(&mut self) {
        self.operator.set(self.vm().msg_sender());
    }

    pub fn issue(&mut self, holder: Address, quantity: u64) -> Result<u64, Error> {
        let caller = self.vm().msg_sender();
        if caller != self.operator.get() {
            return Err(NotOperator { caller }.into());
        }
        let id = self.last_id.get().to::<u64>() + 1;
        self.write_receipt(id, Receipt::new(holder, quantity)?);
        self.last_id.set(U64::from(id));
        self.vm().log(Issued { id, holder, quantity });
        Ok(id)
    }

    pub fn transfer(&mut self, id: u64, holder: Address) -> Result<(), Error> {
        let receipt = self.read_receipt(id).transfer(self.vm().msg_sender(), holder)?;
        self.write_receipt(id, receipt);
        self.vm().log(Transferred { id, holder });
        Ok(())
    }

    pub fn withdraw(&mut self, id: u64, quantity: u64) -> Result<(), Error> {
        let receipt = self.read_receipt(id).withdraw(self.vm().msg_sender(), quantity)?;
        self.write_receipt(id, receipt);
        self.vm().log(Withdrawn { id, quantity });
        Ok(())
    }

    pub fn receipt(&self, id: u64) -> (Address, u64) {
        let receipt = self.read_receipt(id);
        (receipt.holder, receipt.quantity)
    }
}

impl Warehouse {
    fn read_receipt(&self, id: u64) -> Receipt {
        let stored = self.receipts.getter(U64::from(id));
        Receipt { holder: stored.holder.get(), quantity: stored.quantity.get().to() }
    }

    fn write_receipt(&mut self, id: u64, receipt: Receipt) {
        let mut stored = self.receipts.setter(U64::from(id));
        stored.holder.set(receipt.holder);
        stored.quantity.set(U64::from(receipt.quantity));
    }
}
