// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! The state that all frames of a transaction share: the resources in use, and the modules that are already paid for.
//! A built-in contract calls back into the EVM through a second `Vm` on the same thread, so this state is thread-local.
//! It is empty between transactions.
use hanse_wasm::Module;
use revm::primitives::{Address, B256};
use std::cell::{Cell, RefCell};
use std::sync::Arc;

pub const CONTRACTS_MAX: u32 = 64;
pub const PAGES_MAX: u32 = 2048;
/// Warm modules stay in memory until the transaction ends, so that using one again is never a cache miss.
const WARM_MODULES_MAX: usize = 64;
const WARM_BYTES_MAX: usize = 4 << 20;

#[derive(Clone, Copy, Default)]
struct Frame {
    /// The account that was called; `None` for delegated code.
    account: Option<Address>,
    /// Totals of this frame and its callers.
    contracts: u32,
    pages: u32,
}

struct WarmModule {
    code_hash: B256,
    size: usize,
    module: Arc<Module>,
}

thread_local! {
    static IS_ACTIVE: Cell<bool> = const { Cell::new(false) };
    static FRAMES: RefCell<Vec<Frame>> = const { RefCell::new(Vec::new()) };
    static WARM: RefCell<Vec<WarmModule>> = const { RefCell::new(Vec::new()) };
}

/// Spans one run of a `Vm`, and cleans up after it even if it fails.
pub struct Guard {
    outer_frames: usize,
    is_nested: bool,
}

pub fn enter() -> Guard {
    Guard { outer_frames: FRAMES.with_borrow(Vec::len), is_nested: IS_ACTIVE.replace(true) }
}

impl Drop for Guard {
    fn drop(&mut self) {
        FRAMES.with_borrow_mut(|frames| frames.truncate(self.outer_frames));
        if !self.is_nested {
            IS_ACTIVE.set(false);
            WARM.with_borrow_mut(Vec::clear);
        }
    }
}

pub fn push(account: Option<Address>) {
    FRAMES.with_borrow_mut(|frames| frames.push(Frame { account, ..frames.last().copied().unwrap_or_default() }));
}

pub fn pop() {
    FRAMES.with_borrow_mut(Vec::pop);
}

/// Reserves resources until the current frame ends. Returns false, and reserves nothing, if that would exceed a limit.
pub fn reserve(contracts: u32, pages: u32) -> bool {
    FRAMES.with_borrow_mut(|frames| {
        let frame = frames.last_mut().expect("a frame is running");
        let fits = contracts <= CONTRACTS_MAX - frame.contracts && pages <= PAGES_MAX - frame.pages;
        if fits {
            frame.contracts += contracts;
            frame.pages += pages;
        }
        fits
    })
}

/// Whether more than one call to `account` is in progress. As in Stylus, delegated calls do not count.
pub fn is_reentered(account: Address) -> bool {
    FRAMES.with_borrow(|frames| frames.iter().filter(|frame| frame.account == Some(account)).count() > 1)
}

pub fn warm_module(code_hash: &B256) -> Option<Arc<Module>> {
    WARM.with_borrow(|warm| warm.iter().find(|each| each.code_hash == *code_hash).map(|each| each.module.clone()))
}

/// A module that exceeds the limits stays cold, and every call pays for loading it.
pub fn keep_warm(code_hash: B256, size: usize, module: &Arc<Module>) {
    WARM.with_borrow_mut(|warm| {
        let bytes: usize = warm.iter().map(|each| each.size).sum();
        if warm.len() < WARM_MODULES_MAX && bytes + size <= WARM_BYTES_MAX {
            warm.push(WarmModule { code_hash, size, module: module.clone() });
        }
    });
}
