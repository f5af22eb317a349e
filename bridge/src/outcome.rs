// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! Converts revm's results to the `Outcome` and the reason codes of `hanse_bridge.h`.
use crate::abi::Outcome;
use revm::context_interface::result::{ExecutionResult, HaltReason, InvalidTransaction, Output};
use revm::interpreter::SuccessOrHalt;
use revm::primitives::Bytes;

pub fn halt_code(reason: &HaltReason) -> i32 {
    match reason {
        HaltReason::OutOfGas(_) => 1,
        HaltReason::OpcodeNotFound | HaltReason::InvalidFEOpcode | HaltReason::NotActivated => 2,
        HaltReason::InvalidJump => 3,
        HaltReason::StackUnderflow => 4,
        HaltReason::StackOverflow => 5,
        HaltReason::CreateCollision => 6,
        HaltReason::PrecompileError | HaltReason::PrecompileErrorWithContext(_) => 7,
        HaltReason::OutOfFunds | HaltReason::OverflowPayment => 8,
        HaltReason::StateChangeDuringStaticCall | HaltReason::CallNotAllowedInsideStatic => 9,
        HaltReason::CreateContractSizeLimit
        | HaltReason::CreateContractStartingWithEF
        | HaltReason::CreateInitCodeSizeLimit => 10,
        HaltReason::CallTooDeep => 11,
        _ => 12,
    }
}

pub fn rejection_code(rejection: &InvalidTransaction) -> i32 {
    match rejection {
        InvalidTransaction::NonceTooLow { .. } => 32,
        InvalidTransaction::NonceTooHigh { .. } => 33,
        InvalidTransaction::LackOfFundForMaxFee { .. } | InvalidTransaction::OverflowPaymentInTransaction => 34,
        InvalidTransaction::CallGasCostMoreThanGasLimit { .. }
        | InvalidTransaction::GasFloorMoreThanGasLimit { .. } => 35,
        InvalidTransaction::RejectCallerWithCode => 36,
        InvalidTransaction::CreateInitCodeSizeLimit => 37,
        InvalidTransaction::CallerGasLimitMoreThanBlock | InvalidTransaction::TxGasLimitGreaterThanCap { .. } => 38,
        _ => 39,
    }
}

fn set_bytes(outcome: &mut Outcome, output: &Bytes) {
    outcome.output = output.as_ptr();
    outcome.output_size = output.len();
}

pub fn transaction_outcome(result: &ExecutionResult<HaltReason>, outcome: &mut Outcome, text: &mut String) {
    outcome.gas_used = result.tx_gas_used();
    outcome.peak_gas = result.gas().total_gas_spent().max(outcome.gas_used);
    match result {
        ExecutionResult::Success { output, .. } => {
            set_bytes(outcome, output.data());
            if let Output::Create(_, Some(address)) = output {
                outcome.created = *address;
                outcome.has_created = 1;
            }
        }
        ExecutionResult::Revert { output, .. } => {
            outcome.ending = 1;
            set_bytes(outcome, output);
        }
        ExecutionResult::Halt { reason, .. } => {
            outcome.ending = 2;
            outcome.reason = halt_code(reason);
            *text = reason.to_string();
        }
    }
}

pub fn call_outcome(result: &revm::interpreter::InterpreterResult, outcome: &mut Outcome, text: &mut String) {
    set_bytes(outcome, &result.output);
    outcome.gas_used = result.gas.limit() - result.gas.remaining();
    match SuccessOrHalt::<HaltReason>::from(result.result) {
        SuccessOrHalt::Success(_) => {}
        SuccessOrHalt::Revert => outcome.ending = 1,
        SuccessOrHalt::Halt(reason) => {
            outcome.ending = 2;
            outcome.gas_used = result.gas.limit();
            outcome.reason = halt_code(&reason);
            *text = reason.to_string();
        }
        _ => {
            outcome.ending = 2;
            outcome.gas_used = result.gas.limit();
            outcome.reason = 12;
        }
    }
}
