// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! The functions of `hanse_replay.h`, whose structs are mirrored here field by field.
use crate::abi::{AccessEntry, Authorization, slice};
use crate::journal::HostFault;
use crate::vm::{access_list, authorizations};
use revm::bytecode::opcode::{COINBASE, SSTORE};
use revm::context::{BlockEnv, ContextTr, TxEnv};
use revm::context_interface::block::{BlobExcessGasAndPrice, calc_blob_gasprice};
use revm::context_interface::{either::Either, result::ExecutionResult};
use revm::handler::{MainnetContext, MainnetEvm};
use revm::interpreter::interpreter::EthInterpreter;
use revm::interpreter::{Host, Instruction, InstructionContext, InstructionResult};
use revm::primitives::{Address, B256, B256Map, Bytes, TxKind, U256, hardfork::SpecId};
use revm::state::{AccountInfo, Bytecode, EvmState};
use revm::{Database, ExecuteEvm, MainBuilder, SystemCallEvm};
use std::ffi::c_void;
use std::panic::{AssertUnwindSafe, catch_unwind};

const TRANSACTION: u8 = 0;
const QUERY: u8 = 2;
const INVALID: i32 = 2;
const CACHED_CODE_BYTES_MAX: usize = 32 << 20;
/// EIP-3860. Besu's `contractSizeLimit` does not change it.
const INIT_CODE_SIZE_MAX: usize = 49_152;

#[repr(C)]
pub struct Rules {
    chain_id: u64,
    code_size_max: usize,
    spec: u8,
    has_eip1283: u8,
}

#[repr(C)]
#[derive(Default)]
pub struct Account {
    balance: U256,
    nonce: u64,
    code_hash: B256,
}

#[repr(C)]
pub struct Callbacks {
    account: extern "C" fn(*mut c_void, &Address, &mut Account) -> i32,
    code: extern "C" fn(*mut c_void, &B256, &mut *const u8, &mut usize) -> i32,
    slot: extern "C" fn(*mut c_void, &Address, &U256, &mut U256) -> i32,
    block_hash: extern "C" fn(*mut c_void, u64, &mut B256) -> i32,
    set_account: extern "C" fn(*mut c_void, &Address, &Account, *const u8, usize, i32),
    set_slot: extern "C" fn(*mut c_void, &Address, &U256, &U256),
    log: extern "C" fn(*mut c_void, &Address, *const B256, usize, *const u8, usize),
}

#[repr(C)]
pub struct Block {
    number: u64,
    timestamp: u64,
    gas_limit: u64,
    base_fee: u64,
    excess_blob_gas: u64,
    blob_fee_fraction: u64,
    difficulty: U256,
    mix_hash: B256,
    coinbase: Address,
    fee_recipient: Address,
}

#[repr(C)]
pub struct Tx {
    mode: u8,
    tx_type: u8,
    from: Address,
    to: *const Address,
    nonce: u64,
    gas_limit: u64,
    gas_price: U256,
    priority_fee: U256,
    blob_fee_max: U256,
    value: U256,
    input: *const u8,
    input_size: usize,
    access_list: *const AccessEntry,
    access_count: usize,
    authorizations: *const Authorization,
    authorization_count: usize,
    blobs: *const B256,
    blob_count: usize,
}

#[repr(C)]
pub struct Outcome {
    gas_used: u64,
    output: *const u8,
    output_size: usize,
}

struct HostState {
    table: &'static Callbacks,
    host: *mut c_void,
    coinbase: Address,
    has_delegations: bool,
    codes: B256Map<Bytecode>,
    code_bytes: usize,
}

fn is_found(status: i32) -> Result<bool, HostFault> {
    if status < 0 {
        return Err(HostFault);
    }
    Ok(status == 1)
}

impl Database for HostState {
    type Error = HostFault;

    fn basic(&mut self, address: Address) -> Result<Option<AccountInfo>, HostFault> {
        let mut account = Account::default();
        let exists = is_found((self.table.account)(self.host, &address, &mut account))?;
        let Account { balance, nonce, code_hash } = account;
        Ok(exists.then_some(AccountInfo { balance, nonce, code_hash, account_id: None, code: None }))
    }

    fn code_by_hash(&mut self, hash: B256) -> Result<Bytecode, HostFault> {
        if let Some(code) = self.codes.get(&hash) {
            return Ok(code.clone());
        }
        let (mut data, mut size) = (core::ptr::null(), 0);
        is_found((self.table.code)(self.host, &hash, &mut data, &mut size))?;
        // SAFETY: the host keeps the code until its next callback.
        let bytes = Bytes::copy_from_slice(unsafe { slice(data, size) });
        let checked = self.has_delegations.then(|| Bytecode::new_raw_checked(bytes.clone()).ok()).flatten();
        let code = checked.unwrap_or_else(|| Bytecode::new_legacy(bytes));
        if self.code_bytes > CACHED_CODE_BYTES_MAX {
            self.codes.clear();
            self.code_bytes = 0;
        }
        self.code_bytes += size + 256;
        self.codes.insert(hash, code.clone());
        Ok(code)
    }

    fn storage(&mut self, address: Address, key: U256) -> Result<U256, HostFault> {
        let mut value = U256::ZERO;
        is_found((self.table.slot)(self.host, &address, &key, &mut value))?;
        Ok(value)
    }

    fn block_hash(&mut self, number: u64) -> Result<B256, HostFault> {
        let mut hash = B256::ZERO;
        is_found((self.table.block_hash)(self.host, number, &mut hash))?;
        Ok(hash)
    }
}

impl HostState {
    fn report(&self, result: &ExecutionResult, state: &EvmState) {
        for log in result.logs().iter().filter(|_| result.is_success()) {
            let (topics, data) = (log.topics(), &log.data.data);
            (self.table.log)(self.host, &log.address, topics.as_ptr(), topics.len(), data.as_ptr(), data.len());
        }
        for (address, account) in state.iter().filter(|(_, account)| account.is_touched()) {
            let info = &account.info;
            let now = Account { balance: info.balance, nonce: info.nonce, code_hash: info.code_hash };
            let code = info.code.as_ref().map_or(&[][..], Bytecode::original_byte_slice);
            let change = if account.is_selfdestructed() { 2 } else { i32::from(account.is_created()) };
            (self.table.set_account)(self.host, address, &now, code.as_ptr(), code.len(), change);
            for (key, slot) in account.changed_storage_slots().filter(|_| !account.is_selfdestructed()) {
                (self.table.set_slot)(self.host, address, key, &slot.present_value);
            }
        }
    }
}

type Ctx = MainnetContext<HostState>;

/// GoQuorum can pay the fees to an account other than the one that contracts see.
fn coinbase(context: InstructionContext<'_, Ctx, EthInterpreter>) -> Result<(), InstructionResult> {
    let pushed = context.interpreter.stack.push(context.host.db().coinbase.into_word().into());
    pushed.then_some(()).ok_or(InstructionResult::StackOverflow)
}

/// SSTORE as in EIP-1283. revm lacks Constantinople, which never ran on the main network.
fn net_metered_sstore(context: InstructionContext<'_, Ctx, EthInterpreter>) -> Result<(), InstructionResult> {
    let (interpreter, host) = (context.interpreter, context.host);
    if interpreter.runtime_flag.is_static {
        return Err(InstructionResult::StateChangeDuringStaticCall);
    }
    let [key, new] = interpreter.stack.popn().ok_or(InstructionResult::StackUnderflow)?;
    let slot = host.sstore(interpreter.input.target_address, key, new).ok_or(InstructionResult::FatalExternalError)?;
    let (original, current) = (slot.data.original_value, slot.data.present_value);
    let first_cost = if original.is_zero() { 20_000 } else { 5_000 };
    let cost = if current != new && current == original { first_cost } else { 200 };
    if !interpreter.gas.record_regular_cost(cost) {
        return Err(InstructionResult::OutOfGas);
    }
    if current != new {
        let cleared = if original.is_zero() { 0 } else { i64::from(new.is_zero()) - i64::from(current.is_zero()) };
        let restored = if new == original { first_cost as i64 - 200 } else { 0 };
        interpreter.gas.record_refund(15_000 * cleared + restored);
    }
    Ok(())
}

pub struct Replay {
    evm: MainnetEvm<Ctx>,
    output: Bytes,
}

#[unsafe(no_mangle)]
pub extern "C" fn bridge_replay_new(rules: &Rules, table: &'static Callbacks, host: *mut c_void) -> *mut Replay {
    let Some(spec) = SpecId::try_from_u8(rules.spec) else { return core::ptr::null_mut() };
    crate::vm::init_keccak_cache();
    let has_delegations = spec.is_enabled_in(SpecId::PRAGUE);
    let state =
        HostState { table, host, coinbase: Address::ZERO, has_delegations, codes: <_>::default(), code_bytes: 0 };
    let mut ctx = Ctx::new(state, spec);
    ctx.cfg.chain_id = rules.chain_id;
    ctx.cfg.tx_chain_id_check = false;
    // Clients adopted EIP-3607 without a fork, and GoQuorum never did.
    ctx.cfg.disable_eip3607 = true;
    // Besu's `pertxgaslimit` lifts the cap of EIP-7825, which changes no result of a transaction that was sealed.
    ctx.cfg.tx_gas_limit_cap = Some(u64::MAX);
    ctx.cfg.limit_contract_code_size = Some(rules.code_size_max);
    ctx.cfg.limit_contract_initcode_size = Some(INIT_CODE_SIZE_MAX);
    let mut evm = ctx.build_mainnet();
    evm.instruction.insert_instruction(COINBASE, Instruction::new(coinbase), 2);
    if rules.has_eip1283 != 0 {
        evm.instruction.insert_instruction(SSTORE, Instruction::new(net_metered_sstore), 0);
    }
    Box::into_raw(Box::new(Replay { evm, output: Bytes::new() }))
}

/// # Safety
/// `replay` came from `bridge_replay_new` and is not used again.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn bridge_replay_free(replay: *mut Replay) {
    drop(Box::from_raw(replay));
}

fn block_env(block: &Block) -> BlockEnv {
    let Block { excess_blob_gas, blob_fee_fraction, .. } = *block;
    let blob_gasprice = if blob_fee_fraction == 0 { 0 } else { calc_blob_gasprice(excess_blob_gas, blob_fee_fraction) };
    BlockEnv {
        number: U256::from(block.number),
        beneficiary: block.fee_recipient,
        timestamp: U256::from(block.timestamp),
        gas_limit: block.gas_limit,
        basefee: block.base_fee,
        difficulty: block.difficulty,
        prevrandao: Some(block.mix_hash),
        blob_excess_gas_and_price: Some(BlobExcessGasAndPrice { excess_blob_gas, blob_gasprice }),
        slot_num: 0,
    }
}

/// # Safety
/// The pointers of `tx` are valid for their counts.
unsafe fn tx_env(tx: &Tx) -> TxEnv {
    let delegations = authorizations(slice(tx.authorizations, tx.authorization_count));
    TxEnv {
        tx_type: tx.tx_type,
        caller: tx.from,
        gas_limit: tx.gas_limit,
        gas_price: tx.gas_price.saturating_to(),
        gas_priority_fee: (tx.tx_type >= 2).then(|| tx.priority_fee.saturating_to()),
        kind: tx.to.as_ref().map_or(TxKind::Create, |to| TxKind::Call(*to)),
        value: tx.value,
        data: Bytes::copy_from_slice(slice(tx.input, tx.input_size)),
        nonce: tx.nonce,
        chain_id: None,
        access_list: access_list(slice(tx.access_list, tx.access_count)),
        authorization_list: delegations.into_iter().map(Either::Right).collect(),
        max_fee_per_blob_gas: tx.blob_fee_max.saturating_to(),
        blob_hashes: slice(tx.blobs, tx.blob_count).to_vec(),
    }
}

fn run(evm: &mut MainnetEvm<Ctx>, block: &Block, tx: TxEnv, mode: u8) -> Result<ExecutionResult, String> {
    evm.set_block(block_env(block));
    evm.ctx.db_mut().coinbase = block.coinbase;
    let result = match mode {
        TRANSACTION => evm.transact_one(tx),
        _ => evm.system_call_one(tx.kind.into_to().unwrap_or_default(), tx.data),
    };
    let state = evm.finalize();
    let result = result.map_err(|error| error.to_string())?;
    if mode != QUERY {
        evm.ctx.db().report(&result, &state);
    }
    Ok(result)
}

/// # Safety
/// The pointers of `tx` are valid for their counts.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn bridge_replay_run(replay: &mut Replay, block: &Block, tx: &Tx, outcome: &mut Outcome) -> i32 {
    let ran = catch_unwind(AssertUnwindSafe(|| run(&mut replay.evm, block, tx_env(tx), tx.mode)));
    let (status, gas_used, output) = match ran.unwrap_or_else(|_| Err("the interpreter panicked".into())) {
        Ok(result) => (i32::from(!result.is_success()), result.tx_gas_used(), result.into_output().unwrap_or_default()),
        Err(reason) => (INVALID, 0, reason.into_bytes().into()),
    };
    replay.output = output;
    *outcome = Outcome { gas_used, output: replay.output.as_ptr(), output_size: replay.output.len() };
    status
}
