// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! The formats of init code and account code, as defined in src/protocol/wasm_code.hpp.
use hanse_wasm::{Interface, MODULE_SIZE_MAX};
use revm::bytecode::{Bytecode, JumpTable};
use revm::primitives::Bytes;

pub const INIT_CODE_SIZE_MAX: usize = 2 * MODULE_SIZE_MAX;
pub const PREFIX_SIZE: usize = 3;
const WASM_MAGIC: &[u8] = b"\0asm";
const INIT_CODE_PREFIX: &[u8] = &[0xef, 0x57, 0];
/// The same price as for EVM code.
const STORED_BYTE_GAS: u64 = 200;

pub struct Deployment<'a> {
    pub module: &'a [u8],
    pub abi: &'a [u8],
    pub constructor_input: &'a [u8],
}

pub fn is_init_code(input: &[u8]) -> bool {
    input.starts_with(WASM_MAGIC) || input.starts_with(INIT_CODE_PREFIX)
}

pub fn decode_init_code(input: &[u8]) -> Option<Deployment<'_>> {
    if input.starts_with(WASM_MAGIC) {
        return Some(Deployment { module: input, abi: &[], constructor_input: &[] });
    }
    let (module, rest) = split_sized(input.strip_prefix(INIT_CODE_PREFIX)?)?;
    let (abi, constructor_input) = split_sized(rest)?;
    Some(Deployment { module, abi, constructor_input })
}

fn split_sized(input: &[u8]) -> Option<(&[u8], &[u8])> {
    let (size, rest) = input.split_first_chunk()?;
    rest.split_at_checked(u32::from_be_bytes(*size) as usize)
}

pub fn interface_of(code: &[u8]) -> Option<Interface> {
    match code {
        [0xef, 0x57, 1, ..] => Some(Interface::Stylus),
        [0xef, 0x57, 2, ..] => Some(Interface::Liquid),
        _ => None,
    }
}

/// Wraps a WebAssembly contract's code without the EVM's search for jump destinations, which takes milliseconds for a
/// large module. Returns `None` for other code.
pub fn unanalysed_bytecode(code: &Bytes) -> Option<Bytecode> {
    interface_of(code)?;
    let no_jumps = JumpTable::from_slice(&vec![0; code.len().div_ceil(8)], code.len());
    // SAFETY: the code needs no padding, because the EVM would halt at its first byte, the invalid instruction EF.
    Some(unsafe { Bytecode::new_analyzed(code.clone(), code.len(), no_jumps) })
}

pub fn account_code(interface: Interface, module: &[u8]) -> Bytes {
    [&[0xef, 0x57, interface as u8], module].concat().into()
}

pub fn storage_gas(module: &[u8]) -> u64 {
    (PREFIX_SIZE + module.len()) as u64 * STORED_BYTE_GAS
}
