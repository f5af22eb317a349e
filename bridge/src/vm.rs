// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! The functions of `hanse_bridge.h`. Each entry that runs code is guarded: a panic of a crate becomes a fault, after
//! which the vm can be used again.
use crate::abi::*;
use crate::frames::*;
use crate::journal::{BlockHashes, Ctx};
use crate::machine::*;
use crate::outcome::{call_outcome, rejection_code, transaction_outcome};
use core::ptr::null;
use revm::context::transaction::{
    AccessList, AccessListItem, Authorization as Delegation, RecoveredAuthority, RecoveredAuthorization,
};
use revm::context::{BlockEnv, CfgEnv, Context, ContextSetters, ContextTr, Evm, JournalTr, TxEnv};
use revm::context_interface::block::BlobExcessGasAndPrice;
use revm::context_interface::either::Either;
use revm::context_interface::result::EVMError;
use revm::handler::{EthPrecompiles, PrecompileProvider, instructions::EthInstructions};
use revm::primitives::{Address, Bytes, TxKind, U256, hardfork::SpecId};
use revm::state::Bytecode;
use std::cell::Cell;
use std::ffi::c_void;
use std::panic::{AssertUnwindSafe, catch_unwind};

const FAULTED: i32 = 0;
const FINISHED: i32 = 1;

thread_local! {
    /// The last vm for short calls that this thread was done with: making one takes as long as such a call does. Others
    /// are not kept: what they ran may have grown them.
    static SPARE: Cell<Option<Box<Vm>>> = const { Cell::new(None) };
}

fn block_env(config: &Config, spec: SpecId) -> BlockEnv {
    let mut blobs = BlobExcessGasAndPrice::new_with_spec(config.excess_blob_gas, spec);
    if config.has_blob_base_fee != 0 {
        blobs.blob_gasprice = config.blob_base_fee.into();
    }
    BlockEnv {
        number: U256::from(config.block_number),
        timestamp: U256::from(config.timestamp),
        gas_limit: config.block_gas_limit,
        prevrandao: Some(config.prevrandao),
        beneficiary: config.beneficiary,
        basefee: config.base_fee,
        blob_excess_gas_and_price: Some(blobs),
        ..Default::default()
    }
}

/// Keccak-256 of up to 87 bytes, 2 MiB for the process: contracts look for the slots of the same accounts again and again.
const REMEMBERED_HASHES: usize = 1 << 14;

pub fn init_keccak_cache() {
    let _first = alloy_primitives::init_keccak_cache(REMEMBERED_HASHES);
}

fn vm_for(config: &Config, spec: SpecId, at: HostRef) -> Box<Vm> {
    init_keccak_cache();
    let mut cfg = CfgEnv::new_with_spec(spec);
    cfg.tx_chain_id_check = false;
    let ctx: Ctx = Context {
        block: BlockEnv::default(),
        tx: TxEnv::default(),
        journaled_state: JournalTr::new(BlockHashes::new(at)),
        chain: (),
        local: Default::default(),
        error: Ok(()),
        cfg,
    };
    let precompiles = Precompiles { ethereum: EthPrecompiles::new(spec), at, depth: 0 };
    let mut instructions = EthInstructions::new_mainnet_with_spec(spec);
    if config.suite_hash != 0 {
        instructions.insert_instruction(suite_hash::OPCODE, suite_hash::instruction(), suite_hash::STATIC_GAS);
    }
    if config.brief != 0 {
        instructions.insert_instruction(unread_gas::OPCODE, unread_gas::instruction(), unread_gas::STATIC_GAS);
    }
    Box::new(Vm::new(Evm::new(ctx, instructions, precompiles), at, config))
}

#[unsafe(no_mangle)]
pub extern "C" fn bridge_vm_new(config: &Config, table: &'static HostTable, host: *mut c_void) -> *mut Vm {
    let supported = SpecId::try_from_u8(config.spec).filter(|spec| spec.is_enabled_in(SpecId::SHANGHAI));
    let Some(spec) = supported else { return core::ptr::null_mut() };
    let at = HostRef { table, host };
    let spare = if config.brief != 0 { SPARE.take() } else { None };
    let mut vm = spare.filter(|vm| vm.suits(config, spec)).unwrap_or_else(|| vm_for(config, spec, at));
    vm.move_to(at);
    vm.guarded = config.guarded != 0;
    vm.has_wasm = config.has_wasm != 0;
    vm.creates_from_zero = config.creates_from_zero != 0;
    let engine = &mut vm.engine;
    engine.ctx.cfg.chain_id = config.chain_id;
    engine.ctx.cfg.tx_gas_limit_cap = Some(config.tx_gas_limit_max);
    engine.ctx.block = block_env(config, spec);
    let warm = PrecompileProvider::<Ctx>::warm_addresses(&engine.precompiles);
    engine.ctx.journaled_state.warm_precompiles(warm);
    Box::into_raw(vm)
}

/// # Safety
/// `vm` came from `bridge_vm_new` and is not used again.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn bridge_vm_free(vm: *mut Vm) {
    let mut vm = Box::from_raw(vm);
    if vm.brief {
        vm.reset();
        // Not where the thread itself ends.
        let _ = SPARE.try_with(|spare| spare.set(Some(vm)));
    }
}

fn guard(vm: &mut Vm, run: impl FnOnce(&mut Vm) -> Result<Ended, Fault>) -> i32 {
    let _scope = vm.has_wasm.then(crate::wasm::scope::enter);
    match catch_unwind(AssertUnwindSafe(|| run(vm))) {
        Ok(Ok(ended)) => {
            vm.outcome = Some(ended);
            FINISHED
        }
        Ok(Err(EVMError::Transaction(rejection))) => {
            vm.reset();
            vm.rejection = Some(rejection);
            FINISHED
        }
        Ok(Err(error)) => {
            vm.reset();
            vm.text = error.to_string();
            FAULTED
        }
        Err(_) => {
            vm.reset();
            vm.text = "the interpreter panicked".into();
            FAULTED
        }
    }
}

/// # Safety
/// The pointer of each entry is valid for its count.
pub unsafe fn access_list(entries: &[AccessEntry]) -> AccessList {
    AccessList(
        entries
            .iter()
            .map(|entry| AccessListItem {
                address: entry.address,
                storage_keys: slice(entry.slots, entry.slot_count).to_vec(),
            })
            .collect(),
    )
}

pub fn authorizations(entries: &[Authorization]) -> Vec<RecoveredAuthorization> {
    entries
        .iter()
        .map(|entry| {
            let authority = match entry.is_valid {
                0 => RecoveredAuthority::Invalid,
                _ => RecoveredAuthority::Valid(entry.authority),
            };
            let inner = Delegation { chain_id: entry.chain_id, address: entry.address, nonce: entry.nonce };
            RecoveredAuthorization::new_unchecked(inner, authority)
        })
        .collect()
}

/// # Safety
/// The pointers of `tx` are valid for their counts.
unsafe fn tx_env(tx: &Tx) -> TxEnv {
    TxEnv {
        tx_type: tx.tx_type,
        caller: tx.from,
        gas_limit: tx.gas_limit,
        // One price: the host has settled what this transaction pays for a unit of gas.
        gas_price: tx.gas_price.saturating_to(),
        gas_priority_fee: if tx.tx_type >= 2 { Some(tx.gas_price.saturating_to()) } else { None },
        kind: tx.to.as_ref().map_or(TxKind::Create, |to| TxKind::Call(*to)),
        value: tx.value,
        data: Bytes::copy_from_slice(slice(tx.input, tx.input_size)),
        nonce: tx.nonce,
        chain_id: None,
        access_list: access_list(slice(tx.access_list, tx.access_count)),
        authorization_list: authorizations(slice(tx.authorizations, tx.authorization_count))
            .into_iter()
            .map(Either::Right)
            .collect(),
        max_fee_per_blob_gas: tx.blob_fee_max.saturating_to(),
        blob_hashes: slice(tx.blobs, tx.blob_count).to_vec(),
    }
}

/// # Safety
/// The pointers of `tx` are valid for their counts.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn bridge_transact(vm: &mut Vm, tx: &Tx) -> i32 {
    vm.reset();
    vm.created = tx.created.as_ref().copied();
    vm.wasm.sender_uses_scale = tx.is_scale != 0;
    let keep_nonce = tx.keep_nonce != 0;
    let ctx = &mut vm.engine.ctx;
    ctx.cfg.disable_nonce_check = keep_nonce;
    ctx.cfg.disable_eip3607 = tx.sender_may_have_code != 0;
    ctx.cfg.limit_contract_code_size = (tx.code_size_max != 0).then_some(tx.code_size_max);
    ctx.journal_mut().keep_nonce = keep_nonce;
    ctx.set_tx(tx_env(tx));
    guard(vm, |vm| vm.transact(tx.skips_base_fee != 0))
}

/// # Safety
/// `call.input` is valid for its size.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn bridge_call(vm: &mut Vm, call: &Call) -> i32 {
    vm.reset();
    vm.created = None;
    let input = Bytes::copy_from_slice(slice(call.input, call.input_size));
    guard(vm, |vm| vm.call(call, input))
}

/// What the last entry that finished or faulted came to. The bytes belong to the vm and live until its next entry.
#[unsafe(no_mangle)]
pub extern "C" fn bridge_outcome(vm: &mut Vm, outcome: &mut Outcome) {
    *outcome = Outcome {
        ending: 0,
        reason: 0,
        gas_used: 0,
        output: null(),
        output_size: 0,
        text: null(),
        text_size: 0,
        created: Address::ZERO,
        has_created: 0,
        last_opcode: vm.halted_at,
        peak_gas: 0,
    };
    let mut text = core::mem::take(&mut vm.text);
    match (&vm.outcome, &vm.rejection) {
        (Some(Ended::Transaction(result)), _) => transaction_outcome(result, outcome, &mut text),
        (Some(Ended::Call(result)), _) => call_outcome(result, outcome, &mut text),
        (None, Some(rejection)) => {
            outcome.ending = 3;
            outcome.reason = rejection_code(rejection);
            text = rejection.to_string();
        }
        (None, None) => {}
    }
    vm.wasm.explain(outcome, &mut text);
    vm.text = text;
    outcome.text = vm.text.as_ptr();
    outcome.text_size = vm.text.len();
}

/// # Safety
/// `code` is valid for `size` bytes.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn bridge_code_new(code: *const u8, size: usize) -> *const Bytecode {
    let bytes = Bytes::copy_from_slice(slice(code, size));
    if let Some(code) = crate::wasm::unanalysed_bytecode(&bytes) {
        return Box::into_raw(Box::new(code));
    }
    let analysed =
        catch_unwind(|| Bytecode::new_raw_checked(bytes.clone()).unwrap_or_else(|_| Bytecode::new_legacy(bytes)));
    analysed.map_or(null(), |code| Box::into_raw(Box::new(code)))
}

/// # Safety
/// `code` came from `bridge_code_new` or `set_code` and is not used again.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn bridge_code_free(code: *mut Bytecode) {
    if !code.is_null() {
        drop(Box::from_raw(code))
    }
}
