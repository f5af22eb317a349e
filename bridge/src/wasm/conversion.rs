// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! Converts a call's input and output if only one side uses SCALE. The call's own gas pays for the conversion.
use super::code;
use super::host::{Exit, Operation, Subject};
use crate::machine::Vm;
use hanse_wasm::Interface;
use revm::context::{ContextTr, JournalTr};
use revm::context_interface::journaled_state::JournalCheckpoint;
use revm::handler::FrameResult;
use revm::interpreter::interpreter_action::FrameInit;
use revm::interpreter::{CallInput, CallOutcome, FrameInput, Gas, InstructionResult, InterpreterResult};
use revm::primitives::Bytes;

/// A call in progress whose output must be converted.
pub struct Pending {
    caller_height: usize,
    subject: Subject,
    operation: Operation,
    /// The caller's selector, followed by the name that it called.
    key: Vec<u8>,
    before: JournalCheckpoint,
}

fn failure(exit: Exit, gas: Gas) -> InterpreterResult {
    match exit {
        Exit::Revert(output) => InterpreterResult::new(InstructionResult::Revert, output, gas),
        _ => InterpreterResult::new(InstructionResult::OutOfGas, Bytes::new(), gas),
    }
}

impl Vm {
    /// Returns the frame's result if its input cannot be converted.
    pub fn convert_input(&mut self, frame: &mut FrameInit) -> Option<FrameResult> {
        let FrameInput::Call(call) = &mut frame.frame_input else { return None };
        let caller_height = self.height();
        let is_liquid = code::interface_of(call.known_bytecode.1.original_byte_slice()) == Some(Interface::Liquid);
        let (for_input, operation) = match (self.wasm.uses_scale(caller_height), is_liquid) {
            (false, true) => (Operation::InputToScale, Operation::OutputToAbi),
            (true, false) => (Operation::InputToAbi, Operation::OutputToScale),
            _ => return None,
        };
        let subject = Subject { contract: call.bytecode_address, depth: frame.depth as u32, is_static: call.is_static };
        let before = self.engine.ctx.journal_mut().checkpoint();
        let mut gas = Gas::new(call.gas_limit);
        let name = self.wasm.waiting_at(caller_height).map_or(&[][..], |caller| &caller.guest.callee_name);
        let (key, converted) = {
            let input = call.input.as_bytes(&self.engine.ctx);
            let selector = &input[..input.len().min(4)];
            ([selector, name].concat(), subject.request(self.at, &mut gas, for_input, name, &input))
        };
        match converted {
            Ok(input) => {
                call.input = CallInput::Bytes(input);
                call.gas_limit = gas.remaining();
                self.wasm.conversions.push(Pending { caller_height, subject, operation, key, before });
                None
            }
            Err(exit) => {
                Some(FrameResult::Call(CallOutcome::new(failure(exit, gas), call.return_memory_offset.clone())))
            }
        }
    }

    /// Reverts the call if its output cannot be converted. Revert data is never converted.
    pub fn convert_output(&mut self, result: &mut InterpreterResult) {
        let height = self.height();
        let pending = self.wasm.conversions.pop_if(|pending| pending.caller_height == height);
        let Some(Pending { subject, operation, key, before, .. }) = pending.filter(|_| result.is_ok()) else {
            return;
        };
        match subject.request(self.at, &mut result.gas, operation, &key, &result.output) {
            Ok(output) => result.output = output,
            Err(exit) => {
                self.engine.ctx.journal_mut().checkpoint_revert(before);
                *result = failure(exit, result.gas);
            }
        }
    }
}
