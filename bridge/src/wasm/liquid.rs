// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! The host functions of FISCO BCOS's Liquid contracts (docs/develop/liquid.md).
use super::guest::Guest;
use super::host::{Exit, Flow, Host, OUT_OF_GAS, Operation, TOO_DEEP};
use hanse_wasm::{LiquidImport, LiquidImport::*};
use revm::bytecode::opcode::{CALL, EXTCODESIZE, NUMBER, TIMESTAMP};
use revm::interpreter::{InstructionResult, interpreter_types::ReturnData};
use revm::primitives::{Address, U256};

/// Returns the function's result, which is ignored if it has none. `call` suspends the frame instead, and `finish_call`
/// completes it.
pub fn call(guest: &mut Guest, host: &mut Host, import: LiquidImport, arguments: [u64; 8]) -> Flow<u64> {
    let [a, b, c, d, ..] = arguments;
    let (contract, caller, origin) = (host.address(), host.evm.input.caller_address, host.ctx.tx.caller);
    match import {
        GetCallDataSize => Ok(host.evm.input.input.len() as u64),
        GetCallData => guest.write_input(host, a).map(|()| 0),
        Finish => guest.set_output(host, a, b).map(|()| 0),
        Revert => {
            guest.set_output(host, a, b)?;
            Err(scale_string(&guest.output).map_or_else(|| Exit::Revert(guest.output.clone()), Exit::error))
        }
        SetStorage => {
            let key = guest.bytes(host, a, b)?.to_vec();
            let value = guest.bytes(host, c, d)?;
            host.request(Operation::SetStorage, contract, &key, value).map(|_| 0)
        }
        GetStorage => {
            let key = guest.bytes(host, a, b)?;
            let value = host.request(Operation::GetStorage, contract, key, &[])?;
            guest.write(host, c, &value)
        }
        GetAddress => write_name(guest, host, Operation::NameOf, contract, a),
        GetCaller => write_name(guest, host, Operation::NameOf, caller, a),
        GetTxOrigin => write_name(guest, host, Operation::ChecksumAddress, origin, a),
        GetBlockNumber => Ok(host.evaluate(NUMBER, &[])?.saturating_to()),
        GetBlockTimestamp => Ok(host.evaluate(TIMESTAMP, &[])?.saturating_to()),
        GetExternalCodeSize => match resolve(guest, host, a, b)? {
            Some(account) => Ok(host.evaluate(EXTCODESIZE, &[account])?.saturating_to()),
            None => Ok(0),
        },
        Call => {
            let callee = resolve(guest, host, a, b)?;
            let callee = callee.ok_or_else(|| Exit::error(b"the called contract does not exist"))?;
            guest.callee_name = guest.bytes(host, a, b)?.to_vec();
            let (size, zero) = (guest.stage(host, c, d)?, U256::ZERO);
            host.execute(CALL, &[U256::MAX, callee, zero, zero, size, zero, zero]).map(|()| 0)
        }
        GetReturnDataSize => Ok(host.evm.return_data.buffer().len() as u64),
        GetReturnData => {
            let data = host.evm.return_data.buffer().clone();
            guest.write(host, a, &data)
        }
        Log => {
            let pointers = arguments[3..7].get(..c as usize).ok_or_else(|| Exit::trap("log has more than 4 topics"))?;
            let topics: Vec<U256> = pointers.iter().map(|pointer| guest.word(host, *pointer)).collect::<Flow<_>>()?;
            let data = guest.bytes(host, a, b)?;
            host.log(&topics, data).map(|()| 0)
        }
        OutOfGas => Err(OUT_OF_GAS),
    }
}

/// A Liquid contract cannot handle a failed call, so it fails in the same way as its callee.
pub fn finish_call(host: &mut Host, callee_exit: Option<Exit>) -> Flow<u64> {
    if !host.pop()?.is_zero() {
        return Ok(0);
    }
    Err(match callee_exit.expect("the callee has ended") {
        Exit::Evm(InstructionResult::Revert) => Exit::Revert(host.evm.return_data.buffer().clone()),
        Exit::Evm(InstructionResult::CallTooDeep) => Exit::halt(TOO_DEEP, "maximum call depth exceeded"),
        halt => halt,
    })
}

fn write_name(guest: &mut Guest, host: &mut Host, operation: Operation, account: Address, target: u64) -> Flow<u64> {
    let name = host.request(operation, account, &[], &[])?;
    guest.write(host, target, &name)
}

fn resolve(guest: &mut Guest, host: &mut Host, name: u64, size: u64) -> Flow<Option<U256>> {
    let name = guest.bytes(host, name, size)?;
    let address = host.request(Operation::Resolve, host.address(), name, &[])?;
    Ok((!address.is_empty()).then(|| U256::from_be_slice(&address)))
}

/// Returns the text if `bytes` is exactly one SCALE string. The low two bits give the width of its length.
fn scale_string(bytes: &[u8]) -> Option<&[u8]> {
    let width = *[1, 2, 4].get(usize::from(bytes.first()? & 3))?;
    let (length, text) = bytes.split_at_checked(width)?;
    (U256::from_le_slice(length) >> 2 == U256::from(text.len())).then_some(text)
}
