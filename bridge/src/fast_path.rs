// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! Runs the most frequent instructions with the program counter, gas and stack pointer in CPU registers. revm's own loop
//! keeps them in memory and calls a function for each instruction.
//!
//! Only instructions that succeed, cost a fixed amount of gas and need no host run here. In every other case the fast
//! path stops in front of the instruction and revm runs it, so revm alone decides failures, memory expansion and
//! everything that differs between the forks since Shanghai. Runs that trace instructions bypass this file;
//! `src/computing/vm/fast_path_test.cpp` compares the two.
use revm::bytecode::{JumpTable, opcode::*};
use revm::interpreter::instructions::{GasTable, gas_table, i256::i256_cmp};
use revm::interpreter::{Interpreter, STACK_LIMIT, interpreter_types::Jumps};
use revm::primitives::U256;

const COSTS: GasTable = gas_table();
/// The gas of the most expensive step. With less gas than this, revm runs every instruction.
const STEP_GAS_MAX: u64 = cost(PUSH2) + cost(JUMPI) + cost(JUMPDEST);

const fn cost(opcode: u8) -> u64 {
    COSTS[opcode as usize] as u64
}

/// Advances the interpreter to the next instruction that revm has to run. The fork must be Shanghai or later.
#[inline(always)]
pub fn advance(interpreter: &mut Interpreter) {
    let Some(jumps) = interpreter.bytecode.legacy_jump_table() else { return };
    let code = interpreter.bytecode.bytecode_ptr();
    let stack = interpreter.stack.data_mut();
    assert!(stack.capacity() >= STACK_LIMIT);
    let bottom = stack.as_mut_ptr();
    let mut frame = Frame {
        next: code.wrapping_add(interpreter.bytecode.pc()),
        gas: interpreter.gas.remaining(),
        top: bottom.wrapping_add(stack.len()),
        bottom,
        memory: &mut interpreter.memory.context_memory_mut(),
        code,
        jumps,
    };
    while frame.gas >= STEP_GAS_MAX && frame.step().is_some() {}
    // SAFETY: `top` is within the capacity, and every item below it has been written.
    unsafe { stack.set_len(frame.top.offset_from(bottom) as usize) };
    interpreter.gas.set_remaining(frame.gas);
    let pc = frame.next.addr() - code.addr();
    interpreter.bytecode.absolute_jump(pc);
}

/// A method that returns `None` leaves the frame in front of an instruction of which nothing has been executed.
struct Frame<'a> {
    /// Always points to an opcode. revm pads code, so that each PUSH has its whole operand and the last opcode is STOP.
    next: *const u8,
    gas: u64,
    /// One past the stack's last item.
    top: *mut U256,
    bottom: *mut U256,
    /// The memory that the frame has paid for.
    memory: &'a mut [u8],
    code: *const u8,
    jumps: &'a JumpTable,
}

#[inline(always)]
fn as_index(word: U256) -> Option<usize> {
    let [low, a, b, c] = word.into_limbs();
    usize::try_from(low).ok().filter(|_| a | b | c == 0)
}

#[inline(always)]
fn is_zero(word: U256) -> bool {
    let [a, b, c, d] = word.into_limbs();
    a | b | c | d == 0
}

#[inline(always)]
fn is_less(a: U256, b: U256) -> bool {
    a.overflowing_sub(b).1
}

#[inline(always)]
fn as_shift(word: U256) -> Option<usize> {
    as_index(word).filter(|bits| *bits < 256)
}

impl Frame<'_> {
    #[inline(always)]
    fn step(&mut self) -> Option<()> {
        match self.opcode_at(0) {
            ADD => self.binary(ADD, U256::wrapping_add),
            MUL => self.binary(MUL, U256::wrapping_mul),
            SUB => self.binary(SUB, U256::wrapping_sub),
            DIV => self.binary(DIV, |a, b| if is_zero(b) { b } else { a / b }),
            MOD => self.binary(MOD, |a, b| if is_zero(b) { b } else { a % b }),
            LT => self.binary(LT, |a, b| U256::from(is_less(a, b))),
            GT => self.binary(GT, |a, b| U256::from(is_less(b, a))),
            SLT => self.binary(SLT, |a, b| U256::from(i256_cmp(&a, &b).is_lt())),
            SGT => self.binary(SGT, |a, b| U256::from(i256_cmp(&a, &b).is_gt())),
            EQ => self.binary(EQ, |a, b| U256::from(is_zero(a ^ b))),
            ISZERO => self.unary(ISZERO, |a| U256::from(is_zero(a))),
            AND => self.binary(AND, |a, b| a & b),
            OR => self.binary(OR, |a, b| a | b),
            XOR => self.binary(XOR, |a, b| a ^ b),
            NOT => self.unary(NOT, |a| !a),
            SHL => self.binary(SHL, |bits, a| as_shift(bits).map_or(U256::ZERO, |bits| a << bits)),
            SHR => self.binary(SHR, |bits, a| as_shift(bits).map_or(U256::ZERO, |bits| a >> bits)),
            POP => self.pop(),
            MLOAD => self.mload(),
            MSTORE => self.mstore(),
            JUMP => self.jump(),
            JUMPI => self.jumpi(),
            JUMPDEST => self.finish(JUMPDEST),
            PUSH0 => self.push_operand::<0>(),
            PUSH1 => self.push_operand::<1>(),
            PUSH2 => self.push_and_jump().or_else(|| self.push_operand::<2>()),
            PUSH3 => self.push_operand::<3>(),
            PUSH4 => self.push_operand::<4>(),
            PUSH8 => self.push_operand::<8>(),
            PUSH16 => self.push_operand::<16>(),
            PUSH20 => self.push_operand::<20>(),
            PUSH32 => self.push_operand::<32>(),
            // Ranges would compile to comparisons behind the jump table.
            opcode @ (DUP1 | DUP2 | DUP3 | DUP4 | DUP5 | DUP6 | DUP7 | DUP8 | DUP9 | DUP10 | DUP11 | DUP12 | DUP13
            | DUP14 | DUP15 | DUP16) => self.dup(usize::from(opcode - DUP1)),
            opcode @ (SWAP1 | SWAP2 | SWAP3 | SWAP4 | SWAP5 | SWAP6 | SWAP7 | SWAP8 | SWAP9 | SWAP10 | SWAP11
            | SWAP12 | SWAP13 | SWAP14 | SWAP15 | SWAP16) => self.swap(usize::from(opcode - SWAP1) + 1),
            _ => None,
        }
    }

    /// `offset` is zero, or the size of the PUSH instruction at `next`.
    #[inline(always)]
    fn opcode_at(&self, offset: usize) -> u8 {
        // SAFETY: see `next`.
        unsafe { *self.next.add(offset) }
    }

    /// The operand of the PUSH instruction at `next`, which has `SIZE` bytes.
    #[inline(always)]
    fn operand<const SIZE: usize>(&self) -> [u8; SIZE] {
        // SAFETY: see `next`.
        unsafe { *self.next.add(1).cast() }
    }

    #[inline(always)]
    fn finish(&mut self, opcode: u8) -> Option<()> {
        self.gas -= cost(opcode);
        self.next = self.next.wrapping_add(1);
        Some(())
    }

    #[inline(always)]
    fn item(&mut self, depth: usize) -> Option<&mut U256> {
        let size = self.top.addr() - self.bottom.addr();
        // SAFETY: the items between `bottom` and `top` are initialised.
        (depth * size_of::<U256>() < size).then(|| unsafe { &mut *self.top.sub(depth + 1) })
    }

    #[inline(always)]
    fn is_full(&self) -> bool {
        self.top == self.bottom.wrapping_add(STACK_LIMIT)
    }

    /// Removes items that the caller has already accessed.
    #[inline(always)]
    fn discard(&mut self, count: usize) {
        self.top = self.top.wrapping_sub(count);
    }

    /// Volatile reads keep the compiler from using vector loads, which stall on limbs that were just stored separately.
    #[inline(always)]
    fn peek(&mut self, depth: usize) -> Option<U256> {
        let limbs = self.item(depth)?.as_limbs();
        // SAFETY: the pointer comes from a reference.
        let limb = |i: usize| unsafe { core::ptr::read_volatile(&limbs[i]) };
        Some(U256::from_limbs([limb(0), limb(1), limb(2), limb(3)]))
    }

    #[inline(always)]
    fn push(&mut self, word: U256) -> Option<()> {
        if self.is_full() {
            return None;
        }
        // SAFETY: `advance` checked the capacity.
        unsafe { self.top.write(word) };
        self.top = self.top.wrapping_add(1);
        Some(())
    }

    #[inline(always)]
    fn unary(&mut self, opcode: u8, operation: impl FnOnce(U256) -> U256) -> Option<()> {
        *self.item(0)? = operation(self.peek(0)?);
        self.finish(opcode)
    }

    #[inline(always)]
    fn binary(&mut self, opcode: u8, operation: impl FnOnce(U256, U256) -> U256) -> Option<()> {
        let second = self.peek(1)?;
        *self.item(1)? = operation(self.peek(0)?, second);
        self.discard(1);
        self.finish(opcode)
    }

    #[inline(always)]
    fn pop(&mut self) -> Option<()> {
        self.item(0)?;
        self.discard(1);
        self.finish(POP)
    }

    #[inline(always)]
    fn push_operand<const SIZE: usize>(&mut self) -> Option<()> {
        let mut bytes = [0; 32];
        bytes[32 - SIZE..].copy_from_slice(&self.operand::<SIZE>());
        self.push(U256::from_be_bytes(bytes))?;
        self.next = self.next.wrapping_add(SIZE);
        self.finish(PUSH0 + SIZE as u8)
    }

    #[inline(always)]
    fn dup(&mut self, depth: usize) -> Option<()> {
        let word = self.peek(depth)?;
        self.push(word)?;
        self.finish(DUP1)
    }

    #[inline(always)]
    fn swap(&mut self, depth: usize) -> Option<()> {
        let lower = self.peek(depth)?;
        *self.item(depth)? = self.peek(0)?;
        *self.item(0)? = lower;
        self.finish(SWAP1)
    }

    /// The word of memory at the offset on top of the stack.
    #[inline(always)]
    fn memory_word(&mut self) -> Option<&mut [u8; 32]> {
        let offset = as_index(self.peek(0)?)?;
        self.memory.get_mut(offset..)?.first_chunk_mut()
    }

    #[inline(always)]
    fn mload(&mut self) -> Option<()> {
        *self.item(0)? = U256::from_be_bytes(*self.memory_word()?);
        self.finish(MLOAD)
    }

    #[inline(always)]
    fn mstore(&mut self) -> Option<()> {
        *self.memory_word()? = self.peek(1)?.to_be_bytes();
        self.discard(2);
        self.finish(MSTORE)
    }

    /// Completes a jump that takes `popped` items and costs `gas`, and runs the JUMPDEST at its target.
    #[inline(always)]
    fn jump_to(&mut self, target: usize, popped: usize, gas: u64) -> Option<()> {
        if !self.jumps.is_valid(target) {
            return None;
        }
        self.next = self.code.wrapping_add(target);
        self.discard(popped);
        self.gas -= gas;
        self.finish(JUMPDEST)
    }

    #[inline(always)]
    fn jump(&mut self) -> Option<()> {
        let target = as_index(self.peek(0)?)?;
        self.jump_to(target, 1, cost(JUMP))
    }

    #[inline(always)]
    fn jumpi(&mut self) -> Option<()> {
        if is_zero(self.peek(1)?) {
            self.discard(2);
            return self.finish(JUMPI);
        }
        let target = as_index(self.peek(0)?)?;
        self.jump_to(target, 2, cost(JUMPI))
    }

    /// Runs PUSH2 together with a following JUMP or JUMPI, which is how compilers emit jumps to known targets.
    #[inline(always)]
    fn push_and_jump(&mut self) -> Option<()> {
        if self.is_full() {
            return None;
        }
        let target = usize::from(u16::from_be_bytes(self.operand()));
        match self.opcode_at(3) {
            JUMP => self.jump_to(target, 0, cost(PUSH2) + cost(JUMP)),
            JUMPI if is_zero(self.peek(0)?) => {
                self.next = self.next.wrapping_add(3);
                self.discard(1);
                self.gas -= cost(PUSH2);
                self.finish(JUMPI)
            }
            JUMPI => self.jump_to(target, 1, cost(PUSH2) + cost(JUMPI)),
            _ => None,
        }
    }
}
