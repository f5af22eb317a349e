// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! Deploys and calls the contract on the chain of `hanse dev -- COMMAND`. Accounts are numbered from 0 to 9.
use std::{env, process::Command};

use alloy_primitives::{Address, B256, hex};
use alloy_sol_types::{SolCall, SolEvent};
use serde_json::Value;

pub struct Contract(String);

#[derive(Debug)]
pub struct Receipt(Value);

impl Contract {
    pub fn deploy(account: usize) -> Self {
        let target = env::var("CARGO_TARGET_DIR").unwrap_or("target".into());
        let module = format!("{target}/wasm32-unknown-unknown/release/contract.wasm");
        let result = run(&["deploy", &module, "--constructor", "()", "--from", &format!("test{account}")]).unwrap();
        Self(result["contract"].as_str().unwrap().into())
    }

    /// Sends a transaction. If it fails, returns the command's error message.
    pub fn send(&self, account: usize, call: impl SolCall) -> Result<Receipt, String> {
        let data = hex::encode_prefixed(call.abi_encode());
        let mut result = run(&["send", &self.0, "--data", &data, "--from", &format!("test{account}")])?;
        Ok(Receipt(result["receipt"].take()))
    }

    pub fn call<C: SolCall>(&self, call: C) -> C::Return {
        let result = run(&["call", &self.0, "--data", &hex::encode_prefixed(call.abi_encode())]).unwrap();
        C::abi_decode_returns(&decode_hex(&result["output"])).unwrap()
    }
}

impl Receipt {
    pub fn first_event<E: SolEvent>(&self) -> E {
        let log = &self.0["logEntries"][0];
        let topics = log["topics"].as_array().unwrap().iter().map(|topic| B256::from_slice(&decode_hex(topic)));
        E::decode_raw_log(topics, &decode_hex(&log["data"])).unwrap()
    }
}

/// An account has different addresses on standard and SM chains.
pub fn address_of(account: usize) -> Address {
    let chain: Value = serde_json::from_str(&require_env("HANSE_DEV_JSON")).unwrap();
    Address::from_slice(&decode_hex(&chain["accounts"][account]["address"]))
}

// The FISCO BCOS port serves both kinds of chain.
fn run(args: &[&str]) -> Result<Value, String> {
    let output = Command::new("hanse")
        .arg("contract")
        .args(args)
        .args(["--rpc", &require_env("HANSE_RPC_URL"), "--group", "group0", "-o", "json"])
        .output()
        .expect("hanse must be on PATH");
    if !output.status.success() {
        return Err(String::from_utf8_lossy(&output.stderr).into());
    }
    Ok(serde_json::from_slice(&output.stdout).unwrap())
}

fn require_env(name: &str) -> String {
    env::var(name).unwrap_or_else(|_| panic!("{name} is not set; run `sh test.sh`"))
}

fn decode_hex(value: &Value) -> Vec<u8> {
    hex::decode(value.as_str().unwrap()).unwrap()
}
