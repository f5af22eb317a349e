// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! Runs WebAssembly contracts inside revm's frames. revm enters and leaves such a frame like any other, so value
//! transfers, checkpoints, the depth limit and permissions are shared with EVM code. Only the interpreter is replaced.
use crate::machine::{Fault, Pause, Vm};
use crate::wasm::{Contract, Conversion, Exit, Host, Operation, Subject, interface_of, is_init_code, scope};
use hanse_wasm::Interface;
use revm::context::{ContextTr, JournalTr};
use revm::handler::{EvmTr, FrameResult, ItemOrResult};
use revm::interpreter::interpreter_action::FrameInit;
use revm::interpreter::interpreter_types::LoopControl;
use revm::interpreter::{
    CallInput, CallOutcome, CallScheme, FrameInput, Gas, InstructionResult, InterpreterAction, InterpreterResult,
};
use revm::primitives::Bytes;
use revm::state::Bytecode;

impl Vm {
    /// The height of the innermost frame that has not finished.
    fn height(&mut self) -> usize {
        let frames = &mut self.engine.frame_stack;
        frames.index().map_or(0, |index| index + usize::from(!frames.get().is_finished()))
    }

    /// Adds the frame that revm has just entered, of either kind, to the scope.
    pub fn open_scope(&mut self) {
        let frame = self.engine.frame_stack.get();
        let is_delegated = matches!(&frame.input,
            FrameInput::Call(call) if matches!(call.scheme, CallScheme::DelegateCall | CallScheme::CallCode));
        scope::push((!is_delegated).then_some(frame.interpreter.input.target_address));
    }

    /// Removes a finished frame from the scope, and records `result` for a WebAssembly caller.
    pub fn close_scope(&mut self, result: InstructionResult) {
        let frames = &mut self.engine.frame_stack;
        if frames.index().is_some() && frames.get().is_finished() {
            scope::pop();
        }
        let height = self.height();
        if height > 0 {
            let halt = self.wasm.halt.take();
            if let Some(caller) = self.wasm.waiting_at(height) {
                caller.callee_exit = Some(halt.map_or(Exit::Evm(result), Exit::Halt));
            }
        }
    }

    pub fn is_wasm_frame(&mut self) -> bool {
        match &self.engine.frame_stack.get().input {
            FrameInput::Call(call) => interface_of(call.known_bytecode.1.original_byte_slice()).is_some(),
            FrameInput::Create(create) => is_init_code(create.init_code()),
            FrameInput::Empty => false,
        }
    }

    /// Runs the current frame until it ends or calls another contract.
    #[inline(never)]
    pub fn run_wasm(&mut self) -> Result<Pause, Fault> {
        let height = self.height();
        let waiting = self.wasm.waiting.pop_if(|(at, _)| *at == height);
        let is_traced = self.traces(crate::trace::INSTRUCTIONS);
        let (ctx, instructions, _, frames) = self.engine.all_mut();
        let frame = frames.get();
        let mut host = Host { at: self.at, ctx, instructions, evm: &mut frame.interpreter, is_traced };
        let contract = match (waiting, &frame.input) {
            (Some((_, contract)), _) => Ok(contract),
            (None, FrameInput::Call(call)) => Contract::for_call(&mut host, call),
            (None, FrameInput::Create(create)) => Contract::for_creation(&mut host, create, self.suite_hash),
            (None, FrameInput::Empty) => unreachable!("an empty frame is not a WebAssembly frame"),
        };
        let mut contract = match contract {
            Ok(contract) => contract,
            Err(exit) => return self.exit_frame(exit),
        };
        match contract.run(&mut host) {
            Exit::Evm(InstructionResult::Suspend) => {
                self.wasm.waiting.push((height, contract));
                self.pause(InstructionResult::Suspend)
            }
            exit => match (exit, contract.deployed_code) {
                (Exit::Return(_), Some(code)) => self.finish_creation(code),
                (exit, Some(_)) => self.exit_frame(exit),
                (exit, None) => {
                    contract.guest.instance.recycle();
                    self.exit_frame(exit)
                }
            },
        }
    }

    fn exit_frame(&mut self, exit: Exit) -> Result<Pause, Fault> {
        let (end, output) = match exit {
            Exit::Evm(end) => return self.pause(end),
            Exit::StoppedByTracer => return Err(crate::trace::stopped()),
            Exit::Return(output) => (InstructionResult::Return, output),
            Exit::Revert(output) => (InstructionResult::Revert, output),
            Exit::Halt(halt) => {
                self.wasm.halt = Some(halt);
                (InstructionResult::InvalidFEOpcode, Bytes::new())
            }
        };
        let evm = &mut self.engine.frame_stack.get().interpreter;
        evm.bytecode.set_action(InterpreterAction::new_return(end, output, evm.gas));
        self.pause(end)
    }

    /// revm rejects code that starts with 0xEF, so it creates an empty contract and the code is stored afterwards.
    fn finish_creation(&mut self, code: Bytes) -> Result<Pause, Fault> {
        let address = self.engine.frame_stack.get().interpreter.input.target_address;
        let mut pause = self.exit_frame(Exit::Return(Bytes::new()))?;
        self.engine.ctx.journal_mut().set_code(address, Bytecode::new_legacy(code.clone()));
        if let ItemOrResult::Result(FrameResult::Create(created)) = &mut pause {
            created.result.output = code;
        }
        Ok(pause)
    }

    /// Converts a call's input if only one side uses SCALE. The call's own gas pays for this and for `convert_output`.
    /// Returns the frame's result if its input cannot be converted.
    pub fn convert_input(&mut self, frame: &mut FrameInit) -> Option<FrameResult> {
        let FrameInput::Call(call) = &mut frame.frame_input else { return None };
        let caller_height = self.height();
        let is_liquid = interface_of(call.known_bytecode.1.original_byte_slice()) == Some(Interface::Liquid);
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
                self.wasm.conversions.push(Conversion { caller_height, subject, operation, key, before });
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
        let Some(Conversion { subject, operation, key, before, .. }) = pending.filter(|_| result.is_ok()) else {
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

fn failure(exit: Exit, gas: Gas) -> InterpreterResult {
    match exit {
        Exit::Revert(output) => InterpreterResult::new(InstructionResult::Revert, output, gas),
        _ => InterpreterResult::new(InstructionResult::OutOfGas, Bytes::new(), gas),
    }
}
