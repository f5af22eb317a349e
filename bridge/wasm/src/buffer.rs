// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! The address space behind an instance's memory. Clearing a resident page is about 30 times faster than faulting in a
//! new one, so each thread reuses a few mappings. They bypass malloc, which would keep freed pages resident.

use crate::limits::{PAGE_SIZE, PAGES_MAX};
use std::cell::RefCell;
use std::ffi::{c_int, c_void};

const MAPPING_SIZE: usize = PAGES_MAX as usize * PAGE_SIZE;
/// A thread retains at most this many mappings, including those in use, each with at most `POOLED_PAGES_MAX` pages.
const POOLED_MAPPINGS_MAX: usize = 6;
const POOLED_PAGES_MAX: u32 = 40;

// Linux has the same values on x86-64 and arm64.
const PROT_READ_WRITE: c_int = 0x3;
const MAP_PRIVATE_ANONYMOUS_NORESERVE: c_int = 0x4022;
const MADV_NOHUGEPAGE: c_int = 15;

unsafe extern "C" {
    fn mmap(address: *mut c_void, size: usize, protection: c_int, flags: c_int, fd: c_int, offset: i64) -> *mut c_void;
    fn madvise(address: *mut c_void, size: usize, advice: c_int) -> c_int;
    fn munmap(address: *mut c_void, size: usize) -> c_int;
}

struct Mapping(*mut c_void);

impl Mapping {
    fn new() -> Self {
        // SAFETY: a new anonymous mapping aliases nothing.
        let address = unsafe {
            mmap(std::ptr::null_mut(), MAPPING_SIZE, PROT_READ_WRITE, MAP_PRIVATE_ANONYMOUS_NORESERVE, -1, 0)
        };
        assert!(address as isize != -1, "cannot map memory for a contract: {}", std::io::Error::last_os_error());
        // With huge pages, a memory of 64 KiB would occupy 2 MiB. The call fails only on kernels without them.
        // SAFETY: the range is the mapping above.
        unsafe { madvise(address, MAPPING_SIZE, MADV_NOHUGEPAGE) };
        Mapping(address)
    }
}

impl Drop for Mapping {
    fn drop(&mut self) {
        // SAFETY: this value owns the mapping.
        unsafe { munmap(self.0, MAPPING_SIZE) };
    }
}

#[derive(Default)]
struct Pool {
    idle: Vec<Mapping>,
    in_use: usize,
}

thread_local! {
    static POOL: RefCell<Pool> = RefCell::default();
}

/// Space for `PAGES_MAX` pages with arbitrary contents. It cannot leave its thread.
pub struct Buffer {
    mapping: Option<Mapping>,
    /// The number of pages that the owner has used.
    pub pages: u32,
}

impl Buffer {
    pub fn new(pages: u32) -> Self {
        POOL.with_borrow_mut(|pool| {
            let mapping = pool.idle.pop().unwrap_or_else(Mapping::new);
            pool.in_use += 1;
            Buffer { mapping: Some(mapping), pages }
        })
    }

    /// # Safety
    /// The caller must call this at most once, and must not use the slice after dropping the buffer.
    pub unsafe fn bytes(&mut self) -> &'static mut [u8] {
        let mapping = self.mapping.as_ref().expect("only drop takes the mapping");
        std::slice::from_raw_parts_mut(mapping.0.cast(), MAPPING_SIZE)
    }
}

impl Drop for Buffer {
    fn drop(&mut self) {
        // The pool may already be gone if the thread is exiting.
        let _ = POOL.try_with(|pool| {
            let mut pool = pool.borrow_mut();
            pool.in_use -= 1;
            if self.pages <= POOLED_PAGES_MAX && pool.in_use + pool.idle.len() < POOLED_MAPPINGS_MAX {
                pool.idle.extend(self.mapping.take());
            }
        });
    }
}
