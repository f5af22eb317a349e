// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! The state of one virtual machine and its precompiled contracts. `frames` runs it, and `trace` reports what it does.
use crate::abi::*;
use crate::journal::{Ctx, HostFault};
use core::ptr::null;
use revm::context::{ContextTr, Evm, LocalContextTr};
use revm::context_interface::journaled_state::JournalCheckpoint;
use revm::context_interface::result::{EVMError, ExecutionResult, HaltReason, InvalidTransaction};
use revm::handler::{EthFrame, EthPrecompiles, FrameInitOrResult, PrecompileProvider, instructions::EthInstructions};
use revm::interpreter::{
    CallInputs, Gas, GasTracker, InitialAndFloorGas, InstructionResult, InterpreterResult, interpreter::EthInterpreter,
};
use revm::primitives::{Address, AddressSet, Bytes, hardfork::SpecId};

pub type Engine = Evm<Ctx, (), EthInstructions<EthInterpreter, Ctx>, Precompiles, EthFrame<EthInterpreter>>;
pub type Fault = EVMError<HostFault, InvalidTransaction>;
/// What a frame came to: another frame that it calls, or its end.
pub type Pause = FrameInitOrResult<EthFrame<EthInterpreter>>;

/// Ethereum's precompiled contracts, and before them those that the host calls its own.
pub struct Precompiles {
    pub ethereum: EthPrecompiles,
    pub at: HostRef,
    /// Of the frame that is being entered.
    pub depth: u32,
}

fn instruction_result(status: i32, gas_covers: bool) -> InstructionResult {
    match (gas_covers, status) {
        (false, _) => InstructionResult::PrecompileOOG,
        (_, 0) => InstructionResult::Return,
        (_, 1) => InstructionResult::Revert,
        _ => InstructionResult::PrecompileError,
    }
}

/// What a caller sees of an answer that was not computed by the interpreter.
pub fn answered(call: &CallInputs, status: i32, output: Bytes, gas_used: u64) -> InterpreterResult {
    let mut gas = Gas::new_with_regular_gas_and_reservoir(call.gas_limit, call.reservoir);
    let covers = gas.record_regular_cost(gas_used);
    InterpreterResult::new(instruction_result(status, covers), output, gas)
}

impl PrecompileProvider<Ctx> for Precompiles {
    type Output = InterpreterResult;
    fn set_spec(&mut self, spec: revm::primitives::hardfork::SpecId) -> bool {
        PrecompileProvider::<Ctx>::set_spec(&mut self.ethereum, spec)
    }
    fn run(&mut self, ctx: &mut Ctx, inputs: &CallInputs) -> Result<Option<InterpreterResult>, String> {
        let route = (self.at.table.route)(self.at.host, &inputs.bytecode_address);
        if route >= ROUTE_OVERRIDDEN {
            let mut moved = inputs.clone();
            moved.bytecode_address = Address::left_padding_from(&(route - ROUTE_OVERRIDDEN).to_be_bytes());
            return self.ethereum.run(ctx, &moved);
        }
        if route != ROUTE_NATIVE {
            return self.ethereum.run(ctx, inputs);
        }
        let input = inputs.input.as_bytes(ctx);
        let call = call_of(inputs, &input, self.depth);
        let mut answer = Answer { status: 2, gas_used: 0, output: null(), output_size: 0 };
        (self.at.table.native)(self.at.host, &call, &mut answer);
        // SAFETY: the host keeps the output until the next native call on it.
        let output = unsafe { Bytes::copy_from_slice(slice(answer.output, answer.output_size)) };
        Ok(Some(answered(inputs, answer.status, output, answer.gas_used)))
    }
    fn warm_addresses(&self) -> &AddressSet {
        self.ethereum.warm_addresses()
    }
}

pub fn call_of(inputs: &CallInputs, input: &[u8], depth: u32) -> Call {
    Call {
        to: inputs.bytecode_address,
        from: inputs.caller,
        value: inputs.value.get(),
        input: input.as_ptr(),
        input_size: input.len(),
        gas: inputs.gas_limit,
        depth,
        is_static: inputs.is_static as u8,
        is_delegated: (inputs.target_address != inputs.bytecode_address) as u8,
    }
}

/// What a running transaction needs after its last frame.
pub struct RunningTx {
    pub intrinsic: InitialAndFloorGas,
    pub gas: GasTracker,
    pub refund: i64,
    /// Where its frames began.
    pub before: JournalCheckpoint,
}

pub enum Ended {
    Transaction(ExecutionResult<HaltReason>),
    Call(InterpreterResult),
}

pub struct Vm {
    pub engine: Engine,
    pub at: HostRef,
    pub suite_hash: bool,
    pub trace: u8,
    pub brief: bool,
    pub guarded: bool,
    pub has_wasm: bool,
    pub creates_from_zero: bool,
    pub wasm: crate::wasm::Frames,
    pub created: Option<Address>,
    pub outcome: Option<Ended>,
    pub rejection: Option<InvalidTransaction>,
    pub text: String,
    /// The last opcode of the frame that halted most recently.
    pub halted_at: u8,
    pub running: Option<RunningTx>,
}

impl Vm {
    pub fn new(engine: Engine, at: HostRef, config: &Config) -> Self {
        Self {
            engine,
            at,
            suite_hash: config.suite_hash != 0,
            trace: config.trace,
            brief: config.brief != 0,
            guarded: config.guarded != 0,
            has_wasm: config.has_wasm != 0,
            creates_from_zero: config.creates_from_zero != 0,
            wasm: Default::default(),
            created: None,
            outcome: None,
            rejection: None,
            text: String::new(),
            halted_at: 0,
            running: None,
        }
    }

    /// Whether it runs as one that is made for `config` would, once it knows its host and block.
    pub fn suits(&self, config: &Config, spec: SpecId) -> bool {
        let suite_hash = config.suite_hash != 0;
        self.engine.ctx.cfg.spec == spec && self.suite_hash == suite_hash && self.trace == config.trace
    }

    pub fn move_to(&mut self, at: HostRef) {
        self.at = at;
        self.engine.precompiles.at = at;
        self.engine.ctx.journaled_state.move_to(at);
    }

    /// Completes revm's `frame_run` after an instruction has stopped the current frame with `end`.
    pub fn pause(&mut self, end: InstructionResult) -> Result<Pause, Fault> {
        let frame = self.engine.frame_stack.get();
        if frame.interpreter.bytecode.action.is_none() {
            frame.interpreter.halt(end);
        }
        let action = frame.interpreter.take_next_action();
        let next: Pause = frame.process_next_action::<_, Fault>(&mut self.engine.ctx, action)?;
        if next.is_result() {
            frame.set_finished(true);
        }
        Ok(next)
    }

    /// Forgets whatever ran, finished or not; the host undoes its journal itself.
    pub fn reset(&mut self) {
        self.outcome = None;
        self.rejection = None;
        self.running = None;
        self.text.clear();
        self.wasm.clear();
        self.engine.ctx.error = Ok(());
        self.engine.ctx.journal_mut().keep_nonce = false;
        self.engine.ctx.local_mut().clear();
        self.engine.frame_stack.clear();
    }
}
