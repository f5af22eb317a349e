// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! Safe wrappers around the host functions, in place of stylus-sdk.

/// A storage key, a storage value or an ABI value, in big-endian order.
pub type Word = [u8; 32];

#[link(wasm_import_module = "vm_hooks")]
unsafe extern "C" {
    fn read_args(destination: *mut u8);
    fn write_result(data: *const u8, size: usize);
    fn exit_early(status: u32) -> !;
    fn msg_sender(destination: *mut u8);
    fn msg_value(destination: *mut Word);
    fn native_keccak256(data: *const u8, size: usize, destination: *mut Word);
    fn storage_load_bytes32(key: *const Word, destination: *mut Word);
    fn storage_cache_bytes32(key: *const Word, value: *const Word);
    fn emit_log(data: *const u8, size: usize, topics: usize);
}

/// Nobody can read a panic's message, so this handler lets the compiler remove the code that formats it.
#[panic_handler]
fn panic(_: &core::panic::PanicInfo) -> ! {
    core::arch::wasm32::unreachable()
}

/// Returns the call's input, and reverts if it does not fit in `buffer`.
///
/// # Safety
/// `size` must be the argument of `user_entrypoint`.
pub unsafe fn read_input(buffer: &mut [u8], size: usize) -> &[u8] {
    let Some(input) = buffer.get_mut(..size) else { revert(&[]) };
    read_args(input.as_mut_ptr());
    input
}

pub fn set_output(words: &[Word]) {
    unsafe { write_result(words.as_ptr().cast(), size_of_val(words)) }
}

pub fn revert(data: &[u8]) -> ! {
    unsafe {
        write_result(data.as_ptr(), data.len());
        exit_early(1)
    }
}

pub fn sender() -> Word {
    let mut address = [0; 32];
    unsafe { msg_sender(address[12..].as_mut_ptr()) };
    address
}

pub fn call_value() -> Word {
    let mut value = [0; 32];
    unsafe { msg_value(&mut value) };
    value
}

pub fn keccak(data: &[u8]) -> Word {
    let mut hash = [0; 32];
    unsafe { native_keccak256(data.as_ptr(), data.len(), &mut hash) };
    hash
}

pub fn load(key: &Word) -> Word {
    let mut value = [0; 32];
    unsafe { storage_load_bytes32(key, &mut value) };
    value
}

pub fn store(key: &Word, value: &Word) {
    unsafe { storage_cache_bytes32(key, value) }
}

/// Emits a log whose first `topics` words are its topics, and whose other words are its data.
pub fn log(words: &[Word], topics: usize) {
    unsafe { emit_log(words.as_ptr().cast(), size_of_val(words), topics) }
}
