// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! usage: run DIRECTORY COUNT THREADS INK
//!
//! Runs the modules 0.wasm, 1.wasm, ... on wasmi with the mock host that v8.mjs also implements, and writes each metered
//! module to N.metered. Every thread runs every module and prints one line for it.

use hanse_wasm::{Entry, Import, Instance, Stop, Trap};

const CALLS: u32 = 10;
const HOST_CALL_INK: u64 = 200_000;
/// Small enough that modules are evicted while other threads run them.
const CACHE_LIMIT: usize = 2 << 20;

fn call(instance: &mut Instance, input_size: u32, events: &mut Vec<String>) -> String {
    let mut stop = instance.start(Entry::Stylus { input_size });
    loop {
        let result = match stop {
            Stop::Returned(value) => return format!("returned {value}"),
            Stop::Trapped(Trap::Other(cause)) => return cause.into(),
            Stop::Trapped(trap) => return format!("{trap:?}"),
            Stop::Grow(pages) if pages > instance.pages_max() - instance.pages() => u32::MAX.into(),
            Stop::Grow(pages) => {
                instance.grow(pages);
                (instance.pages() - pages).into()
            }
            Stop::Host(Import::Stylus(import), arguments) => {
                events.push(format!("{import:?} {arguments:?} @{}", instance.ink()).to_lowercase());
                (events.len() as u64).wrapping_mul(0x9e37_79b9_7f4a_7c15)
            }
            Stop::Host(Import::Liquid(_), _) => unreachable!("the modules use the Stylus interface"),
        };
        instance.set_ink(instance.ink().saturating_sub(HOST_CALL_INK));
        stop = instance.resume(result);
    }
}

fn trace(index: usize, module: &[u8], ink: u64) -> String {
    let mut key = [0; 32];
    key[..8].copy_from_slice(&index.to_le_bytes());
    let mut instance = match hanse_wasm::load_cached(&key, module) {
        Ok(module) => Instance::new(&module),
        Err(reason) => return format!("rejected: {reason}"),
    };
    assert!((1..=CACHE_LIMIT).contains(&hanse_wasm::cache_bytes()));
    let mut events = Vec::new();
    for input_size in 0..CALLS {
        instance.set_ink(ink);
        let outcome = call(&mut instance, input_size, &mut events);
        events.push(format!("{outcome} @{}", instance.ink()));
    }
    let words = instance.memory().as_chunks().0.iter().map(|word| i32::from_le_bytes(*word));
    let checksum = words.fold(1i32, |sum, word| sum.wrapping_mul(31).wrapping_add(word));
    let pages = instance.pages();
    instance.recycle();
    format!("{}; memory {pages} {checksum}", events.join("; "))
}

/// The second trace usually reuses the instance of the first.
fn trace_twice(index: usize, module: &[u8], ink: u64) -> String {
    let first = trace(index, module, ink);
    assert_eq!(first, trace(index, module, ink), "module {index} behaves differently on a reused instance");
    first
}

fn main() {
    let argv: Vec<String> = std::env::args().collect();
    let [count, threads, ink] = [2, 3, 4].map(|index| argv[index].parse::<u64>().unwrap());
    std::env::set_current_dir(&argv[1]).unwrap();
    let modules: Vec<_> = (0..count).map(|index| std::fs::read(format!("{index}.wasm")).unwrap()).collect();
    for (index, module) in modules.iter().enumerate() {
        std::fs::write(format!("{index}.metered"), hanse_wasm::metered_module(module).unwrap_or_default()).unwrap();
    }
    hanse_wasm::set_cache_limit(CACHE_LIMIT);
    let trace_all =
        || modules.iter().enumerate().map(|(index, module)| trace_twice(index, module, ink)).collect::<Vec<_>>();
    std::thread::scope(|scope| {
        // A loop overflows this small stack if one of wasmi's handlers does not end in a tail call.
        let spawn = |_| std::thread::Builder::new().stack_size(128 << 10).spawn_scoped(scope, trace_all).unwrap();
        for thread in (0..threads).map(spawn).collect::<Vec<_>>() {
            println!("{}", thread.join().unwrap().join("\n"));
        }
    });
}
