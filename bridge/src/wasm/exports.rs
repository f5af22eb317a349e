// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! The `bridge_wasm_*` functions of `hanse_bridge.h`.
use super::code;
use crate::abi::slice;

#[repr(C)]
pub struct Summary {
    interface: u8,
    functions: u32,
    initial_pages: u32,
    load_gas: u64,
    deploy_gas: u64,
    error: [u8; 512],
}

/// # Safety
/// `module` is valid for `size` bytes.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn bridge_wasm_check(module: *const u8, size: usize, summary: &mut Summary) {
    let bytes = slice(module, size);
    let load_gas = hanse_wasm::load_gas(bytes);
    let deploy_gas = load_gas + code::storage_gas(bytes);
    *summary = Summary { interface: 0, functions: 0, initial_pages: 0, load_gas, deploy_gas, error: [0; 512] };
    let loaded = std::panic::catch_unwind(|| hanse_wasm::load(bytes));
    match loaded.unwrap_or_else(|_| Err("internal error: the validator panicked".into())) {
        Ok(module) => {
            summary.interface = module.interface as u8;
            summary.functions = module.functions;
            summary.initial_pages = module.initial_pages;
        }
        Err(text) => {
            let size = text.floor_char_boundary(summary.error.len() - 1);
            summary.error[..size].copy_from_slice(&text.as_bytes()[..size]);
        }
    }
}

#[unsafe(no_mangle)]
pub extern "C" fn bridge_wasm_set_cache_limit(bytes: usize) {
    hanse_wasm::set_cache_limit(bytes);
}

#[unsafe(no_mangle)]
pub extern "C" fn bridge_wasm_cache_bytes() -> usize {
    hanse_wasm::cache_bytes()
}
