// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! What host functions are built from: the frame's gas, single EVM instructions, and requests to the C++ side.
use crate::abi::{Answer, HostRef, WasmRequest, slice};
use crate::journal::Ctx;
use crate::trace_step;
use core::ptr::null;
use revm::bytecode::opcode::POP;
use revm::handler::instructions::EthInstructions;
use revm::interpreter::{Gas, Host as _, interpreter::EthInterpreter};
use revm::interpreter::{InstructionContext, InstructionResult, Interpreter};
use revm::primitives::{Address, Bytes, U256};

// Reasons from hanse_bridge.h.
pub const TOO_DEEP: i32 = 11;
pub const INVALID: i32 = 13;
pub const UNREACHABLE: i32 = 14;
pub const TRAP: i32 = 15;

pub struct Halt {
    pub reason: i32,
    pub text: String,
}

/// Why a contract stops running.
pub enum Exit {
    Return(Bytes),
    Revert(Bytes),
    Halt(Halt),
    /// An EVM instruction failed, or suspended the frame for a call.
    Evm(InstructionResult),
    StoppedByTracer,
}

pub type Flow<T> = Result<T, Exit>;
pub const OUT_OF_GAS: Exit = Exit::Evm(InstructionResult::OutOfGas);

impl Exit {
    pub fn halt(reason: i32, text: impl Into<String>) -> Self {
        Self::Halt(Halt { reason, text: text.into() })
    }

    pub fn trap(cause: &str) -> Self {
        Self::halt(TRAP, format!("WebAssembly trap: {cause}"))
    }

    pub fn invalid(cause: impl std::fmt::Display) -> Self {
        Self::halt(INVALID, format!("invalid WebAssembly module: {cause}"))
    }

    /// Reverts with Solidity's `Error(string)`.
    pub fn error(text: &[u8]) -> Self {
        let word = |value: usize| U256::from(value).to_be_bytes::<32>();
        let mut output = [&[0x08, 0xc3, 0x79, 0xa0][..], &word(32), &word(text.len()), text].concat();
        output.resize(4 + 64 + text.len().next_multiple_of(32), 0);
        Self::Revert(output.into())
    }
}

/// See `WasmOperation` in src/computing/vm/wasm.hpp.
#[derive(Clone, Copy)]
pub enum Operation {
    GetStorage = 0,
    SetStorage = 1,
    NameOf = 2,
    Resolve = 3,
    RegisterStylus = 4,
    RegisterLiquid = 5,
    InputToScale = 6,
    InputToAbi = 7,
    OutputToAbi = 8,
    OutputToScale = 9,
    ChecksumAddress = 10,
}

/// The contract and frame that a request concerns.
#[derive(Clone, Copy)]
pub struct Subject {
    pub contract: Address,
    pub depth: u32,
    pub is_static: bool,
}

impl Subject {
    /// Sends a request to the C++ side and charges `gas` for it.
    pub fn request(self, at: HostRef, gas: &mut Gas, operation: Operation, key: &[u8], value: &[u8]) -> Flow<Bytes> {
        let request = WasmRequest {
            operation: operation as i32,
            contract: self.contract,
            key: key.as_ptr(),
            key_size: key.len(),
            value: value.as_ptr(),
            value_size: value.len(),
            gas: gas.remaining(),
            depth: self.depth,
            is_static: self.is_static.into(),
        };
        let mut answer = Answer { status: 2, gas_used: 0, output: null(), output_size: 0 };
        (at.table.wasm)(at.host, &request, &mut answer);
        if !gas.record_regular_cost(answer.gas_used) {
            return Err(OUT_OF_GAS);
        }
        // SAFETY: the host keeps the output until the next request.
        let output = unsafe { slice(answer.output, answer.output_size) };
        match answer.status {
            0 => Ok(Bytes::copy_from_slice(output)),
            1 => Err(Exit::error(output)),
            _ if matches!(operation, Operation::RegisterStylus | Operation::RegisterLiquid) => {
                Err(Exit::Evm(InstructionResult::CreateCollision))
            }
            _ => Err(OUT_OF_GAS),
        }
    }
}

pub struct Host<'a> {
    pub at: HostRef,
    pub ctx: &'a mut Ctx,
    pub instructions: &'a EthInstructions<EthInterpreter, Ctx>,
    /// The frame's EVM interpreter. Its stack and memory only hold the operands of one instruction at a time.
    pub evm: &'a mut Interpreter,
    pub is_traced: bool,
}

impl Host<'_> {
    pub fn address(&self) -> Address {
        self.evm.input.target_address
    }

    pub fn depth(&self) -> u32 {
        self.evm.input.depth as u32
    }

    pub fn charge(&mut self, gas: u64) -> Flow<()> {
        self.evm.gas.record_regular_cost(gas).then_some(()).ok_or(OUT_OF_GAS)
    }

    pub fn request(&mut self, operation: Operation, contract: Address, key: &[u8], value: &[u8]) -> Flow<Bytes> {
        let subject = Subject { contract, depth: self.depth(), is_static: self.evm.runtime_flag.is_static };
        subject.request(self.at, &mut self.evm.gas, operation, key, value)
    }

    /// Copies `data` to the start of the EVM memory, and returns its size. The quadratic price of that memory bounds
    /// the data that frames can pass to each other.
    pub fn stage(&mut self, data: &[u8]) -> Flow<U256> {
        self.evm.resize_memory(self.ctx.gas_params(), 0, data.len()).map_err(Exit::Evm)?;
        self.evm.memory.set(0, data);
        Ok(U256::from(data.len()))
    }

    /// Executes one EVM instruction at its usual price. The first operand is the top of the stack.
    pub fn execute(&mut self, opcode: u8, operands: &[U256]) -> Flow<()> {
        self.evm.stack.data_mut().extend(operands.iter().rev());
        self.report(opcode)?;
        let gas_before = self.evm.gas.remaining();
        let instruction = self.instructions.instruction_table()[usize::from(opcode)];
        let ran = match self.charge(self.instructions.gas_table()[usize::from(opcode)].into()) {
            Ok(()) => instruction.execute(InstructionContext { interpreter: self.evm, host: self.ctx }),
            Err(_) => Err(InstructionResult::OutOfGas),
        };
        if self.is_traced {
            trace_step::tell_ran(&self.at, self.evm, gas_before, ran);
        }
        ran.map_err(Exit::Evm)
    }

    /// Takes the result of the last instruction. Tracers read a result at the next instruction, so they see a POP.
    pub fn pop(&mut self) -> Flow<U256> {
        self.report(POP)?;
        if self.is_traced {
            (self.at.table.instruction_ran)(self.at.host, 0, 0);
        }
        self.evm.stack.pop().map_err(Exit::Evm)
    }

    pub fn evaluate(&mut self, opcode: u8, operands: &[U256]) -> Flow<U256> {
        self.execute(opcode, operands)?;
        self.pop()
    }

    /// Emits a log. `topics` has at most four elements.
    pub fn log(&mut self, topics: &[U256], data: &[u8]) -> Flow<()> {
        let range = [U256::ZERO, self.stage(data)?];
        self.execute(revm::bytecode::opcode::LOG0 + topics.len() as u8, &[&range, topics].concat())
    }

    fn report(&self, opcode: u8) -> Flow<()> {
        let continues = !self.is_traced || trace_step::tell_instruction(&self.at, self.evm, self.depth(), opcode);
        continues.then_some(()).ok_or(Exit::StoppedByTracer)
    }
}
