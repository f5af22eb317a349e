// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! The cache of compiled modules that all threads share. Eviction uses the clock algorithm, so a hit needs only the
//! read lock. Modules are compiled and freed outside the lock.

use crate::{Module, load};
use std::collections::{BTreeMap, VecDeque};
use std::sync::atomic::{AtomicBool, Ordering::Relaxed};
use std::sync::{Arc, PoisonError, RwLock};

struct Entry {
    module: Arc<Module>,
    was_used: AtomicBool,
}

struct Cache {
    entries: BTreeMap<[u8; 32], Entry>,
    clock: VecDeque<[u8; 32]>,
    bytes: usize,
    limit: usize,
}

static CACHE: RwLock<Cache> =
    RwLock::new(Cache { entries: BTreeMap::new(), clock: VecDeque::new(), bytes: 0, limit: 128 << 20 });

/// Applies a change, then evicts modules until the cache is within its limit.
fn update(change: impl FnOnce(&mut Cache)) {
    // Declared first, so that it is dropped after the lock is released.
    let mut evicted = Vec::new();
    let mut cache = CACHE.write().unwrap_or_else(PoisonError::into_inner);
    change(&mut cache);
    while cache.bytes > cache.limit {
        let hash = cache.clock.pop_front().expect("a cache that holds bytes has entries");
        if cache.entries[&hash].was_used.swap(false, Relaxed) {
            cache.clock.push_back(hash);
        } else {
            cache.bytes -= cache.entries[&hash].module.heap_bytes;
            evicted.push(cache.entries.remove(&hash));
        }
    }
}

/// Returns the same as `load`. `code_hash` must identify `module`. Errors are not cached.
pub fn load_cached(code_hash: &[u8; 32], module: &[u8]) -> Result<Arc<Module>, String> {
    if let Some(entry) = CACHE.read().unwrap_or_else(PoisonError::into_inner).entries.get(code_hash) {
        if !entry.was_used.load(Relaxed) {
            entry.was_used.store(true, Relaxed);
        }
        return Ok(entry.module.clone());
    }
    let module = load(module)?;
    update(|cache| {
        if module.heap_bytes <= cache.limit && !cache.entries.contains_key(code_hash) {
            cache.entries.insert(*code_hash, Entry { module: module.clone(), was_used: AtomicBool::new(false) });
            cache.clock.push_back(*code_hash);
            cache.bytes += module.heap_bytes;
        }
    });
    Ok(module)
}

pub fn set_cache_limit(bytes: usize) {
    update(|cache| cache.limit = bytes);
}

pub fn cache_bytes() -> usize {
    CACHE.read().unwrap_or_else(PoisonError::into_inner).bytes
}
