// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! One call to a WebAssembly contract, or its deployment: loading, instantiation and the loop over host calls.
use super::guest::Guest;
use super::host::{Exit, Flow, Host, OUT_OF_GAS, Operation, TOO_DEEP, UNREACHABLE};
use super::{code, liquid, scope, stylus};
use hanse_wasm::{Entry, HOST_CALL_INK, INK_PER_GAS, Import, Instance, Interface, Module, PAGE_INK, Stop, Trap};
use revm::interpreter::{CallInput, CallInputs, CallScheme, CreateInputs, Host as _};
use revm::primitives::{B256, Bytes};
use std::convert::Infallible;
use std::sync::Arc;

/// A running module's compiled code counts towards the transaction's memory: one page for this many bytes.
const MODULE_BYTES_PER_PAGE: usize = 4096;
/// Charged before the module's price is computed, which also takes time.
const LOOKUP_GAS: u64 = 100;

#[derive(Clone, Copy)]
enum Next {
    Start(Entry),
    /// This host function is waiting for another contract.
    FinishCall(Import, [u64; 8]),
    Return,
}

pub struct Contract {
    pub interface: Interface,
    /// In a deployment, the account code to store if the constructor succeeds.
    pub deployed_code: Option<Bytes>,
    /// How the last frame that this contract called ended.
    pub callee_exit: Option<Exit>,
    pub guest: Guest,
    next: Next,
}

impl Contract {
    pub fn for_call(host: &mut Host, call: &CallInputs) -> Flow<Self> {
        let (code_hash, code) = &call.known_bytecode;
        let bytes = &code.original_byte_slice()[code::PREFIX_SIZE..];
        let module = load(host, code_hash, bytes)?;
        let entry = match module.interface {
            Interface::Stylus => Entry::Stylus { input_size: call.input.len() as u32 },
            Interface::Liquid if runs_own_code(host, call)? => Entry::Main,
            Interface::Liquid => return Err(Exit::error(b"Liquid contracts do not support delegate calls")),
        };
        Self::new(host, &module, bytes.len(), Next::Start(entry))
    }

    pub fn for_creation(host: &mut Host, create: &CreateInputs, uses_sm3: bool) -> Flow<Self> {
        let deployment = code::decode_init_code(create.init_code());
        let code::Deployment { module: bytes, abi, constructor_input } =
            deployment.ok_or_else(|| Exit::invalid("the init code is truncated"))?;
        if bytes.len() <= hanse_wasm::MODULE_SIZE_MAX {
            host.charge(hanse_wasm::load_gas(bytes))?; // A larger module is rejected without being read.
        }
        let module = hanse_wasm::load(bytes).map_err(Exit::invalid)?;
        host.charge(code::storage_gas(bytes))?;
        let next = match module.interface {
            Interface::Liquid => Next::Start(Entry::Deploy),
            Interface::Stylus if constructor_input.is_empty() => Next::Return,
            Interface::Stylus => Next::Start(Entry::Stylus { input_size: constructor_input.len() as u32 }),
        };
        let mut contract = Self::new(host, &module, bytes.len(), next)?;
        let input = if module.interface == Interface::Liquid {
            contract.check_hash_type(host, uses_sm3)?;
            host.request(Operation::RegisterLiquid, host.address(), abi, constructor_input)?
        } else {
            host.request(Operation::RegisterStylus, host.address(), abi, &[])?;
            Bytes::copy_from_slice(constructor_input)
        };
        host.evm.input.input = CallInput::Bytes(input);
        contract.deployed_code = Some(code::account_code(module.interface, bytes));
        Ok(contract)
    }

    fn new(host: &mut Host, module: &Arc<Module>, size: usize, next: Next) -> Flow<Self> {
        if module.interface == Interface::Liquid && !host.evm.input.call_value.is_zero() {
            return Err(Exit::error(b"Liquid contracts cannot receive value"));
        }
        if !scope::reserve(1, 0) {
            return Err(Exit::halt(TOO_DEEP, format!("more than {} nested WebAssembly calls", scope::CONTRACTS_MAX)));
        }
        reserve_pages(module.initial_pages + size.div_ceil(MODULE_BYTES_PER_PAGE) as u32)?;
        host.charge((module.instance_ink + u64::from(module.initial_pages) * PAGE_INK).div_ceil(INK_PER_GAS))?;
        let guest = Guest::new(Instance::new(module));
        Ok(Self { interface: module.interface, deployed_code: None, callee_exit: None, guest, next })
    }

    fn check_hash_type(&mut self, host: &mut Host, uses_sm3: bool) -> Flow<()> {
        Err(match self.guest.metered(host, |instance| instance.start(Entry::HashType))? {
            Stop::Returned(hash_type) if (hash_type == 1) == uses_sm3 => return Ok(()),
            Stop::Returned(1) => Exit::invalid("it was built for SM3, but this group uses Keccak-256"),
            Stop::Returned(_) => Exit::invalid("it was built for Keccak-256, but this group uses SM3"),
            Stop::Trapped(trap) => exit_of(trap),
            _ => Exit::invalid("hash_type must not call host functions or grow the memory"),
        })
    }

    /// Starts or resumes the contract.
    pub fn run(&mut self, host: &mut Host) -> Exit {
        let Err(exit) = self.serve(host);
        exit
    }

    fn serve(&mut self, host: &mut Host) -> Flow<Infallible> {
        let guest = &mut self.guest;
        let mut stop = match self.next {
            Next::Return => Stop::Returned(0),
            Next::Start(entry) => guest.metered(host, |instance| instance.start(entry))?,
            Next::FinishCall(import, arguments) => {
                let result = match import {
                    Import::Stylus(import) => stylus::finish_call(guest, host, import, arguments)?,
                    Import::Liquid(_) => liquid::finish_call(host, self.callee_exit.take())?,
                };
                guest.metered(host, |instance| instance.resume(result))?
            }
        };
        loop {
            let result = match stop {
                Stop::Returned(status) => return Err(guest.exit(status as u32)),
                Stop::Trapped(trap) => return Err(exit_of(trap)),
                Stop::Grow(pages) => grow(guest, host, pages)?.into(),
                Stop::Host(import, arguments) => {
                    guest.charge(host, HOST_CALL_INK)?;
                    self.next = Next::FinishCall(import, arguments);
                    match import {
                        Import::Stylus(import) => stylus::call(guest, host, import, arguments)?,
                        Import::Liquid(import) => liquid::call(guest, host, import, arguments)?,
                    }
                }
            };
            stop = guest.metered(host, |instance| instance.resume(result))?;
        }
    }
}

/// False for delegate calls, and for an account that delegates to the code under EIP-7702.
fn runs_own_code(host: &mut Host, call: &CallInputs) -> Flow<bool> {
    let account = host.ctx.load_account_info_skip_cold_load(call.target_address, false, false);
    let code_hash = account.map_err(|error| Exit::Evm(error.into()))?.code_hash;
    Ok(matches!(call.scheme, CallScheme::Call | CallScheme::StaticCall) && code_hash == call.known_bytecode.0)
}

/// The price depends on the transaction's earlier calls, never on the cache.
fn load(host: &mut Host, code_hash: &B256, bytes: &[u8]) -> Flow<Arc<Module>> {
    host.charge(LOOKUP_GAS)?;
    if let Some(module) = scope::warm_module(code_hash) {
        return Ok(module);
    }
    host.charge(hanse_wasm::load_gas(bytes))?;
    let module = hanse_wasm::load_cached(&code_hash.0, bytes).map_err(Exit::invalid)?;
    scope::keep_warm(*code_hash, bytes.len(), &module);
    Ok(module)
}

/// Halts instead of failing `memory.grow`, so that a caller cannot steer a contract by using up the pages.
fn reserve_pages(pages: u32) -> Flow<()> {
    if scope::reserve(0, pages) {
        return Ok(());
    }
    Err(Exit::halt(TOO_DEEP, format!("nested WebAssembly calls need more than {} pages of memory", scope::PAGES_MAX)))
}

/// Implements `memory.grow`.
fn grow(guest: &mut Guest, host: &mut Host, pages: u32) -> Flow<u32> {
    guest.charge(host, HOST_CALL_INK)?;
    let before = guest.instance.pages();
    if pages > guest.instance.pages_max() - before {
        return Ok(u32::MAX);
    }
    reserve_pages(pages)?;
    guest.charge(host, u64::from(pages) * PAGE_INK)?;
    guest.instance.grow(pages);
    Ok(before)
}

fn exit_of(trap: Trap) -> Exit {
    match trap {
        Trap::OutOfInk => OUT_OF_GAS,
        Trap::StackOverflow => Exit::halt(TOO_DEEP, "WebAssembly trap: call stack exhausted"),
        Trap::Unreachable => Exit::halt(UNREACHABLE, "WebAssembly trap: unreachable instruction (usually a panic)"),
        Trap::Other(cause) => Exit::trap(cause),
    }
}
