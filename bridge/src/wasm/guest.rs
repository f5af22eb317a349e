// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! An instance as host functions see it: its memory, its output, and the conversion of ink into the frame's gas.
use super::host::{Exit, Flow, Host};
use hanse_wasm::{HOST_BYTE_INK, INK_PER_GAS, Instance, Stop};
use revm::primitives::{Bytes, U256};

pub struct Guest {
    pub instance: Instance,
    pub output: Bytes,
    /// The path or address that a Liquid contract named in its latest call. A BFS link has its own ABI.
    pub callee_name: Vec<u8>,
    /// Gas is charged in whole units. This is the unused part of the last one.
    spare_ink: u64,
}

impl Guest {
    pub fn new(instance: Instance) -> Self {
        Self { instance, output: Bytes::new(), callee_name: Vec::new(), spare_ink: 0 }
    }

    pub fn charge(&mut self, host: &mut Host, ink: u64) -> Flow<()> {
        let gas = ink.saturating_sub(self.spare_ink).div_ceil(INK_PER_GAS);
        host.charge(gas)?;
        self.spare_ink = self.spare_ink + gas * INK_PER_GAS - ink;
        Ok(())
    }

    /// Lets `run` use all of the frame's gas, and charges for what it used.
    pub fn metered(&mut self, host: &mut Host, run: impl FnOnce(&mut Instance) -> Stop) -> Flow<Stop> {
        let ink = host.evm.gas.remaining().saturating_mul(INK_PER_GAS).saturating_add(self.spare_ink);
        let ink = ink.min(i64::MAX as u64);
        self.instance.set_ink(ink);
        let stop = run(&mut self.instance);
        if !matches!(stop, Stop::Trapped(_)) {
            self.charge(host, ink - self.instance.ink())?;
        }
        Ok(stop)
    }

    /// Checks and charges for access to a range of the memory. Both numbers fit in 32 bits.
    pub fn bytes(&mut self, host: &mut Host, pointer: u64, size: u64) -> Flow<&mut [u8]> {
        let range = pointer as usize..(pointer + size) as usize;
        if range.end > self.instance.memory().len() {
            return Err(Exit::trap("out-of-bounds memory access in a host function"));
        }
        self.charge(host, size * HOST_BYTE_INK)?;
        Ok(&mut self.instance.memory()[range])
    }

    pub fn word(&mut self, host: &mut Host, pointer: u64) -> Flow<U256> {
        Ok(U256::from_be_slice(self.bytes(host, pointer, 32)?))
    }

    /// Returns the number of bytes written.
    pub fn write(&mut self, host: &mut Host, pointer: u64, data: &[u8]) -> Flow<u64> {
        self.bytes(host, pointer, data.len() as u64)?.copy_from_slice(data);
        Ok(data.len() as u64)
    }

    pub fn write_input(&mut self, host: &mut Host, pointer: u64) -> Flow<()> {
        let size = host.evm.input.input.len() as u64;
        let target = self.bytes(host, pointer, size)?;
        target.copy_from_slice(&host.evm.input.input.as_bytes(host.ctx));
        Ok(())
    }

    /// Copies a range of the memory to the EVM memory, and returns its size.
    pub fn stage(&mut self, host: &mut Host, pointer: u64, size: u64) -> Flow<U256> {
        let data = self.bytes(host, pointer, size)?;
        host.stage(data)
    }

    pub fn set_output(&mut self, host: &mut Host, pointer: u64, size: u64) -> Flow<()> {
        self.stage(host, pointer, size)?;
        self.output = Bytes::copy_from_slice(self.bytes(host, pointer, size)?);
        Ok(())
    }

    /// Returns the output if `status` is 0, and otherwise reverts with it.
    pub fn exit(&mut self, status: u32) -> Exit {
        let output = core::mem::take(&mut self.output);
        match status {
            0 => Exit::Return(output),
            _ => Exit::Revert(output),
        }
    }
}
