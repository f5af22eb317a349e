// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! All prices. Each covers the slowest use of its operation: cache misses, mispredicted branches and page faults.
//! bench/wasm-gas.mjs measures them against EVM code.

use crate::limits;
use crate::sections::{self, Sections};
use wasmparser::BinaryReader;

pub const INK_PER_GAS: u64 = 10_000;
/// One page of memory, initial or grown.
pub const PAGE_INK: u64 = 600 * INK_PER_GAS;
/// Any `Stop::Host` or `Stop::Grow`.
pub const HOST_CALL_INK: u64 = 5 * INK_PER_GAS;
/// A byte that crosses between the module's memory and the host.
pub const HOST_BYTE_INK: u64 = 80;

/// A byte of `memory.copy` or `memory.fill`.
pub const BULK_BYTE_INK: u64 = 25;
/// A parameter or local, on entry to its function.
pub const LOCAL_INK: u64 = 50;
/// A `block`, `loop` or `if` with a result costs this much more.
pub const BLOCK_RESULT_INK: u64 = 700;
/// The charge at the start of a run.
pub const RUN_INK: u64 = 1_500;
/// A run absorbs further segments up to this price.
pub const MERGED_RUN_INK_MAX: u64 = 100_000;

/// Returns the price of the instruction that `code` starts with, or `None` if the instruction is not allowed.
#[inline]
pub fn instruction_ink(code: &[u8]) -> Option<u64> {
    Some(match code {
        [0x00..=0x03 | 0x0b, ..] => 0,                    // unreachable, nop, block, loop, end
        [0x1a | 0x20 | 0x41 | 0x42, ..] => 200,           // drop, local.get, const
        [0x04 | 0x05 | 0x0c | 0x0d | 0x0f, ..] => 1_500,  // if, else, br, br_if, return
        [0x1b, ..] | [0x1c, 1, 0x7e | 0x7f, ..] => 1_500, // select
        [0x0e | 0x10, ..] => 5_000,                       // br_table, call
        [0x11, ..] => 10_000,                             // call_indirect
        [0x28 | 0x29 | 0x2c..=0x35, ..] => 12_000,        // loads
        [0x36 | 0x37 | 0x3a..=0x3e, ..] => 4_000,         // stores
        [0x3f | 0x40, ..] => 1_500,                       // memory.size, memory.grow
        [0x6d..=0x70 | 0x7f..=0x82, ..] => 3_500,         // div, rem
        [0x21..=0x24, ..] => 700,                         // local.set, local.tee, globals
        [0x45..=0x5a | 0x67..=0x8a, ..] => 700,           // comparisons, other arithmetic
        [0xa7 | 0xac | 0xad | 0xc0..=0xc4, ..] => 700,    // wrap, extend
        [0xfc, 10 | 11, ..] => 25_000,                    // memory.copy, memory.fill
        _ => return None,
    })
}

pub fn instance_ink(module: &Sections) -> u64 {
    let entities = module.function_types.len() + module.globals.len();
    let segments = (module.elements.len() + module.data_segments.len()) as u64;
    300 * INK_PER_GAS
        + 10_000 * entities as u64
        + 30_000 * segments
        + 500 * module.table_size.unwrap_or(0)
        + 3_000 * module.element_count
        + BULK_BYTE_INK * module.data_bytes as u64
}

/// Returns the gas that covers `load`, whether it succeeds or not. Reads only section headers, and accepts any bytes.
pub fn load_gas(module: &[u8]) -> u64 {
    let mut gas = 1_500 + module.len() as u64 / 16;
    let mut reader = BinaryReader::new(module.get(sections::HEADER.len()..).unwrap_or_default(), 0);
    for _ in 0..limits::SECTIONS.max {
        let (Ok(id), Ok(mut section)) = (reader.read_u8(), reader.read_reader()) else { break };
        let size = section.bytes_remaining() as u64;
        let entries = u64::from(section.read_var_u32().unwrap_or(0)).min(size);
        gas += match id {
            sections::CUSTOM => 0,
            sections::DATA => 10 * entries,
            sections::IMPORT | sections::CODE => 3 * size + 30 * entries,
            sections::FUNCTION => size,
            _ => 2 * size + 15 * entries,
        };
    }
    gas
}
