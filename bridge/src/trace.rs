// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! A traced run: the same frames, told to the host as they are entered and left, and each instruction before and after it.
//! A run that is not traced passes none of this but one test a frame.
use crate::abi::*;
use crate::machine::{Fault, Pause, Vm, call_of};
use crate::trace_step::{tell_instruction, tell_ran};
use core::ptr::null;
use revm::context::{ContextTr, JournalTr};
use revm::context_interface::CreateScheme;
use revm::context_interface::result::EVMError;
use revm::handler::{EvmTr, FrameResult};
use revm::interpreter::{CallScheme, FrameInput, interpreter_action::FrameInit, interpreter_types::Jumps};
use revm::primitives::Address;

/// Bits of `Config::trace`.
pub const FRAMES: u8 = 1;
pub const INSTRUCTIONS: u8 = 2;

pub fn stopped() -> Fault {
    EVMError::Custom("stopped by the tracer".into())
}

/// The opcode of a frame that is about to run; before its address is chosen, which forgets the scheme.
pub fn opcode_of(frame: &FrameInit) -> u8 {
    match &frame.frame_input {
        FrameInput::Call(call) => match call.scheme {
            CallScheme::Call => 0xf1,
            CallScheme::CallCode => 0xf2,
            CallScheme::DelegateCall => 0xf4,
            CallScheme::StaticCall => 0xfa,
        },
        FrameInput::Create(create) if matches!(create.scheme(), CreateScheme::Create2 { .. }) => 0xf5,
        _ => 0xf0,
    }
}

impl Vm {
    pub fn traces(&self, what: u8) -> bool {
        self.trace & what != 0
    }

    /// `frame_run` of revm, told instruction by instruction.
    pub fn run_told(&mut self) -> Result<Pause, Fault> {
        let at = self.at;
        let (ctx, instructions, _, frames) = self.engine.all_mut();
        let frame = frames.get();
        let interpreter = &mut frame.interpreter;
        let depth = frame.depth as u32;
        let end = loop {
            if !tell_instruction(&at, interpreter, depth, interpreter.bytecode.opcode()) {
                return Err(stopped());
            }
            let gas_before = interpreter.gas.remaining();
            let ran = interpreter.step(instructions.instruction_table(), instructions.gas_table(), ctx);
            tell_ran(&at, interpreter, gas_before, ran);
            if let Err(end) = ran {
                break end;
            }
        };
        self.pause(end)
    }

    pub fn tell_entered(&mut self, opcode: u8, frame: &FrameInit) -> Result<(), Fault> {
        let at = self.at;
        self.ask(frame, |call| (at.table.entered)(at.host, opcode, call))?.then_some(()).ok_or_else(stopped)
    }

    /// What a callback says to a frame that is about to run.
    pub fn ask(&mut self, frame: &FrameInit, callback: impl FnOnce(&Call) -> i32) -> Result<bool, Fault> {
        let depth = frame.depth as u32;
        let goes_on = match &frame.frame_input {
            FrameInput::Call(inputs) => {
                let input = inputs.input.as_bytes(&self.engine.ctx);
                let mut call = call_of(inputs, &input, depth);
                if inputs.scheme == CallScheme::DelegateCall {
                    call.from = inputs.target_address; // who delegates, not who called it
                }
                callback(&call)
            }
            FrameInput::Create(create) => {
                let nonce = self.engine.ctx.journal_mut().load_account(create.caller())?.info.nonce;
                let code = create.init_code();
                let call = Call {
                    to: create.created_address(nonce),
                    from: create.caller(),
                    value: create.value(),
                    input: code.as_ptr(),
                    input_size: code.len(),
                    gas: create.gas_limit(),
                    depth,
                    is_static: 0,
                    is_delegated: 0,
                };
                callback(&call)
            }
            FrameInput::Empty => 1,
        };
        Ok(goes_on != 0)
    }

    pub fn tell_left(&mut self, result: &FrameResult) {
        let result = result.interpreter_result();
        let mut text = String::new();
        let mut outcome = Outcome {
            ending: 0,
            reason: 0,
            gas_used: 0,
            output: null(),
            output_size: 0,
            text: null(),
            text_size: 0,
            created: Address::ZERO,
            has_created: 0,
            last_opcode: 0,
            peak_gas: 0,
        };
        crate::outcome::call_outcome(result, &mut outcome, &mut text);
        if result.result.is_revert() {
            outcome.gas_used = result.gas.limit() - result.gas.remaining(); // also where the frame never began
        }
        self.wasm.explain(&mut outcome, &mut text);
        outcome.text = text.as_ptr();
        outcome.text_size = text.len();
        (self.at.table.left)(self.at.host, &outcome, self.last_opcode());
    }

    /// Where the frame that has just ended did so; 0 when none ran.
    pub fn last_opcode(&mut self) -> u8 {
        if self.engine.frame_stack.index().is_none() || !self.engine.frame_stack.get().is_finished() {
            return 0;
        }
        let code = &self.engine.frame_stack.get().interpreter.bytecode;
        code.pc().checked_sub(1).and_then(|at| code.bytes_ref().get(at)).copied().unwrap_or(0)
    }
}
