// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! The instances that a thread has finished with. Resetting one is cheaper than instantiating its module again, which
//! allocates every function and locks the engine that all threads share.

use crate::{Instance, Module};
use std::cell::RefCell;
use std::sync::Arc;

/// An idle instance keeps one of the thread's pooled mappings, and its module even if the cache has evicted that.
const INSTANCES_MAX: usize = 4;
const PAGES_MAX: u32 = 4;
const MODULE_HEAP_BYTES_MAX: usize = 4 << 20;

thread_local! {
    /// The most recently used instance is last.
    static IDLE: RefCell<Vec<Instance>> = const { RefCell::new(Vec::new()) };
}

/// Removes and returns an instance of `module`, in the state in which its last call left it.
pub fn take(module: &Arc<Module>) -> Option<Instance> {
    IDLE.with_borrow_mut(|idle| {
        let index = idle.iter().rposition(|instance| Arc::ptr_eq(&instance.module, module))?;
        Some(idle.remove(index))
    })
}

/// Keeps the instance unless it is large. Drops the least recently used one if there are too many.
pub fn keep(instance: Instance) {
    if instance.pages() > PAGES_MAX || instance.module.heap_bytes > MODULE_HEAP_BYTES_MAX {
        return;
    }
    IDLE.with_borrow_mut(|idle| {
        if idle.len() == INSTANCES_MAX {
            idle.remove(0);
        }
        idle.push(instance);
    });
}
