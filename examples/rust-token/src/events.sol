// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// lib.rs turns these declarations into Rust types, and main.rs adds them to the ABI.
event Transfer(address indexed from, address indexed to, uint256 value);
event Approval(address indexed owner, address indexed spender, uint256 value);
