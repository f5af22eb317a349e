// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! Prints the contract's ABI as JSON: `cargo run --features export-abi > token.abi`.
//!
//! The SDK generates Solidity declarations of the constructor, the functions and their errors, but not of events.
#[path = "lib.rs"]
mod token;

extern crate alloc;

use std::{error::Error, fmt};

use alloy_json_abi::JsonAbi;
use stylus_sdk::abi::GenerateAbi;
use token::Token;

struct Declarations;

impl fmt::Display for Declarations {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        Token::fmt_constructor_signature(out)?;
        writeln!(out, "\n{}", include_str!("events.sol"))?;
        Token::fmt_abi(out)
    }
}

fn main() -> Result<(), Box<dyn Error>> {
    const KEYWORDS: [&str; 4] = ["constructor", "function ", "event ", "error "];
    let text = Declarations.to_string();
    let lines = text.lines().map(|line| line.trim().trim_end_matches(';'));
    let abi = JsonAbi::parse(lines.filter(|line| KEYWORDS.iter().any(|keyword| line.starts_with(keyword))))?;
    println!("{}", serde_json::to_string(&abi)?);
    Ok(())
}
