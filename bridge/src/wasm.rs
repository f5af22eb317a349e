// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! Runs one WebAssembly contract against revm's context. This module does not depend on `Vm`: `wasm_frames` calls it
//! for each frame. docs/reference/wasm.md states the rules.
mod code;
mod contract;
mod exports;
mod guest;
mod host;
mod liquid;
pub mod scope;
mod stylus;

use crate::abi::Outcome;
pub use code::{INIT_CODE_SIZE_MAX, interface_of, is_init_code, unanalysed_bytecode};
pub use contract::Contract;
use hanse_wasm::Interface;
pub use host::{Exit, Halt, Host, Operation, Subject};
use revm::context_interface::journaled_state::JournalCheckpoint;

/// A call in progress whose output must be converted.
pub struct Conversion {
    pub caller_height: usize,
    pub subject: Subject,
    pub operation: Operation,
    /// The caller's selector, followed by the name that it called.
    pub key: Vec<u8>,
    pub before: JournalCheckpoint,
}

/// The WebAssembly state of one `Vm`. A frame's height is the number of that `Vm`'s frames up to and including it.
#[derive(Default)]
pub struct Frames {
    /// Whether the sender of the transaction encodes arguments and results in SCALE.
    pub sender_uses_scale: bool,
    /// Contracts that are waiting for a callee, with the heights of their frames.
    pub waiting: Vec<(usize, Contract)>,
    pub conversions: Vec<Conversion>,
    /// Why the frame that is being left halted, if revm has no name for the reason.
    pub halt: Option<Halt>,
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

    pub fn waiting_at(&mut self, height: usize) -> Option<&mut Contract> {
        self.waiting.last_mut().filter(|(at, _)| *at == height).map(|(_, contract)| contract)
    }

    pub fn uses_scale(&mut self, height: usize) -> bool {
        match height {
            0 => self.sender_uses_scale,
            _ => self.waiting_at(height).is_some_and(|contract| contract.interface == Interface::Liquid),
        }
    }
}
