// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! Reports one instruction to the host's tracer, before and after it runs. EVM and WebAssembly frames both use this.
use crate::abi::{HostRef, Instruction};
use revm::context_interface::result::HaltReason;
use revm::interpreter::{
    FrameInput, InstructionResult, Interpreter, InterpreterAction, SuccessOrHalt,
    interpreter::EthInterpreter,
    interpreter_types::{Jumps, LoopControl, ReturnData},
};
use revm::primitives::U256;

fn halt_code(result: InstructionResult) -> i32 {
    match SuccessOrHalt::<HaltReason>::from(result) {
        SuccessOrHalt::Halt(reason) => crate::outcome::halt_code(&reason),
        _ => 0,
    }
}

/// What the instruction took. A call's gas counts, as it does in what others trace; a creation's does not.
fn cost_of(interpreter: &mut Interpreter<EthInterpreter>, gas_before: u64) -> u64 {
    // What cannot be paid is subtracted all the same, below zero.
    let cost = gas_before.wrapping_sub(interpreter.gas.remaining());
    match interpreter.bytecode.action() {
        Some(InterpreterAction::NewFrame(FrameInput::Create(create))) => cost - create.gas_limit(),
        _ => cost,
    }
}

pub fn tell_ran(at: &HostRef, interpreter: &mut Interpreter, gas_before: u64, ran: Result<(), InstructionResult>) {
    (at.table.instruction_ran)(at.host, cost_of(interpreter, gas_before), ran.err().map_or(0, halt_code));
}

pub fn tell_instruction(at: &HostRef, interpreter: &Interpreter<EthInterpreter>, depth: u32, opcode: u8) -> bool {
    let memory = interpreter.memory.context_memory();
    let returned = interpreter.return_data.buffer();
    let stack: &[U256] = interpreter.stack.data();
    let instruction = Instruction {
        pc: interpreter.bytecode.pc() as u64,
        gas: interpreter.gas.remaining(),
        refund: interpreter.gas.refunded(),
        stack: stack.as_ptr(),
        stack_size: stack.len(),
        memory: memory.as_ptr(),
        memory_size: memory.len(),
        returned: returned.as_ptr(),
        returned_size: returned.len(),
        contract: interpreter.input.target_address,
        depth,
        opcode,
    };
    (at.table.instruction)(at.host, &instruction) != 0
}
