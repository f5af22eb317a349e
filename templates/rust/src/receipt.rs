// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! The business rules. They use no storage, so their tests need no chain.
use alloy_primitives::Address;

use crate::Error;
use crate::IWarehouse::{InvalidHolder, InvalidQuantity, NotHolder};

/// The default value represents an unknown or closed receipt.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Receipt {
    pub holder: Address,
    pub quantity: u64,
}

impl Receipt {
    pub fn new(holder: Address, quantity: u64) -> Result<Self, Error> {
        if holder.is_zero() {
            return Err(InvalidHolder {}.into());
        }
        if quantity == 0 {
            return Err(InvalidQuantity { quantity }.into());
        }
        Ok(Self { holder, quantity })
    }

    pub fn transfer(self, caller: Address, holder: Address) -> Result<Self, Error> {
        self.check_holder(caller)?;
        Self::new(holder, self.quantity)
    }

    pub fn withdraw(self, caller: Address, quantity: u64) -> Result<Self, Error> {
        self.check_holder(caller)?;
        if quantity == 0 || quantity > self.quantity {
            return Err(InvalidQuantity { quantity }.into());
        }
        match self.quantity - quantity {
            0 => Ok(Self::default()),
            rest => Self::new(self.holder, rest),
        }
    }

    fn check_holder(self, caller: Address) -> Result<(), Error> {
        if caller != self.holder {
            return Err(NotHolder { caller }.into());
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const FARMER: Address = Address::repeat_byte(1);
    const MILLER: Address = Address::repeat_byte(2);
    const WHEAT: Receipt = Receipt { holder: FARMER, quantity: 10 };

    #[test]
    fn a_receipt_needs_a_holder_and_goods() {
        assert!(matches!(Receipt::new(Address::ZERO, 1), Err(Error::InvalidHolder(_))));
        assert!(matches!(Receipt::new(FARMER, 0), Err(Error::InvalidQuantity(_))));
    }

    #[test]
    fn a_transfer_keeps_the_quantity() {
        assert_eq!(WHEAT.transfer(FARMER, MILLER).ok(), Some(Receipt { holder: MILLER, ..WHEAT }));
    }

    #[test]
    fn only_the_holder_transfers_or_withdraws() {
        assert!(matches!(WHEAT.transfer(MILLER, MILLER), Err(Error::NotHolder(_))));
        assert!(matches!(WHEAT.withdraw(MILLER, 1), Err(Error::NotHolder(_))));
    }

    #[test]
    fn a_withdrawal_cannot_exceed_the_quantity() {
        assert!(matches!(WHEAT.withdraw(FARMER, 11), Err(Error::InvalidQuantity(_))));
    }

    #[test]
    fn withdrawing_everything_closes_the_receipt() {
        assert_eq!(WHEAT.withdraw(FARMER, 10).ok(), Some(Receipt::default()));
    }
}
