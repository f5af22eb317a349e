// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! The limits on a module. They keep loading linear in the module's size and stay below all of wasmi's own limits.

pub const MODULE_SIZE_MAX: usize = 1 << 20;
pub const PAGES_MAX: u32 = 256;
pub const PAGE_SIZE: usize = 1 << 16;
/// The stack of one instance. A frame takes a slot per parameter, local and operand, plus `FRAME_SLOTS`.
pub const STACK_SLOTS: u32 = 32_768;
pub const FRAME_SLOTS: u32 = 8;

pub struct Limit {
    pub max: u64,
    unit: &'static str,
}

pub const SIZE: Limit = Limit { max: MODULE_SIZE_MAX as u64, unit: "bytes" };
pub const SECTIONS: Limit = Limit { max: 64, unit: "sections" };
pub const TYPES: Limit = Limit { max: 512, unit: "types" };
pub const PARAMETERS: Limit = Limit { max: 32, unit: "parameters in a function type" };
pub const RESULTS: Limit = Limit { max: 1, unit: "results in a function type" };
pub const IMPORTS: Limit = Limit { max: 128, unit: "imports" };
pub const FUNCTIONS: Limit = Limit { max: 4096, unit: "functions" };
pub const TABLES: Limit = Limit { max: 1, unit: "tables" };
pub const TABLE_SIZE: Limit = Limit { max: 4096, unit: "table entries" };
pub const MEMORIES: Limit = Limit { max: 1, unit: "memories" };
pub const PAGES: Limit = Limit { max: PAGES_MAX as u64, unit: "initial memory pages" };
pub const GLOBALS: Limit = Limit { max: 256, unit: "globals" };
pub const EXPORTS: Limit = Limit { max: 1024, unit: "exports" };
pub const ELEMENT_SEGMENTS: Limit = Limit { max: 64, unit: "element segments" };
pub const ELEMENTS: Limit = Limit { max: 4096, unit: "entries in element segments" };
pub const DATA_SEGMENTS: Limit = Limit { max: 1024, unit: "data segments" };
pub const DATA_SEGMENT_SIZE: Limit = Limit { max: 960 << 10, unit: "bytes in a data segment" };
pub const FUNCTION_SIZE: Limit = Limit { max: 256 << 10, unit: "bytes in a function" };
pub const LOCALS: Limit = Limit { max: 4096, unit: "locals in a function" };
pub const OPERANDS: Limit = Limit { max: 1024, unit: "operands on a function's stack" };
pub const NESTING: Limit = Limit { max: 1024, unit: "nested blocks" };
pub const BRANCH_TARGETS: Limit = Limit { max: 4096, unit: "targets in a br_table" };

/// Three bytes can declare thousands of locals, and loading is priced by the byte.
pub fn total_locals(code_bytes: usize) -> Limit {
    Limit { max: LOCALS.max + code_bytes as u64, unit: "locals in total" }
}

/// Each run adds about 25 bytes to the metered module, so this bounds how much larger than the original it can be.
pub fn total_runs(code_bytes: usize) -> Limit {
    Limit { max: FUNCTIONS.max + code_bytes as u64 / 16, unit: "separately metered runs of instructions" }
}

impl Limit {
    #[inline]
    pub fn check(&self, count: impl Into<u64>) -> Result<(), String> {
        let count = count.into();
        if count > self.max {
            return Err(format!("the module has {count} {}; the limit is {}", self.unit, self.max));
        }
        Ok(())
    }
}
