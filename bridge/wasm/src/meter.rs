// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! Validates a function body and inserts the code that counts ink and stack slots.
//!
//! The body is cut into segments at control instructions, and segments are merged into runs. A run is paid for in full
//! at its start. Every path to a segment passes the start of its run, and passes it again before the segment can
//! repeat, so no instruction executes unpaid. The result has this shape:
//!
//! ```text
//! block                 ;; a counter that drops below zero branches here
//!   take stack slots
//!   block (result ...)  ;; replaces the function's own label
//!     the body, with a charge before each run
//!   end
//!   release stack slots
//!   return
//! end
//! unreachable
//! ```

use crate::rewrite::{self, Indices};
use crate::sections::{Error, Sections, expect_end, read_value_type, reject};
use crate::{limits, prices};
use wasm_encoder::{BlockType, Encode, InstructionSink, ValType};
use wasmparser::{BinaryReader, FuncValidator, FunctionBody, Operator, ValidatorResources};

const BLOCK: u8 = 0x02;
const LOOP: u8 = 0x03;
const IF: u8 = 0x04;
const ELSE: u8 = 0x05;
pub const END: u8 = 0x0b;
const BR_IF: u8 = 0x0d;
const BR_TABLE: u8 = 0x0e;
const RETURN: u8 = 0x0f;
const CALL: u8 = 0x10;
const CALL_INDIRECT: u8 = 0x11;
const MEMORY_GROW: u8 = 0x40;
const NO_RESULT: u8 = 0x40;

type Validator = FuncValidator<ValidatorResources>;

/// A segment or a run.
#[derive(Clone, Copy, Default)]
struct Span {
    /// The offset of its first instruction in `Body::code`.
    start: usize,
    /// The number of blocks that are open there.
    depth: u32,
    ink: u64,
}

#[derive(Default)]
struct Body {
    /// The rewritten instructions, without charges.
    code: Vec<u8>,
    runs: Vec<Span>,
    segment: Span,
    /// The run that `segment` may join.
    current_run: Option<usize>,
    /// For each open block, the run that was current when it opened.
    outer_runs: Vec<Option<usize>>,
    operands_max: u32,
    has_calls: bool,
}

impl Body {
    fn push(&mut self, instruction: &[u8], ink: u64, indices: &Indices) -> Result<(), Error> {
        let mut sink = InstructionSink::new(&mut self.code);
        match instruction {
            [RETURN] => _ = sink.br(self.segment.depth),
            [CALL, index @ ..] => _ = sink.call(rewrite::function_index(BinaryReader::new(index, 0).read_var_u32()?)),
            [MEMORY_GROW, ..] => _ = sink.call(indices.memory_grow),
            [0xfc, 10, ..] => _ = sink.call(indices.memory_copy),
            [0xfc, 11, ..] => _ = sink.call(indices.memory_fill),
            _ => self.code.extend_from_slice(instruction),
        }
        self.segment.ink += ink;
        match instruction[0] {
            CALL | CALL_INDIRECT => self.has_calls = true,
            opcode @ (BLOCK | LOOP | IF | ELSE | END | BR_IF) => self.end_segment(opcode),
            _ => {}
        }
        Ok(())
    }

    fn end_segment(&mut self, opcode: u8) {
        let ink = self.segment.ink;
        match self.current_run {
            _ if ink == 0 => {}
            Some(run) if self.runs[run].ink + ink <= prices::MERGED_RUN_INK_MAX => self.runs[run].ink += ink,
            _ => {
                self.current_run = Some(self.runs.len());
                self.runs.push(Span { ink: ink + prices::RUN_INK, ..self.segment });
            }
        }
        match opcode {
            BLOCK | IF => self.outer_runs.push(self.current_run),
            LOOP => self.outer_runs.push(self.current_run.take()),
            ELSE => self.current_run = self.outer_runs.last().copied().flatten(),
            END => self.current_run = self.outer_runs.pop().flatten(),
            _ => {}
        }
        self.segment = Span { start: self.code.len(), depth: self.outer_runs.len() as u32, ink: 0 };
    }

    /// Appends the metered instructions to `out`. The i64 local after the function's own `locals` is scratch space.
    fn encode(&self, out: &mut Vec<u8>, locals: u32, result: BlockType, indices: &Indices) {
        let subtract = |out: &mut Vec<u8>, counter: u32, amount: i64, trap_label: u32| {
            let mut sink = InstructionSink::new(out);
            sink.global_get(counter).i64_const(-amount).i64_add().local_tee(locals).global_set(counter);
            sink.local_get(locals).i64_const(0).i64_lt_s().br_if(trap_label);
        };
        let slots = i64::from(limits::FRAME_SLOTS + locals + self.operands_max);
        InstructionSink::new(out).block(BlockType::Empty);
        if self.has_calls {
            subtract(out, indices.stack, slots, 0);
        }
        InstructionSink::new(out).block(result);
        let mut copied = 0;
        for run in &self.runs {
            out.extend_from_slice(&self.code[copied..run.start]);
            copied = run.start;
            subtract(out, indices.ink, run.ink as i64, run.depth + 1);
        }
        out.extend_from_slice(&self.code[copied..]);
        let mut sink = InstructionSink::new(out);
        if self.has_calls {
            sink.global_get(indices.stack).i64_const(slots).i64_add().global_set(indices.stack);
        }
        sink.return_().end().unreachable().end();
    }
}

/// Validates a function and returns its metered body, including the declarations of locals, and its number of runs.
pub fn meter_function(
    module: &Sections,
    function: &FunctionBody,
    validator: &mut Validator,
) -> Result<(Vec<u8>, u32), Error> {
    let bytes = function.as_bytes();
    limits::FUNCTION_SIZE.check(bytes.len() as u64)?;
    let indices = Indices::of(module);
    let mut reader = function.get_binary_reader();
    let mut out = Vec::with_capacity(2 * bytes.len() + 80);
    copy_locals(&mut reader, validator, &mut out)?;

    let mut body = Body { code: Vec::with_capacity(bytes.len() + 16), ..Body::default() };
    body.segment.ink = prices::LOCAL_INK * u64::from(validator.len_locals());
    while validator.control_stack_height() > 0 {
        let rest = &bytes[bytes.len() - reader.bytes_remaining()..];
        let offset = reader.original_position();
        let ink = check_instruction(rest, offset, validator.index())?;
        if !matches!(reader.visit_operator(&mut validator.visitor(offset)), Ok(Ok(()))) {
            let index = validator.index();
            return reject(format!("the module is malformed: function {index} is invalid at offset {offset:#x}"));
        }
        body.push(&rest[..reader.original_position() - offset], ink, &indices)?;
        body.operands_max = body.operands_max.max(validator.operand_stack_height());
        limits::OPERANDS.check(body.operands_max)?;
        limits::NESTING.check(body.segment.depth)?;
    }
    expect_end(&reader)?;
    validator.finish(reader.original_position())?;

    let result = module.function_type(validator.index()).results().first();
    body.encode(
        &mut out,
        validator.len_locals(),
        result.map_or(BlockType::Empty, |ty| BlockType::Result(*ty)),
        &indices,
    );
    Ok((out, body.runs.len() as u32))
}

/// Copies the declarations of locals and adds one i64.
fn copy_locals(reader: &mut BinaryReader, validator: &mut Validator, out: &mut Vec<u8>) -> Result<(), Error> {
    let groups = reader.read_var_u32()?;
    limits::LOCALS.check(groups)?;
    (groups + 1).encode(out);
    for _ in 0..groups {
        let count = reader.read_var_u32()?;
        limits::LOCALS.check(u64::from(validator.len_locals()) + u64::from(count))?;
        count.encode(out);
        read_value_type(&mut reader.clone())?.encode(out);
        validator.define_locals(reader.original_position(), count, reader.read()?)?;
    }
    1u32.encode(out);
    ValType::I64.encode(out);
    Ok(())
}

/// Checks that the instruction at the start of `code` is allowed, and returns its price.
fn check_instruction(code: &[u8], offset: usize, function: u32) -> Result<u64, Error> {
    let Some(ink) = prices::instruction_ink(code) else {
        let name = describe_instruction(code)?;
        return reject(format!("function {function} uses {name} at offset {offset:#x}, which is not allowed"));
    };
    let mut immediates = BinaryReader::new(&code[1..], offset + 1);
    match code {
        [BLOCK | LOOP | IF, result, ..] if *result != NO_RESULT => {
            read_value_type(&mut immediates)?;
            return Ok(ink + prices::BLOCK_RESULT_INK);
        }
        [BR_TABLE, ..] => limits::BRANCH_TARGETS.check(immediates.read_var_u32()?)?,
        _ => {}
    }
    Ok(ink)
}

#[cold]
fn describe_instruction(code: &[u8]) -> Result<String, Error> {
    let operator = match code {
        [0x06..=0x0a | 0x18 | 0x19 | 0x1f, ..] => return Ok("an exception-handling instruction".into()),
        [0xfb, ..] => return Ok("a garbage-collection instruction".into()),
        [0xfd, ..] => return Ok("a SIMD instruction".into()),
        [0xfe, ..] => return Ok("an atomic instruction".into()),
        [0xd3..=0xfa, ..] => return Err(Error::Malformed),
        _ => BinaryReader::new(code, 0).read_operator()?,
    };
    macro_rules! visitor_name {
        ($(@$proposal:ident $op:ident $({ $($fields:tt)* })? => $visit:ident $arity:tt)*) => {
            match operator {
                $(Operator::$op { .. } => stringify!($visit),)*
                _ => return Err(Error::Malformed),
            }
        };
    }
    let name = wasmparser::for_each_operator!(visitor_name).trim_start_matches("visit_");
    let kind = if name.contains("f32") || name.contains("f64") { "floating-point instruction" } else { "instruction" };
    Ok(match name.split_once('_') {
        Some(("return" | "call", _)) | None => format!("the {kind} {name}"),
        Some(("typed", _)) => "select with a type other than i32 or i64".into(),
        Some((prefix, rest)) => format!("the {kind} {prefix}.{rest}"),
    })
}
