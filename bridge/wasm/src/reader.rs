// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! Reads and validates a module's sections. Our own checks run before wasmparser's validator sees a section, so that
//! the validator's work is bounded and errors name their cause. A module that passes can always be instantiated.

use crate::limits::{self, PAGE_SIZE, PAGES_MAX};
use crate::sections::{
    CODE, CUSTOM, DATA, DATA_COUNT, ELEMENT, EXPORT, FUNCTION, GLOBAL, HEADER, IMPORT, MEMORY, START, TABLE, TYPE,
};
use crate::sections::{Error, Sections, describe, expect_end, global_type, read_value_type, reject};
use crate::{Import, meter};
use wasm_encoder::{FuncType, ValType};
use wasmparser::{
    BinaryReader, ExternalKind, FuncValidatorAllocations, FunctionBody, SectionLimited, TypeRef, Validator,
    WasmFeatures,
};

/// Reference types are enabled only for the padded table index that LLVM writes in `call_indirect`.
const FEATURES: WasmFeatures = WasmFeatures::MUTABLE_GLOBAL
    .union(WasmFeatures::SIGN_EXTENSION)
    .union(WasmFeatures::BULK_MEMORY)
    .union(WasmFeatures::REFERENCE_TYPES);

pub fn read(module: &[u8]) -> Result<Sections<'_>, String> {
    limits::SIZE.check(module.len() as u64)?;
    let Some(contents) = module.strip_prefix(HEADER) else {
        return Err("the code is not a WebAssembly module: it must start with the bytes 0061736d01000000".into());
    };
    let mut validator = Validator::new_with_features(FEATURES);
    validator.version(1, wasmparser::Encoding::Module, &(0..HEADER.len())).expect("the validator is new");
    let mut reader = BinaryReader::new_features(contents, HEADER.len(), FEATURES);
    let mut sections = Sections::default();
    let mut count = 0u32;
    while !reader.eof() {
        count += 1;
        limits::SECTIONS.check(count)?;
        let offset = reader.original_position();
        sections.read_section(&mut reader, &mut validator).map_err(|error| match error {
            Error::Malformed => format!("the module is malformed: the section at offset {offset:#x} is invalid"),
            Error::Rejected(reason) => reason,
        })?;
    }
    validator.end(module.len()).map_err(|_| "the module is malformed: its code or data section is incomplete")?;
    Ok(sections)
}

impl<'a> Sections<'a> {
    fn read_section(&mut self, module: &mut BinaryReader<'a>, validator: &mut Validator) -> Result<(), Error> {
        let id = module.read_u8()?;
        let section = module.read_reader()?;
        let mut reader = section.clone();
        type ReadEntry<'a> = fn(&mut Sections<'a>, &mut BinaryReader<'a>) -> Result<(), Error>;
        let (limit, read_entry): (_, ReadEntry<'a>) = match id {
            CUSTOM => return Ok(()),
            START => return reject("the module has a start function, which is not allowed"),
            CODE => return self.read_code(reader, validator),
            TYPE => (limits::TYPES, Self::read_type),
            IMPORT => (limits::IMPORTS, Self::read_import),
            FUNCTION => (limits::FUNCTIONS, Self::read_function),
            TABLE => (limits::TABLES, Self::read_table),
            MEMORY => (limits::MEMORIES, Self::read_memory),
            GLOBAL => (limits::GLOBALS, Self::read_global),
            EXPORT => (limits::EXPORTS, Self::read_export),
            ELEMENT => (limits::ELEMENT_SEGMENTS, Self::read_element_segment),
            DATA => (limits::DATA_SEGMENTS, Self::read_data_segment),
            DATA_COUNT => (limits::DATA_SEGMENTS, |_, _| Ok(())),
            _ => return reject(format!("the module has a section with the unsupported id {id}")),
        };
        let count = reader.read_var_u32()?;
        limit.check(count)?;
        for _ in 0..count {
            read_entry(self, &mut reader)?;
        }
        expect_end(&reader)?;
        if id == DATA {
            self.data_section = Some(section.clone().read_bytes(section.bytes_remaining())?);
        }
        Ok(match id {
            TYPE => validator.type_section(&SectionLimited::new(section)?),
            IMPORT => validator.import_section(&SectionLimited::new(section)?),
            FUNCTION => validator.function_section(&SectionLimited::new(section)?),
            TABLE => validator.table_section(&SectionLimited::new(section)?),
            MEMORY => validator.memory_section(&SectionLimited::new(section)?),
            GLOBAL => validator.global_section(&SectionLimited::new(section)?),
            EXPORT => validator.export_section(&SectionLimited::new(section)?),
            ELEMENT => validator.element_section(&SectionLimited::new(section)?),
            DATA => validator.data_section(&SectionLimited::new(section)?),
            _ => validator.data_count_section(count, &section.range()),
        }?)
    }

    fn read_type(&mut self, reader: &mut BinaryReader<'a>) -> Result<(), Error> {
        if reader.read_u8()? != 0x60 {
            return reject("the module defines a type that is not a function type");
        }
        let mut read_list = |limit: limits::Limit| -> Result<Vec<ValType>, Error> {
            let count = reader.read_var_u32()?;
            limit.check(count)?;
            (0..count).map(|_| read_value_type(reader)).collect()
        };
        self.types.push(FuncType::new(read_list(limits::PARAMETERS)?, read_list(limits::RESULTS)?));
        Ok(())
    }

    fn read_import(&mut self, reader: &mut BinaryReader<'a>) -> Result<(), Error> {
        let wasmparser::Import { module, name, ty } = reader.read()?;
        match (ty, Import::find(module, name)) {
            (TypeRef::Func(index), Some((import, expected))) => {
                if self.types.get(index as usize) != Some(&expected) {
                    return reject(format!("the import {module}.{name} must have the type {}", describe(&expected)));
                }
                self.imports.push(import);
                self.function_types.push(index);
            }
            // FISCO BCOS adds this counter to the modules that it stores. Here it never runs out.
            (TypeRef::Global(global), _) if (module, name) == ("bcos", "gas") => {
                if !global.mutable || global.content_type != wasmparser::ValType::I64 {
                    return reject("the import bcos.gas must be a mutable i64 global");
                }
                self.imports_gas = true;
                self.globals.push((global_type(ValType::I64, true), i64::MAX));
            }
            _ => return reject(format!("the import {}.{} is not a host function", printable(module), printable(name))),
        }
        Ok(())
    }

    fn read_function(&mut self, reader: &mut BinaryReader<'a>) -> Result<(), Error> {
        self.function_types.push(reader.read_var_u32()?);
        Ok(())
    }

    fn read_table(&mut self, reader: &mut BinaryReader<'a>) -> Result<(), Error> {
        if reader.clone().read_u8()? != 0x70 {
            return reject("the module's table must have the type funcref");
        }
        let table: wasmparser::TableType = reader.read()?;
        limits::TABLE_SIZE.check(table.initial)?;
        self.table_size = Some(table.initial);
        Ok(())
    }

    fn read_memory(&mut self, reader: &mut BinaryReader<'a>) -> Result<(), Error> {
        let memory: wasmparser::MemoryType = reader.read()?;
        if memory.shared || memory.memory64 {
            return reject("the module has a shared or 64-bit memory, which is not allowed");
        }
        limits::PAGES.check(memory.initial)?;
        self.initial_pages = memory.initial as u32;
        self.pages_max = memory.maximum.unwrap_or(u64::MAX).min(PAGES_MAX.into()) as u32;
        Ok(())
    }

    fn read_global(&mut self, reader: &mut BinaryReader<'a>) -> Result<(), Error> {
        let ty = global_type(read_value_type(reader)?, reader.read_u8()? == 1);
        self.globals.push((ty, read_constant(reader)?));
        Ok(())
    }

    fn read_export(&mut self, reader: &mut BinaryReader<'a>) -> Result<(), Error> {
        let wasmparser::Export { name, kind, index } = reader.read()?;
        match (kind, name) {
            (ExternalKind::Memory, "memory") => self.exports_memory = true,
            (ExternalKind::Func, "user_entrypoint" | "deploy" | "main" | "hash_type") => {
                self.entry_points.push((name, index));
            }
            _ => {}
        }
        Ok(())
    }

    fn read_element_segment(&mut self, reader: &mut BinaryReader<'a>) -> Result<(), Error> {
        let (offset, has_index) =
            read_segment_header(reader, "an element segment must be an active list of functions")?;
        if has_index {
            reader.read_u8()?; // The element kind, which the validator checks.
        }
        let count = reader.read_var_u32()?;
        self.element_count += u64::from(count);
        limits::ELEMENTS.check(self.element_count)?;
        if u64::from(offset) + u64::from(count) > self.table_size.unwrap_or(0) {
            return reject("an element segment does not fit in the table");
        }
        self.elements.push((offset, (0..count).map(|_| reader.read_var_u32()).collect::<Result<_, _>>()?));
        Ok(())
    }

    fn read_data_segment(&mut self, reader: &mut BinaryReader<'a>) -> Result<(), Error> {
        let (offset, _) = read_segment_header(reader, "a data segment must be active, not passive")?;
        let mut bytes = reader.read_reader()?;
        let size = bytes.bytes_remaining();
        limits::DATA_SEGMENT_SIZE.check(size as u64)?;
        if offset as usize + size > self.initial_pages as usize * PAGE_SIZE {
            return reject("a data segment does not fit in the initial memory");
        }
        self.data_segments.push((offset as usize, bytes.read_bytes(size)?));
        self.data_bytes += size;
        Ok(())
    }

    fn read_code(&mut self, mut reader: BinaryReader<'a>, validator: &mut Validator) -> Result<(), Error> {
        self.code_bytes = reader.bytes_remaining();
        let locals_limit = limits::total_locals(self.code_bytes);
        let count = reader.read_var_u32()?;
        validator.code_section_start(count, &reader.range())?;
        let mut allocations = FuncValidatorAllocations::default();
        let mut locals = 0;
        let mut runs = 0;
        for _ in 0..count {
            let body: FunctionBody = reader.read()?;
            let mut function = validator.code_section_entry(&body)?.into_validator(allocations);
            let parameters = function.len_locals();
            let (metered, function_runs) = meter::meter_function(self, &body, &mut function)?;
            self.bodies.push(metered);
            runs += function_runs;
            limits::total_runs(self.code_bytes).check(runs)?;
            locals += function.len_locals() - parameters;
            locals_limit.check(locals)?;
            allocations = function.into_allocations();
        }
        expect_end(&reader)
    }
}

fn read_constant(reader: &mut BinaryReader) -> Result<i64, Error> {
    let value = match reader.read_u8()? {
        0x41 => Some(reader.read_var_i32()?.into()),
        0x42 => Some(reader.read_var_i64()?),
        _ => None,
    };
    match (value, reader.read_u8()?) {
        (Some(value), meter::END) => Ok(value),
        _ => reject("a global's initial value or a segment's offset must be a single integer constant"),
    }
}

/// Returns the offset of an active segment, and whether its encoding has an explicit table or memory index.
fn read_segment_header(reader: &mut BinaryReader, reason: &str) -> Result<(u32, bool), Error> {
    let index = match reader.read_var_u32()? {
        0 => None,
        2 => Some(reader.read_var_u32()?),
        _ => return reject(reason),
    };
    Ok((read_constant(reader)? as u32, index.is_some()))
}

fn printable(name: &str) -> String {
    name.chars().take(64).map(|c| if c.is_ascii_graphic() { c } else { '?' }).collect()
}
