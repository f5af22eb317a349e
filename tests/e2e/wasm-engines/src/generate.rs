// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! usage: generate IMPORTS.wasm < RANDOM_BYTES > MODULE.wasm
//!
//! Generates a module with wasm-smith. It imports some of what IMPORTS.wasm imports, and exports nothing.

use std::io::{Read, Write};

fn main() {
    let mut random = Vec::new();
    std::io::stdin().read_to_end(&mut random).unwrap();
    let config = wasm_smith::Config {
        available_imports: Some(std::fs::read(std::env::args().nth(1).unwrap()).unwrap()),
        disallow_traps: random[0] % 4 != 0,
        min_types: 8,
        min_funcs: 12,
        max_funcs: 16,
        max_instructions: 1000,
        min_memories: 1,
        max_memory32_bytes: 4 << 16,
        memory_max_size_required: true,
        max_table_elements: 16,
        max_exports: 0,
        allow_floats: false,
        allow_start_export: false,
        // This would bring passive segments too. modules.mjs covers memory.copy and memory.fill.
        bulk_memory_enabled: false,
        exceptions_enabled: false,
        extended_const_enabled: false,
        gc_enabled: false,
        memory64_enabled: false,
        multi_value_enabled: false,
        reference_types_enabled: false,
        relaxed_simd_enabled: false,
        saturating_float_to_int_enabled: false,
        simd_enabled: false,
        tail_call_enabled: false,
        threads_enabled: false,
        ..Default::default()
    };
    let module = wasm_smith::Module::new(config, &mut arbitrary::Unstructured::new(&random[1..])).unwrap();
    std::io::stdout().write_all(&module.to_bytes()).unwrap();
}
