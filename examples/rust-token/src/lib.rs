// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! An ERC-20 token with a fixed supply, which goes to the account that deploys it.
extern crate alloc;

use alloy_primitives::{Address, U256};
use alloy_sol_types::sol;
use stylus_sdk::prelude::*;

sol!("src/events.sol");

sol! {
    error InsufficientBalance(address sender, uint256 balance, uint256 needed);
    error InsufficientAllowance(address spender, uint256 allowance, uint256 needed);
    error InvalidReceiver(address receiver);
}

#[derive(SolidityError)]
pub enum TokenError {
    InsufficientBalance(InsufficientBalance),
    InsufficientAllowance(InsufficientAllowance),
    InvalidReceiver(InvalidReceiver),
}

sol_storage! {
    #[entrypoint]
    pub struct Token {
        uint256 total_supply;
        mapping(address => uint256) balances;
        mapping(address => mapping(address => uint256)) allowances;
    }
}

#[public]
impl Token {
    #[constructor]
    pub fn constructor(&mut self, supply: U256) {
        let owner = self.vm().msg_sender();
        self.total_supply.set(supply);
        self.balances.insert(owner, supply);
        self.vm().log(Transfer { from: Address::ZERO, to: owner, value: supply });
    }

    /// Keeping the name and symbol in storage would make the module much larger, which every transaction pays for.
    pub fn name(&self) -> String {
        "Coin".into()
    }

    pub fn symbol(&self) -> String {
        "COIN".into()
    }

    pub fn decimals(&self) -> u8 {
        18
    }

    pub fn total_supply(&self) -> U256 {
        self.total_supply.get()
    }

    pub fn balance_of(&self, owner: Address) -> U256 {
        self.balances.get(owner)
    }

    pub fn allowance(&self, owner: Address, spender: Address) -> U256 {
        self.allowances.getter(owner).get(spender)
    }

    pub fn transfer(&mut self, to: Address, value: U256) -> Result<bool, TokenError> {
        self.move_tokens(self.vm().msg_sender(), to, value)?;
        Ok(true)
    }

    pub fn approve(&mut self, spender: Address, value: U256) -> bool {
        let owner = self.vm().msg_sender();
        self.allowances.setter(owner).insert(spender, value);
        self.vm().log(Approval { owner, spender, value });
        true
    }

    /// An allowance of `U256::MAX` is unlimited.
    pub fn transfer_from(&mut self, from: Address, to: Address, value: U256) -> Result<bool, TokenError> {
        let spender = self.vm().msg_sender();
        let allowance = self.allowance(from, spender);
        if allowance < value {
            return Err(InsufficientAllowance { spender, allowance, needed: value }.into());
        }
        self.move_tokens(from, to, value)?;
        if allowance != U256::MAX {
            self.allowances.setter(from).insert(spender, allowance - value);
        }
        Ok(true)
    }
}

impl Token {
    fn move_tokens(&mut self, from: Address, to: Address, value: U256) -> Result<(), TokenError> {
        if to.is_zero() {
            return Err(InvalidReceiver { receiver: to }.into());
        }
        let mut source = self.balances.setter(from);
        let balance = source.get();
        if balance < value {
            return Err(InsufficientBalance { sender: from, balance, needed: value }.into());
        }
        source.set(balance - value);
        // U256 arithmetic wraps around. This sum cannot, because all balances add up to the supply.
        let mut target = self.balances.setter(to);
        let credited = target.get() + value;
        target.set(credited);
        self.vm().log(Transfer { from, to, value });
        Ok(())
    }
}
