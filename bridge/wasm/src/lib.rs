// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! Validates, meters and runs WebAssembly modules.
//!
//! `load` checks a module (`reader`, `meter`), rewrites it to count its own ink and stack (`meter`, `rewrite`) and
//! compiles the result with wasmi. No result depends on wasmi's fuel or stack limits, or on the cache. Limits, prices
//! and error texts reach receipts, so they are part of the protocol; docs/internals/wasm.md specifies the rules.

mod buffer;
mod cache;
mod idle;
mod imports;
mod instance;
mod limits;
mod meter;
mod prices;
mod reader;
mod rewrite;
mod sections;

use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Arc;

pub use cache::{cache_bytes, load_cached, set_cache_limit};
pub use imports::{Import, LiquidImport, StylusImport};
pub use instance::{Entry, Instance, Stop, Trap};
pub use limits::{MODULE_SIZE_MAX, PAGES_MAX};
pub use prices::{HOST_BYTE_INK, HOST_CALL_INK, INK_PER_GAS, PAGE_INK, load_gas};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Interface {
    Stylus = 1,
    Liquid = 2,
}

/// A compiled module. Any number of threads may instantiate it at the same time.
pub struct Module {
    pub interface: Interface,
    /// The number of functions that the module defines.
    pub functions: u32,
    pub initial_pages: u32,
    /// The price of `Instance::new`, excluding pages.
    pub instance_ink: u64,
    pages_max: u32,
    imports: Vec<Import>,
    compiled: wasmi::Module,
    /// The memory offset and the bytes of each data segment.
    data_segments: Vec<(usize, Box<[u8]>)>,
    /// An upper estimate of the heap memory that this value keeps.
    heap_bytes: usize,
}

/// Validates, meters and compiles a module. The error names the instruction, import or limit that is the cause.
pub fn load(module: &[u8]) -> Result<Arc<Module>, String> {
    let sections = reader::read(module)?;
    let interface = sections.interface()?;
    let metered = rewrite::encode(&sections);
    Ok(Arc::new(Module {
        interface,
        functions: sections.bodies.len() as u32,
        initial_pages: sections.initial_pages,
        instance_ink: prices::instance_ink(&sections),
        pages_max: sections.pages_max,
        compiled: compile(&metered)?,
        data_segments: sections.data_segments.iter().map(|&(offset, bytes)| (offset, bytes.into())).collect(),
        heap_bytes: estimate_heap_bytes(&sections, metered.len()),
        imports: sections.imports,
    }))
}

/// Returns the rewritten module that `load` compiles, which any other engine can run with the same results.
pub fn metered_module(module: &[u8]) -> Result<Vec<u8>, String> {
    let sections = reader::read(module)?;
    sections.interface()?;
    Ok(rewrite::encode(&sections))
}

/// wasmi does not report its memory use. It keeps the compiled code, and the buffers in which it translated the largest
/// function. The factors cover the modules of bench/wasm-gas.mjs; ordinary contracts use under half of the result.
fn estimate_heap_bytes(module: &sections::Sections, metered_size: usize) -> usize {
    let largest_body = module.bodies.iter().map(Vec::len).max().unwrap_or(0);
    (96 << 10) + 4 * metered_size + 10 * module.code_bytes + 40 * largest_body - module.data_bytes
}

fn compile(metered: &[u8]) -> Result<wasmi::Module, String> {
    let mut config = wasmi::Config::default();
    config.compilation_mode(wasmi::CompilationMode::Eager);
    // The module's own stack counter runs out long before these limits.
    config.set_max_recursion_depth(limits::STACK_SLOTS as usize);
    config.set_max_stack_height(64 * limits::STACK_SLOTS as usize);
    config.set_min_stack_height(4096);
    config.set_max_cached_stacks(0);
    // An engine never frees code, so each module has its own.
    let engine = wasmi::Engine::new(&config);
    // No valid module is known to fail here. One that hits a bug in wasmi fails on every node, and must not stop them.
    let cause = match catch_unwind(AssertUnwindSafe(|| wasmi::Module::new(&engine, metered))) {
        Ok(Ok(module)) => return Ok(module),
        Ok(Err(error)) => format!("{error:?}"),
        Err(panic) => panic.downcast_ref::<String>().cloned().unwrap_or_default(),
    };
    // A failed allocation affects only this node, so it must not reach a receipt. Only wasmi's text identifies it.
    let is_out_of_memory =
        ["OutOfSystemMemory", "system memory", "failed to alloc"].iter().any(|text| cause.contains(text));
    assert!(!is_out_of_memory, "cannot compile a WebAssembly module: {cause}");
    Err("the module is too complex to compile; split its largest functions".into())
}
