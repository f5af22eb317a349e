#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Ethereum's own tools against a chain and against anvil: tests/conformance/ethereum/web3/run.mjs, with its options.
import '../conformance/ethereum/web3/run.mjs';
