// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! Assembles the metered module. It imports only `hanse.host` and `hanse.memory`, which keeps instantiation cheap, and
//! exports the entry points, the counters `ink` and `stack`, and `reset_globals`. Each original import becomes a
//! function that passes its own index and its arguments to `hanse.host`.

use crate::prices::BULK_BYTE_INK;
use crate::sections::{self, Sections, global_type};
use wasm_encoder::ValType::{I32, I64};
use wasm_encoder::{
    BlockType, CodeSection, ConstExpr, ElementSection, Elements, EntityType, ExportKind, ExportSection, FuncType,
    Function, FunctionSection, GlobalSection, ImportSection, MemoryType, RawSection, RefType, TableSection, TableType,
    TypeSection,
};

/// The import index with which `memory.grow` calls the host.
pub const GROW: i32 = -1;
const HOST_FUNCTION: u32 = 0;
const HOST_ARGUMENTS: usize = 7;

/// The globals and functions that follow the module's own.
pub struct Indices {
    pub ink: u32,
    pub stack: u32,
    pub memory_grow: u32,
    pub memory_copy: u32,
    pub memory_fill: u32,
    reset_globals: u32,
}

impl Indices {
    pub fn of(module: &Sections) -> Self {
        let ink = module.globals.len() as u32;
        let memory_grow = function_index(module.function_types.len() as u32);
        let [memory_copy, memory_fill, reset_globals] = [1, 2, 3].map(|offset| memory_grow + offset);
        Indices { ink, stack: ink + 1, memory_grow, memory_copy, memory_fill, reset_globals }
    }
}

/// Returns a function's index in the metered module, where `hanse.host` comes first.
pub fn function_index(original: u32) -> u32 {
    original + 1
}

pub fn encode(module: &Sections) -> Vec<u8> {
    let indices = Indices::of(module);
    let mut out = wasm_encoder::Module::new();
    declare_functions(module, &mut out);
    if let Some(minimum) = module.table_size {
        let table = TableType { element_type: RefType::FUNCREF, table64: false, minimum, maximum: None, shared: false };
        out.section(TableSection::new().table(table));
    }

    let mut globals = GlobalSection::new();
    let counter = (global_type(I64, true), 0);
    for &(ty, value) in module.globals.iter().chain([&counter, &counter]) {
        let value = if ty.val_type == I32 { ConstExpr::i32_const(value as i32) } else { ConstExpr::i64_const(value) };
        globals.global(ty, &value);
    }
    let mut exports = ExportSection::new();
    exports.export("ink", ExportKind::Global, indices.ink).export("stack", ExportKind::Global, indices.stack);
    exports.export("reset_globals", ExportKind::Func, indices.reset_globals);
    for &(name, function) in &module.entry_points {
        exports.export(name, ExportKind::Func, function_index(function));
    }
    let mut elements = ElementSection::new();
    for (offset, functions) in &module.elements {
        let functions = functions.iter().copied().map(function_index).collect();
        elements.active(None, &ConstExpr::i32_const(*offset as i32), Elements::Functions(functions));
    }
    out.section(&globals).section(&exports).section(&elements).section(&code_section(module, &indices));
    if let Some(data) = module.data_section {
        out.section(&RawSection { id: sections::DATA, data });
    }
    out.finish()
}

/// Writes the type, import and function sections.
fn declare_functions(module: &Sections, out: &mut wasm_encoder::Module) {
    let mut types = TypeSection::new();
    for ty in &module.types {
        types.ty().func_type(ty);
    }
    let [host_type, grow_type, bulk_type, reset_type] = [0, 1, 2, 3].map(|index| types.len() + index);
    types.ty().function([&[I32][..], &[I64; HOST_ARGUMENTS]].concat(), [I64]);
    types.ty().function([I32], [I32]);
    types.ty().function([I32; 3], []);
    types.ty().function([], []);

    let minimum = module.initial_pages.into();
    let memory = MemoryType { minimum, maximum: None, memory64: false, shared: false, page_size_log2: None };
    let mut imports = ImportSection::new();
    imports.import("hanse", "host", EntityType::Function(host_type)).import("hanse", "memory", memory);

    let mut functions = FunctionSection::new();
    for &ty in module.function_types.iter().chain(&[grow_type, bulk_type, bulk_type, reset_type]) {
        functions.function(ty);
    }
    out.section(&types).section(&imports).section(&functions);
}

fn code_section(module: &Sections, indices: &Indices) -> CodeSection {
    let mut code = CodeSection::new();
    for import in 0..module.imports.len() as u32 {
        code.function(&host_call(import as i32, module.function_type(import)));
    }
    for body in &module.bodies {
        code.raw(body);
    }
    let mut copy = bulk_prologue(indices.ink);
    copy.instructions().memory_copy(0, 0).end();
    let mut fill = bulk_prologue(indices.ink);
    fill.instructions().memory_fill(0).end();
    code.function(&host_call(GROW, &FuncType::new([I32], [I32]))).function(&copy).function(&fill);
    code.function(&reset_globals(module));
    code
}

/// Returns a function that restores the initial values of the module's own globals.
fn reset_globals(module: &Sections) -> Function {
    let mut function = Function::new([]);
    let mut sink = function.instructions();
    for (index, &(ty, value)) in (0..).zip(&module.globals).filter(|(_, global)| global.0.mutable) {
        match ty.val_type {
            I32 => sink.i32_const(value as i32).global_set(index),
            _ => sink.i64_const(value).global_set(index),
        };
    }
    sink.end();
    function
}

fn host_call(import: i32, ty: &FuncType) -> Function {
    let mut function = Function::new([]);
    let mut sink = function.instructions();
    sink.i32_const(import);
    for index in 0..HOST_ARGUMENTS {
        match ty.params().get(index) {
            Some(I32) => sink.local_get(index as u32).i64_extend_i32_u(),
            Some(_) => sink.local_get(index as u32),
            None => sink.i64_const(0),
        };
    }
    sink.call(HOST_FUNCTION);
    match ty.results() {
        [] => sink.drop().end(),
        [I32] => sink.i32_wrap_i64().end(),
        _ => sink.end(),
    };
    function
}

/// Starts a function that charges for the length in its third parameter, then pushes all three parameters.
fn bulk_prologue(ink: u32) -> Function {
    let mut function = Function::new([]);
    let mut sink = function.instructions();
    sink.global_get(ink).local_get(2).i64_extend_i32_u().i64_const(BULK_BYTE_INK as i64).i64_mul().i64_sub();
    sink.global_set(ink).global_get(ink).i64_const(0).i64_lt_s().if_(BlockType::Empty).unreachable().end();
    sink.local_get(0).local_get(1).local_get(2);
    function
}
