// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! Runs a module as a coroutine. Every import and `memory.grow` suspends it and returns to the caller, so calls between
//! contracts use no native stack. A failure of the host, such as a failed allocation, panics and never becomes a trap.

use crate::buffer::Buffer;
use crate::{Import, Module, idle, limits, rewrite};
use std::sync::Arc;
use wasmi::{Caller, Func, Global, Memory, MemoryType, ResumableCall, ResumableCallHostTrap, Store, TrapCode, Val};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Entry {
    Stylus { input_size: u32 },
    Deploy,
    Main,
    HashType,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Trap {
    OutOfInk,
    StackOverflow,
    Unreachable,
    Other(&'static str),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stop {
    /// The entry point's result, or 0 if it has none.
    Returned(i32),
    /// A call to an import. Its i32 arguments are zero-extended.
    Host(Import, [u64; 8]),
    /// A request for this many more pages. The number is not checked.
    Grow(u32),
    Trapped(Trap),
}

/// The arguments of the latest call to `hanse.host`.
#[derive(Default)]
struct HostCall {
    import: i32,
    arguments: [u64; 8],
}

pub struct Instance {
    suspended: Option<ResumableCallHostTrap>,
    store: Store<HostCall>,
    /// Declared after `store`, which points into it and must be dropped first.
    buffer: Buffer,
    pub(crate) module: Arc<Module>,
    exports: wasmi::Instance,
    memory: Memory,
    ink: Global,
    stack: Global,
    result: Option<Val>,
}

impl Instance {
    /// Returns an instance with its initial memory and globals, and no ink.
    pub fn new(module: &Arc<Module>) -> Instance {
        let Some(mut instance) = idle::take(module) else { return Self::instantiate(module) };
        instance.reset();
        instance
    }

    /// Ends the instance in any state, and lets `new` reuse it on this thread.
    pub fn recycle(mut self) {
        self.suspended = None;
        // A memory cannot shrink.
        if self.pages() == self.module.initial_pages {
            idle::keep(self);
        }
    }

    /// Restores everything that a module can change. No allowed instruction changes a table or a segment.
    fn reset(&mut self) {
        let memory = self.memory.data_mut(&mut self.store);
        memory.fill(0);
        for (offset, bytes) in &self.module.data_segments {
            memory[*offset..][..bytes.len()].copy_from_slice(bytes);
        }
        let reset_globals = self.exports.get_func(&self.store, "reset_globals").expect("every module exports it");
        reset_globals.call(&mut self.store, &[], &mut []).expect("cannot allocate a WebAssembly stack");
        self.set_ink(0);
    }

    fn instantiate(module: &Arc<Module>) -> Instance {
        let mut buffer = Buffer::new(module.initial_pages);
        let mut store = Store::new(module.compiled.engine(), HostCall::default());
        let memory_type = MemoryType::new(module.initial_pages, Some(module.pages_max));
        // SAFETY: the buffer outlives the store. wasmi clears each page before the module can read it.
        let memory = Memory::new_static(&mut store, memory_type, unsafe { buffer.bytes() })
            .expect("the buffer fits the largest memory");
        let host = Func::wrap(
            &mut store,
            |mut caller: Caller<HostCall>, import: i32, a: u64, b: u64, c: u64, d: u64, e: u64, f: u64, g: u64| {
                *caller.data_mut() = HostCall { import, arguments: [a, b, c, d, e, f, g, 0] };
                // Any error from a host function suspends a resumable call.
                Err::<u64, _>(wasmi::Error::i32_exit(0))
            },
        );
        let exports = wasmi::Instance::new(&mut store, &module.compiled, &[host.into(), memory.into()])
            .expect("cannot allocate a WebAssembly instance");
        let [ink, stack] =
            ["ink", "stack"].map(|name| exports.get_global(&store, name).expect("counters are exported"));
        Instance { suspended: None, store, buffer, module: module.clone(), exports, memory, ink, stack, result: None }
    }

    /// Calls an entry point, which must belong to the module's interface. Memory and globals persist between calls.
    pub fn start(&mut self, entry: Entry) -> Stop {
        let (name, argument, has_result) = match entry {
            Entry::Stylus { input_size } => ("user_entrypoint", Some(Val::I32(input_size as i32)), true),
            Entry::Deploy => ("deploy", None, false),
            Entry::Main => ("main", None, false),
            Entry::HashType => ("hash_type", None, true),
        };
        self.suspended = None;
        self.result = has_result.then_some(Val::I32(0));
        self.set_counter(self.stack, limits::STACK_SLOTS.into());
        let function = self.exports.get_func(&self.store, name).expect("the interface has this entry point");
        let outcome = function.call_resumable(&mut self.store, argument.as_slice(), self.result.as_mut_slice());
        self.handle_outcome(outcome)
    }

    /// Continues after `Stop::Host` with the import's result, or after `Stop::Grow` with the old size or `u32::MAX`.
    pub fn resume(&mut self, result: u64) -> Stop {
        let call = self.suspended.take().expect("the instance is suspended");
        let outcome = call.resume(&mut self.store, &[Val::I64(result as i64)], self.result.as_mut_slice());
        self.handle_outcome(outcome)
    }

    /// Returns the remaining ink, which is 0 after `Trap::OutOfInk`.
    pub fn ink(&self) -> u64 {
        self.counter(self.ink).max(0) as u64
    }

    pub fn set_ink(&mut self, ink: u64) {
        self.set_counter(self.ink, ink.try_into().expect("ink is at most i64::MAX"));
    }

    pub fn memory(&mut self) -> &mut [u8] {
        self.memory.data_mut(&mut self.store)
    }

    pub fn pages(&self) -> u32 {
        self.buffer.pages
    }

    pub fn pages_max(&self) -> u32 {
        self.module.pages_max
    }

    /// Adds zeroed pages. The new size must not exceed `pages_max`.
    pub fn grow(&mut self, pages: u32) {
        self.memory.grow(&mut self.store, pages.into()).expect("the new size is within pages_max");
        self.buffer.pages += pages;
    }

    fn counter(&self, counter: Global) -> i64 {
        counter.get(&self.store).i64().expect("a counter is an i64")
    }

    fn set_counter(&mut self, counter: Global, value: i64) {
        counter.set(&mut self.store, Val::I64(value)).expect("a counter is a mutable i64");
    }

    fn handle_outcome(&mut self, outcome: Result<ResumableCall, wasmi::Error>) -> Stop {
        match outcome {
            Ok(ResumableCall::Finished) => Stop::Returned(self.result.as_ref().and_then(Val::i32).unwrap_or(0)),
            Ok(ResumableCall::HostTrap(call)) => {
                self.suspended = Some(call);
                match *self.store.data() {
                    HostCall { import: rewrite::GROW, arguments } => Stop::Grow(arguments[0] as u32),
                    HostCall { import, arguments } => Stop::Host(self.module.imports[import as usize], arguments),
                }
            }
            Ok(ResumableCall::OutOfFuel(_)) => unreachable!("wasmi's fuel is disabled"),
            Err(error) => Stop::Trapped(self.classify(&error)),
        }
    }

    fn classify(&self, error: &wasmi::Error) -> Trap {
        match error.as_trap_code() {
            Some(TrapCode::UnreachableCodeReached) if self.counter(self.stack) < 0 => Trap::StackOverflow,
            Some(TrapCode::UnreachableCodeReached) if self.counter(self.ink) < 0 => Trap::OutOfInk,
            Some(TrapCode::UnreachableCodeReached) => Trap::Unreachable,
            Some(TrapCode::MemoryOutOfBounds) => Trap::Other("memory access out of bounds"),
            Some(TrapCode::IntegerDivisionByZero) => Trap::Other("integer division by zero"),
            Some(TrapCode::IntegerOverflow) => Trap::Other("integer overflow"),
            // Not every engine distinguishes these three.
            Some(TrapCode::TableOutOfBounds | TrapCode::IndirectCallToNull | TrapCode::BadSignature) => {
                Trap::Other("invalid indirect call")
            }
            _ => panic!("the WebAssembly engine failed: {error}"),
        }
    }
}
