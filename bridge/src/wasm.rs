// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! Runs WebAssembly contracts inside revm's frames. revm enters and leaves such a frame like any other, so value
//! transfers, checkpoints, the depth limit and permissions are shared with EVM code. Only the interpreter is replaced.
//! docs/reference/wasm.md states the rules.
mod code;
mod contract;
mod conversion;
mod exports;
mod guest;
mod host;
mod liquid;
pub mod scope;
mod stylus;

use crate::abi::Outcome;
use crate::machine::{Fault, Pause, Vm};
pub use code::{is_init_code, unanalysed_bytecode, INIT_CODE_SIZE_MAX};
use contract::Contract;
use hanse_wasm::Interface;
use host::{Exit, Halt, Host};
use revm::context::{ContextTr, JournalTr};
use revm::handler::{EvmTr, FrameResult, ItemOrResult};
use revm::interpreter::interpreter_types::LoopControl;
use revm::interpreter::{CallScheme, FrameInput, InstructionResult, InterpreterAction};
use revm::primitives::Bytes;
use revm::state::Bytecode;

/// The WebAssembly state of one `Vm`. A frame's height is the number of that `Vm`'s frames up to and including it.
#[derive(Default)]
pub struct Frames {
    /// Whether the sender of the transaction encodes arguments and results in SCALE.
    pub sender_uses_scale: bool,
    /// Contracts that are waiting for a callee, with the heights of their frames.
    waiting: Vec<(usize, Contract)>,
    conversions: Vec<conversion::Pending>,
    /// Why the frame that is being left halted, if revm has no name for the reason.
    halt: Option<Halt>,
}

impl Frames {
    pub fn clear(&mut self) {
        self.sender_uses_scale = false;
        self.waiting.clear();
        self.conversions.clear();
        self.halt = None;
    }

    /// Replaces revm's generic reason for a halt with the WebAssembly one.
    pub fn explain(&self, outcome: &mut Outcome, text: &mut String) {
        if let Some(halt) = &self.halt {
            outcome.reason = halt.reason;
            text.clone_from(&halt.text);
        }
    }

    fn waiting_at(&mut self, height: usize) -> Option<&mut Contract> {
        self.waiting.last_mut().filter(|(at, _)| *at == height).map(|(_, contract)| contract)
    }

    fn uses_scale(&mut self, height: usize) -> bool {
        match height {
            0 => self.sender_uses_scale,
            _ => self.waiting_at(height).is_some_and(|contract| contract.interface == Interface::Liquid),
        }
    }
}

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
            FrameInput::Call(call) => code::interface_of(call.known_bytecode.1.original_byte_slice()).is_some(),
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
                (exit, _) => self.exit_frame(exit),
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
}
