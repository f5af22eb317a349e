// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! The host functions that a module may import, with their types.

use crate::Interface;
use wasm_encoder::FuncType;
use wasm_encoder::ValType::{I32, I64};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Import {
    Stylus(StylusImport),
    Liquid(LiquidImport),
}

impl Import {
    pub(crate) fn find(module: &str, name: &str) -> Option<(Import, FuncType)> {
        match module {
            "vm_hooks" => StylusImport::find(name).map(|(import, ty)| (Import::Stylus(import), ty)),
            "bcos" => LiquidImport::find(name).map(|(import, ty)| (Import::Liquid(import), ty)),
            _ => None,
        }
    }

    pub(crate) fn interface(self) -> Interface {
        match self {
            Import::Stylus(_) => Interface::Stylus,
            Import::Liquid(_) => Interface::Liquid,
        }
    }
}

macro_rules! imports {
    ($set:ident: $($variant:ident = $name:literal ($($parameter:ident),*) $(-> $result:ident)?;)*) => {
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum $set {
            $($variant,)*
        }

        impl $set {
            fn find(name: &str) -> Option<(Self, FuncType)> {
                match name {
                    $($name => Some((Self::$variant, FuncType::new([$($parameter),*], [$($result)?]))),)*
                    _ => None,
                }
            }
        }
    };
}

imports! {
    StylusImport:
    AccountBalance = "account_balance"(I32, I32);
    AccountCode = "account_code"(I32, I32, I32, I32) -> I32;
    AccountCodeSize = "account_code_size"(I32) -> I32;
    AccountCodehash = "account_codehash"(I32, I32);
    BlockBasefee = "block_basefee"(I32);
    BlockCoinbase = "block_coinbase"(I32);
    BlockGasLimit = "block_gas_limit"() -> I64;
    BlockNumber = "block_number"() -> I64;
    BlockTimestamp = "block_timestamp"() -> I64;
    CallContract = "call_contract"(I32, I32, I32, I32, I64, I32) -> I32;
    Chainid = "chainid"() -> I64;
    ContractAddress = "contract_address"(I32);
    Create1 = "create1"(I32, I32, I32, I32, I32);
    Create2 = "create2"(I32, I32, I32, I32, I32, I32);
    DelegateCallContract = "delegate_call_contract"(I32, I32, I32, I64, I32) -> I32;
    EmitLog = "emit_log"(I32, I32, I32);
    EvmGasLeft = "evm_gas_left"() -> I64;
    EvmInkLeft = "evm_ink_left"() -> I64;
    ExitEarly = "exit_early"(I32);
    MathAddMod = "math_add_mod"(I32, I32, I32);
    MathDiv = "math_div"(I32, I32);
    MathMod = "math_mod"(I32, I32);
    MathMulMod = "math_mul_mod"(I32, I32, I32);
    MathPow = "math_pow"(I32, I32);
    MsgReentrant = "msg_reentrant"() -> I32;
    MsgSender = "msg_sender"(I32);
    MsgValue = "msg_value"(I32);
    NativeKeccak256 = "native_keccak256"(I32, I32, I32);
    PayForMemoryGrow = "pay_for_memory_grow"(I32);
    ReadArgs = "read_args"(I32);
    ReadReturnData = "read_return_data"(I32, I32, I32) -> I32;
    ReturnDataSize = "return_data_size"() -> I32;
    StaticCallContract = "static_call_contract"(I32, I32, I32, I64, I32) -> I32;
    StorageCacheBytes32 = "storage_cache_bytes32"(I32, I32);
    StorageFlushCache = "storage_flush_cache"(I32);
    StorageLoadBytes32 = "storage_load_bytes32"(I32, I32);
    TransientLoadBytes32 = "transient_load_bytes32"(I32, I32);
    TransientStoreBytes32 = "transient_store_bytes32"(I32, I32);
    TxGasPrice = "tx_gas_price"(I32);
    TxInkPrice = "tx_ink_price"() -> I32;
    TxOrigin = "tx_origin"(I32);
    WriteResult = "write_result"(I32, I32);
}

imports! {
    LiquidImport:
    Call = "call"(I32, I32, I32, I32) -> I32;
    Finish = "finish"(I32, I32);
    GetAddress = "getAddress"(I32) -> I32;
    GetBlockNumber = "getBlockNumber"() -> I64;
    GetBlockTimestamp = "getBlockTimestamp"() -> I64;
    GetCallData = "getCallData"(I32);
    GetCallDataSize = "getCallDataSize"() -> I32;
    GetCaller = "getCaller"(I32) -> I32;
    GetExternalCodeSize = "getExternalCodeSize"(I32, I32) -> I32;
    GetReturnData = "getReturnData"(I32);
    GetReturnDataSize = "getReturnDataSize"() -> I32;
    GetStorage = "getStorage"(I32, I32, I32) -> I32;
    GetTxOrigin = "getTxOrigin"(I32) -> I32;
    Log = "log"(I32, I32, I32, I32, I32, I32, I32);
    OutOfGas = "outOfGas"();
    Revert = "revert"(I32, I32);
    SetStorage = "setStorage"(I32, I32, I32, I32);
}
