// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! The host functions of the Stylus SDK, which its `hostio.rs` defines in terms of EVM instructions.
use super::guest::Guest;
use super::host::{Exit, Flow, Host};
use super::scope;
use hanse_wasm::{INK_PER_GAS, StylusImport, StylusImport::*};
use revm::bytecode::opcode::*;
use revm::interpreter::{Host as _, interpreter_types::ReturnData};
use revm::primitives::{U256, keccak256};

const ZERO: U256 = U256::ZERO;
const KECCAK_GAS: u64 = 30;
/// For each frame that `msg_reentrant` inspects.
const FRAME_INK: u64 = 500;

/// Returns the function's result, which is ignored if it has none. A call or creation suspends the frame instead, and
/// `finish_call` completes it.
pub fn call(guest: &mut Guest, host: &mut Host, import: StylusImport, arguments: [u64; 8]) -> Flow<u64> {
    let [a, b, c, d, e, ..] = arguments;
    let mut io = Io { guest, host };
    match import {
        ReadArgs => io.guest.write_input(io.host, a).map(|()| 0),
        WriteResult => io.guest.set_output(io.host, a, b).map(|()| 0),
        ExitEarly => Err(io.guest.exit(a as u32)),

        // Writes go straight to the journal, so there is no cache to flush. `memory.grow` charges for its own pages.
        StorageFlushCache | PayForMemoryGrow => Ok(0),
        StorageLoadBytes32 => io.compute(SLOAD, [a], b),
        StorageCacheBytes32 => io.store(SSTORE, a, b),
        TransientLoadBytes32 => io.compute(TLOAD, [a], b),
        TransientStoreBytes32 => io.store(TSTORE, a, b),
        EmitLog => io.log(a, b, c),

        CallContract => io.call(CALL, a, (b, c), Some(d), e),
        DelegateCallContract => io.call(DELEGATECALL, a, (b, c), None, d),
        StaticCallContract => io.call(STATICCALL, a, (b, c), None, d),
        Create1 => io.create((a, b), c, None),
        Create2 => io.create((a, b), c, Some(d)),
        ReturnDataSize => Ok(io.host.evm.return_data.buffer().len() as u64),
        ReadReturnData => io.read_return_data(a, b, c),

        AccountBalance => io.inspect(BALANCE, a).and_then(|balance| io.write_word(b, balance)),
        AccountCodehash => io.inspect(EXTCODEHASH, a).and_then(|hash| io.write_word(b, hash)),
        AccountCodeSize => io.inspect(EXTCODESIZE, a).map(|size| size.saturating_to()),
        AccountCode => io.read_code(a, b, c, d),

        BlockBasefee => io.compute(BASEFEE, [], a),
        MsgValue => io.compute(CALLVALUE, [], a),
        TxGasPrice => io.compute(GASPRICE, [], a),
        BlockCoinbase => io.context_address(COINBASE, a),
        ContractAddress => io.context_address(ADDRESS, a),
        MsgSender => io.context_address(CALLER, a),
        TxOrigin => io.context_address(ORIGIN, a),
        Chainid => io.number(CHAINID),
        BlockGasLimit => io.number(GASLIMIT),
        BlockNumber => io.number(NUMBER),
        BlockTimestamp => io.number(TIMESTAMP),
        EvmGasLeft => io.number(GAS),
        EvmInkLeft => io.number(GAS).map(|gas| gas.saturating_mul(INK_PER_GAS)),
        TxInkPrice => Ok(INK_PER_GAS),
        MsgReentrant => io.is_reentered(),

        NativeKeccak256 => io.keccak(a, b, c),
        MathDiv => io.compute(DIV, [a, b], a),
        MathMod => io.compute(MOD, [a, b], a),
        MathPow => io.compute(EXP, [a, b], a),
        MathAddMod => io.compute(ADDMOD, [a, b, c], a),
        MathMulMod => io.compute(MULMOD, [a, b, c], a),
    }
}

/// Passes the result of a call or creation to the contract.
pub fn finish_call(guest: &mut Guest, host: &mut Host, import: StylusImport, arguments: [u64; 8]) -> Flow<u64> {
    let result = host.pop()?;
    let size = host.evm.return_data.buffer().len() as u32;
    let size_argument = if matches!(import, CallContract | Create2) { 5 } else { 4 };
    guest.write(host, arguments[size_argument], &size.to_le_bytes())?;
    if matches!(import, Create1 | Create2) {
        Io { guest, host }.write_address(arguments[size_argument - 1], result)?;
    }
    Ok(result.is_zero().into())
}

/// Moves operands and results between the contract's memory and the EVM. Parameters are pointers unless their names
/// say otherwise; a pair is a pointer and a size.
struct Io<'a, 'frame> {
    guest: &'a mut Guest,
    host: &'a mut Host<'frame>,
}

impl Io<'_, '_> {
    fn word(&mut self, pointer: u64) -> Flow<U256> {
        self.guest.word(self.host, pointer)
    }

    fn address(&mut self, pointer: u64) -> Flow<U256> {
        Ok(U256::from_be_slice(self.guest.bytes(self.host, pointer, 20)?))
    }

    fn write_word(&mut self, target: u64, word: U256) -> Flow<u64> {
        self.guest.write(self.host, target, &word.to_be_bytes::<32>())
    }

    fn write_address(&mut self, target: u64, address: U256) -> Flow<u64> {
        self.guest.write(self.host, target, &address.to_be_bytes::<32>()[12..])
    }

    fn compute<const N: usize>(&mut self, opcode: u8, pointers: [u64; N], target: u64) -> Flow<u64> {
        let mut operands = [ZERO; N];
        for (operand, pointer) in operands.iter_mut().zip(pointers) {
            *operand = self.word(pointer)?;
        }
        let result = self.host.evaluate(opcode, &operands)?;
        self.write_word(target, result)
    }

    fn number(&mut self, opcode: u8) -> Flow<u64> {
        Ok(self.host.evaluate(opcode, &[])?.saturating_to())
    }

    fn context_address(&mut self, opcode: u8, target: u64) -> Flow<u64> {
        let address = self.host.evaluate(opcode, &[])?;
        self.write_address(target, address)
    }

    fn inspect(&mut self, opcode: u8, account: u64) -> Flow<U256> {
        let account = self.address(account)?;
        self.host.evaluate(opcode, &[account])
    }

    fn store(&mut self, opcode: u8, key: u64, value: u64) -> Flow<u64> {
        let operands = [self.word(key)?, self.word(value)?];
        self.host.execute(opcode, &operands).map(|()| 0)
    }

    fn log(&mut self, data: u64, size: u64, topic_count: u64) -> Flow<u64> {
        if topic_count > 4 || topic_count * 32 > size {
            return Err(Exit::trap("emit_log has an invalid number of topics"));
        }
        let (topics, data) = self.guest.bytes(self.host, data, size)?.split_at(topic_count as usize * 32);
        let topics: Vec<U256> = topics.chunks(32).map(U256::from_be_slice).collect();
        self.host.log(&topics, data).map(|()| 0)
    }

    fn call(&mut self, opcode: u8, callee: u64, input: (u64, u64), value: Option<u64>, gas_limit: u64) -> Flow<u64> {
        let mut operands = vec![U256::from(gas_limit), self.address(callee)?];
        if let Some(value) = value {
            operands.push(self.word(value)?);
        }
        operands.extend([ZERO, self.guest.stage(self.host, input.0, input.1)?, ZERO, ZERO]);
        self.host.execute(opcode, &operands).map(|()| 0)
    }

    fn create(&mut self, init_code: (u64, u64), value: u64, salt: Option<u64>) -> Flow<u64> {
        let mut operands = vec![self.word(value)?, ZERO, self.guest.stage(self.host, init_code.0, init_code.1)?];
        if let Some(salt) = salt {
            operands.push(self.word(salt)?);
        }
        self.host.execute(if salt.is_some() { CREATE2 } else { CREATE }, &operands).map(|()| 0)
    }

    fn read_return_data(&mut self, target: u64, offset: u64, size: u64) -> Flow<u64> {
        let data = self.host.evm.return_data.buffer().clone();
        let rest = data.get(offset as usize..).unwrap_or_default();
        self.guest.write(self.host, target, &rest[..rest.len().min(size as usize)])
    }

    fn read_code(&mut self, account: u64, offset: u64, size: u64, target: u64) -> Flow<u64> {
        let code_size: u64 = self.inspect(EXTCODESIZE, account)?.saturating_to();
        let size = size.min(code_size.saturating_sub(offset));
        let operands = [self.address(account)?, ZERO, U256::from(offset), U256::from(size)];
        self.host.execute(EXTCODECOPY, &operands)?;
        let target = self.guest.bytes(self.host, target, size)?;
        target.copy_from_slice(&self.host.evm.memory.slice_len(0, size as usize));
        Ok(size)
    }

    fn is_reentered(&mut self) -> Flow<u64> {
        let ink = u64::from(self.host.depth()) * FRAME_INK;
        self.guest.charge(self.host, ink)?;
        Ok(scope::is_reentered(self.host.address()).into())
    }

    /// This is Keccak-256 on SM groups too, because the SDK computes some hashes at compile time.
    fn keccak(&mut self, data: u64, size: u64, target: u64) -> Flow<u64> {
        let data = self.guest.bytes(self.host, data, size)?;
        self.host.charge(KECCAK_GAS + self.host.ctx.gas_params().keccak256_cost(data.len()))?;
        let hash = keccak256(data);
        self.guest.write(self.host, target, &hash.0)
    }
}
