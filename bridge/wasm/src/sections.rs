// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! The contents of a valid module, and the reasons for rejecting one. `reader` produces both.

use crate::{Import, Interface};
use wasm_encoder::{FuncType, GlobalType, ValType};
use wasmparser::{BinaryReader, BinaryReaderError};

pub const HEADER: &[u8] = b"\0asm\x01\0\0\0";
pub const CUSTOM: u8 = 0;
pub const TYPE: u8 = 1;
pub const IMPORT: u8 = 2;
pub const FUNCTION: u8 = 3;
pub const TABLE: u8 = 4;
pub const MEMORY: u8 = 5;
pub const GLOBAL: u8 = 6;
pub const EXPORT: u8 = 7;
pub const START: u8 = 8;
pub const ELEMENT: u8 = 9;
pub const CODE: u8 = 10;
pub const DATA: u8 = 11;
pub const DATA_COUNT: u8 = 12;

pub enum Error {
    /// The bytes violate the WebAssembly specification. wasmparser's text is dropped because it must not reach receipts.
    Malformed,
    Rejected(String),
}

impl From<BinaryReaderError> for Error {
    fn from(_: BinaryReaderError) -> Self {
        Error::Malformed
    }
}

impl From<String> for Error {
    fn from(reason: String) -> Self {
        Error::Rejected(reason)
    }
}

pub fn reject<T>(reason: impl Into<String>) -> Result<T, Error> {
    Err(Error::Rejected(reason.into()))
}

/// A valid module. Function indices are the original ones, except inside `bodies`.
#[derive(Default)]
pub struct Sections<'a> {
    pub types: Vec<FuncType>,
    pub imports: Vec<Import>,
    /// The type index of each function, starting with the imports.
    pub function_types: Vec<u32>,
    pub table_size: Option<u64>,
    pub initial_pages: u32,
    pub pages_max: u32,
    /// The type and the initial value of each global.
    pub globals: Vec<(GlobalType, i64)>,
    pub entry_points: Vec<(&'a str, u32)>,
    /// The table offset and the functions of each element segment.
    pub elements: Vec<(u32, Vec<u32>)>,
    pub element_count: u64,
    /// The function bodies, already metered.
    pub bodies: Vec<Vec<u8>>,
    pub code_bytes: usize,
    pub data_section: Option<&'a [u8]>,
    /// The memory offset and the bytes of each data segment.
    pub data_segments: Vec<(usize, &'a [u8])>,
    pub data_bytes: usize,
    pub exports_memory: bool,
    pub imports_gas: bool,
}

impl Sections<'_> {
    pub fn function_type(&self, function: u32) -> &FuncType {
        &self.types[self.function_types[function as usize] as usize]
    }

    /// Determines the interface from the exports, and checks that the imports belong to it.
    pub fn interface(&self) -> Result<Interface, String> {
        let exports = |name| self.entry_points.iter().any(|entry| entry.0 == name);
        let (interface, foreign, entries): (_, _, &[(&str, usize, usize)]) = if exports("user_entrypoint") {
            (Interface::Stylus, "bcos", &[("user_entrypoint", 1, 1)])
        } else {
            (Interface::Liquid, "vm_hooks", &[("deploy", 0, 0), ("main", 0, 0), ("hash_type", 0, 1)])
        };
        for &(name, parameters, results) in entries {
            let Some(&(_, function)) = self.entry_points.iter().find(|entry| entry.0 == name) else {
                return Err(
                    "the module must export user_entrypoint (Stylus), or deploy, main and hash_type (Liquid)".into()
                );
            };
            let expected = FuncType::new(vec![ValType::I32; parameters], vec![ValType::I32; results]);
            if *self.function_type(function) != expected {
                return Err(format!("the export {name} must have the type {}", describe(&expected)));
            }
        }
        let imported = self.imports.iter().map(|import| import.interface());
        if imported.chain(self.imports_gas.then_some(Interface::Liquid)).any(|other| other != interface) {
            return Err(format!("a {interface:?} contract cannot import from {foreign}"));
        }
        if !self.exports_memory {
            return Err("the module must export its memory under the name memory".into());
        }
        Ok(interface)
    }
}

pub fn global_type(val_type: ValType, mutable: bool) -> GlobalType {
    GlobalType { val_type, mutable, shared: false }
}

pub fn read_value_type(reader: &mut BinaryReader) -> Result<ValType, Error> {
    let offset = reader.original_position();
    let name = match reader.read_u8()? {
        0x7f => return Ok(ValType::I32),
        0x7e => return Ok(ValType::I64),
        0x7d => "the floating-point type f32",
        0x7c => "the floating-point type f64",
        0x7b => "the SIMD type v128",
        _ => "a reference or multi-value type",
    };
    reject(format!("the module uses {name} at offset {offset:#x}; only i32 and i64 are allowed"))
}

pub fn expect_end(reader: &BinaryReader) -> Result<(), Error> {
    reader.eof().then_some(()).ok_or(Error::Malformed)
}

pub fn describe(ty: &FuncType) -> String {
    let name = |ty: &ValType| if *ty == ValType::I32 { "i32" } else { "i64" };
    let list = |types: &[ValType]| types.iter().map(name).collect::<Vec<_>>().join(", ");
    format!("({}) -> ({})", list(ty.params()), list(ty.results()))
}
