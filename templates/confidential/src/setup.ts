// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Loads the prover in Node.js. Import this file before creating or checking a proof.
import { webcrypto } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { loadProver } from '../lib/confidential/index.ts';

// The prover takes its randomness from this global, which Node.js 18 lacks.
globalThis.crypto ??= webcrypto as Crypto;

const script = createRequire(import.meta.url).resolve('@solana/zk-sdk/web');
await loadProver(readFileSync(join(dirname(script), 'index_bg.wasm')));
