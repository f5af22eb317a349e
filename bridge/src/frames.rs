// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! revm's transaction steps and frames, driven by a loop of our own in which the host has a say at each frame. The steps
//! are those of `Handler::run_without_catch_error`, cut at the frame loop: compare them at each version of revm.
use crate::abi::*;
use crate::fast_path;
use crate::journal::Ctx;
use crate::machine::*;
use crate::trace;
use crate::wasm;
use core::ptr::null;
use revm::context::{ContextTr, JournalTr, LocalContextTr, Transaction};
use revm::context_interface::CreateScheme;
use revm::context_interface::journaled_state::account::JournaledAccountTr;
use revm::context_interface::result::{EVMError, HaltReason};
use revm::handler::{EvmTr, FrameResult, Handler, ItemOrResult, execution};
use revm::interpreter::{
    CallInput, CallInputs, CallOutcome, CallScheme, CallValue, CreateInputs, CreateOutcome, FrameInput, Gas,
    InstructionResult, InterpreterResult, SharedMemory, interpreter::EthInterpreter, interpreter_action::FrameInit,
};
use revm::primitives::{Address, B256, Bytes, U256, hardfork::SpecId};

struct Steps;
impl Handler for Steps {
    type Evm = Engine;
    type Error = Fault;
    type HaltReason = HaltReason;

    /// Pays what revm's own step pays, but without reading the balance, so that fees cause no conflicts.
    fn reward_beneficiary(&self, engine: &mut Engine, result: &mut FrameResult) -> Result<(), Fault> {
        let ctx = &engine.ctx;
        let base_fee = u128::from(ctx.block.basefee);
        let burnt = if ctx.cfg.spec.is_enabled_in(SpecId::LONDON) { base_fee } else { 0 };
        let price = ctx.tx.effective_gas_price(base_fee).saturating_sub(burnt);
        let used = result.gas().used().saturating_sub(result.gas().reservoir());
        let at = ctx.journal_ref().at;
        (at.table.pay_fee)(at.host, &ctx.block.beneficiary, &U256::from(price.wrapping_mul(used.into())));
        Ok(())
    }
}

/// What the frame loop does next.
enum Step {
    Enter(FrameInit),
    Run,
    Back(FrameResult),
}

impl Vm {
    pub fn transact(&mut self, skips_base_fee: bool) -> Result<Ended, Fault> {
        let engine = &mut self.engine;
        let base_fee = engine.ctx.block.basefee;
        if skips_base_fee {
            engine.ctx.block.basefee = 0;
        }
        if self.has_wasm && wasm::is_init_code(&engine.ctx.tx.data) {
            engine.ctx.cfg.limit_contract_initcode_size = Some(wasm::INIT_CODE_SIZE_MAX);
        }
        let validated = Steps.validate(engine);
        engine.ctx.cfg.limit_contract_initcode_size = None;
        engine.ctx.block.basefee = base_fee;
        let intrinsic = validated?;
        let mut gas = Steps.tx_gas(engine, &intrinsic);
        let before = Steps.pre_execution(engine, &mut gas)?;
        let refund = before.map_or(0, |b| b.eip7702_refund as i64);
        let first = match &before {
            Some(_) => Steps.first_frame_input(engine, &mut gas)?,
            None => None,
        };
        let tx = RunningTx { intrinsic, gas, refund, before: engine.ctx.journal_mut().checkpoint() };
        match first {
            Some(frame) => {
                engine.ctx.journal_mut().checkpoint_commit();
                self.running = Some(tx);
                self.drive(Step::Enter(frame))
            }
            None => {
                if let Some(before) = before {
                    execution::runtime_oog_unwind(&mut engine.ctx, before.checkpoint)?;
                }
                let mut gas = tx.gas;
                let result = Steps.runtime_oog_result(engine, &intrinsic, &mut gas)?;
                self.settle(result, tx)
            }
        }
    }

    /// One call without a transaction around it, on the journal as it stands.
    pub fn call(&mut self, call: &Call, input: Bytes) -> Result<Ended, Fault> {
        let ctx = &mut self.engine.ctx;
        let target = ctx.journal_mut().load_account_with_code(call.to)?.data;
        let known_bytecode = (target.info.code_hash, target.info.code.clone().unwrap_or_default());
        let inputs = CallInputs {
            input: CallInput::Bytes(input),
            return_memory_offset: 0..0,
            gas_limit: call.gas,
            reservoir: 0,
            bytecode_address: call.to,
            known_bytecode,
            target_address: call.to,
            caller: call.from,
            value: CallValue::Transfer(call.value),
            scheme: CallScheme::Call,
            is_static: call.is_static != 0,
            charged_new_account_state_gas: false,
        };
        let memory = SharedMemory::new_with_buffer(ctx.local().shared_memory_buffer().clone());
        let frame_input = FrameInput::Call(Box::new(inputs));
        self.drive(Step::Enter(FrameInit { depth: call.depth as usize, memory, frame_input }))
    }

    /// Runs frames until the last one ends.
    fn drive(&mut self, mut step: Step) -> Result<Ended, Fault> {
        loop {
            step = match step {
                Step::Enter(frame) => self.enter(frame)?,
                Step::Run => match self.run()? {
                    ItemOrResult::Item(frame) => Step::Enter(frame),
                    ItemOrResult::Result(result) => Step::Back(result),
                },
                Step::Back(result) => match self.leave(result)? {
                    Some(result) => return self.finish(result),
                    None => Step::Run,
                },
            }
        }
    }

    /// Not inlined, so that the fast path has the CPU registers to itself.
    #[inline(never)]
    fn run(&mut self) -> Result<Pause, Fault> {
        if self.has_wasm && self.is_wasm_frame() {
            return self.run_wasm();
        }
        if self.traces(trace::INSTRUCTIONS) {
            return self.run_told();
        }
        let (ctx, instructions, _, frames) = self.engine.all_mut();
        let interpreter = &mut frames.get().interpreter;
        loop {
            fast_path::advance(interpreter);
            if let Err(end) = interpreter.step(instructions.instruction_table(), instructions.gas_table(), ctx) {
                return self.pause(end);
            }
        }
    }

    /// Gives a result to the frame that waits for it, or back when none does.
    fn leave(&mut self, mut result: FrameResult) -> Result<Option<FrameResult>, Fault> {
        if self.has_wasm {
            self.convert_output(result.interpreter_result_mut());
        }
        if self.leaves_too_much(&result) {
            result = self.undone(&result)?;
        }
        if self.traces(trace::FRAMES) {
            self.tell_left(&result);
        }
        if result.interpreter_result().result.is_halt() {
            if self.brief {
                return Err(Fault::Custom("more gas may change this".into()));
            }
            self.halted_at = self.last_opcode();
        }
        if self.has_wasm {
            self.close_scope(result.instruction_result());
        }
        match self.engine.frame_stack.index() {
            None => Ok(Some(result)),
            Some(_) => Ok(self.engine.frame_return_result(result)?),
        }
    }

    /// Whether this is the end of a transaction of which the host would have to keep too much.
    fn leaves_too_much(&mut self, result: &FrameResult) -> bool {
        let frames = &mut self.engine.frame_stack;
        let is_last = frames.index().is_none_or(|index| index == 0 && frames.get().is_finished());
        is_last && self.running.is_some() && {
            let output = &result.interpreter_result().output;
            (self.at.table.leaves_too_much)(self.at.host, output.len()) != 0
        }
    }

    /// A transaction's last result as if its gas had not sufficed. A creation takes the nonce all the same.
    fn undone(&mut self, result: &FrameResult) -> Result<FrameResult, Fault> {
        let ctx = &mut self.engine.ctx;
        if let Some(tx) = &self.running {
            ctx.journal_mut().keep_nonce = ctx.cfg.disable_nonce_check;
            execution::runtime_oog_unwind(ctx, tx.before)?;
        }
        let gas = result.gas();
        Ok(match result {
            FrameResult::Call(_) => FrameResult::new_call_oog(gas.limit(), 0..0, gas.reservoir()),
            FrameResult::Create(_) => FrameResult::new_create_oog(gas.limit(), gas.reservoir()),
        })
    }

    fn enter(&mut self, mut frame: FrameInit) -> Result<Step, Fault> {
        let opcode = trace::opcode_of(&frame);
        self.choose_address(&mut frame)?;
        if self.traces(trace::FRAMES) {
            self.tell_entered(opcode, &frame)?;
        }
        // Permissions apply to the selector that the callee receives, so the conversion comes first.
        if self.has_wasm {
            if let Some(failed) = self.convert_input(&mut frame) {
                return Ok(Step::Back(failed));
            }
        }
        if self.guarded {
            if let Some(refused) = self.refusal(opcode, &mut frame)? {
                return Ok(Step::Back(refused));
            }
        }
        self.engine.precompiles.depth = frame.depth as u32;
        if let ItemOrResult::Result(result) = self.engine.frame_init(frame)? {
            return Ok(Step::Back(result));
        }
        if self.has_wasm {
            self.open_scope();
        }
        Ok(Step::Run)
    }

    /// The end of a frame that may not run, or whose gas does not pay for the question. A creation takes its creator's nonce
    /// all the same, as one that collides does.
    fn refusal(&mut self, opcode: u8, frame: &mut FrameInit) -> Result<Option<FrameResult>, Fault> {
        let at = self.at;
        let mut answer = Answer { status: 0, gas_used: 0, output: null(), output_size: 0 };
        let may_run = self.ask(frame, |call| (at.table.permits)(at.host, opcode, call, &mut answer))?;
        // SAFETY: the host keeps the output until the next native call on it.
        let output = || unsafe { Bytes::copy_from_slice(slice(answer.output, answer.output_size)) };
        Ok(match &mut frame.frame_input {
            FrameInput::Call(call) if may_run && answer.gas_used <= call.gas_limit => {
                call.gas_limit -= answer.gas_used;
                None
            }
            FrameInput::Call(call) => {
                let result = answered(call, 1, output(), answer.gas_used);
                Some(FrameResult::Call(CallOutcome::new(result, call.return_memory_offset.clone())))
            }
            FrameInput::Create(_) if may_run => None,
            FrameInput::Create(create) => {
                self.engine.ctx.journal_mut().load_account_mut(create.caller())?.bump_nonce();
                let gas = Gas::new_with_regular_gas_and_reservoir(create.gas_limit(), 0);
                let result = InterpreterResult::new(InstructionResult::Revert, output(), gas);
                Some(FrameResult::Create(CreateOutcome::new(result, None)))
            }
            FrameInput::Empty => return Err(EVMError::Custom("a frame without input".into())),
        })
    }

    /// Addresses of created contracts are Ethereum's unless the transaction names its own or the suite hashes otherwise.
    fn choose_address(&mut self, frame: &mut FrameInit) -> Result<(), Fault> {
        let depth = frame.depth;
        let FrameInput::Create(create) = &mut frame.frame_input else { return Ok(()) };
        let address = match (depth, self.created) {
            (0, Some(address)) => address,
            (1.., _) if self.creates_from_zero => self.suite_address(create, 1)?,
            _ if self.suite_hash => self.suite_address(create, 0)?,
            _ => return Ok(()),
        };
        create.set_scheme(CreateScheme::Custom { address });
        Ok(())
    }

    fn suite_address(&mut self, create: &CreateInputs, first_nonce: u64) -> Result<Address, Fault> {
        let nonce = self.engine.ctx.journal_mut().load_account(create.caller())?.info.nonce.saturating_sub(first_nonce);
        let salt = match create.scheme() {
            CreateScheme::Create2 { salt } => Some(salt),
            _ => None,
        };
        let salt = salt.as_ref().map_or(null(), |salt| salt as *const U256);
        let (code, mut address) = (create.init_code(), Address::ZERO);
        let (at, caller) = (self.at, create.caller());
        (at.table.created_address)(at.host, &caller, nonce, salt, code.as_ptr(), code.len(), &mut address);
        Ok(address)
    }

    fn finish(&mut self, mut result: FrameResult) -> Result<Ended, Fault> {
        match self.running.take() {
            Some(mut tx) => {
                Steps.last_frame_result(&mut self.engine, &mut result, &mut tx.gas)?;
                self.settle(result, tx)
            }
            None => {
                core::mem::replace(&mut self.engine.ctx.error, Ok(())).map_err(Fault::from)?;
                Ok(Ended::Call(result.interpreter_result().clone()))
            }
        }
    }

    fn settle(&mut self, mut result: FrameResult, tx: RunningTx) -> Result<Ended, Fault> {
        let gas = Steps.post_execution(&mut self.engine, &mut result, tx.intrinsic, tx.refund)?;
        let ended = Steps.execution_result(&mut self.engine, result, gas)?;
        Ok(Ended::Transaction(ended))
    }
}

/// GAS (0x5a) in a brief run: halts it.
pub mod unread_gas {
    use super::*;
    use revm::interpreter::{Instruction, InstructionContext};

    pub const OPCODE: u8 = 0x5a;
    pub const STATIC_GAS: u16 = 2;

    pub fn instruction() -> Instruction<EthInterpreter, Ctx> {
        Instruction::new(|_: InstructionContext<'_, Ctx, EthInterpreter>| Err(InstructionResult::NotActivated))
    }
}

/// The hash opcode (0x20) with the hash of the host's suite; gas as for Keccak-256.
pub mod suite_hash {
    use super::*;
    use revm::interpreter::{Host, Instruction, InstructionContext};

    pub const OPCODE: u8 = 0x20;
    pub const STATIC_GAS: u16 = 30;

    pub fn instruction() -> Instruction<EthInterpreter, Ctx> {
        Instruction::new(run)
    }

    fn run(context: InstructionContext<'_, Ctx, EthInterpreter>) -> Result<(), InstructionResult> {
        let (interpreter, host) = (context.interpreter, context.host);
        let [offset, size] = interpreter.stack.popn().ok_or(InstructionResult::StackUnderflow)?;
        let size = usize::try_from(size).map_err(|_| InstructionResult::InvalidOperandOOG)?;
        if !interpreter.gas.record_regular_cost(host.gas_params().keccak256_cost(size)) {
            return Err(InstructionResult::OutOfGas);
        }
        let mut hash = B256::ZERO;
        let at = host.journal().at;
        if size == 0 {
            (at.table.hash)(at.host, null(), 0, &mut hash);
        } else {
            let offset = usize::try_from(offset).map_err(|_| InstructionResult::InvalidOperandOOG)?;
            interpreter.resize_memory(host.gas_params(), offset, size)?;
            let memory = interpreter.memory.slice_len(offset, size);
            (at.table.hash)(at.host, memory.as_ptr(), size, &mut hash);
        }
        let pushed = interpreter.stack.push(hash.into());
        debug_assert!(pushed, "two items were popped");
        Ok(())
    }
}
