// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Loads the prover in Node.js. Import this file before creating or checking a proof.
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { loadProver } from '../lib/confidential/index.ts';

const script = createRequire(import.meta.url).resolve('@solana/zk-sdk/web');
await loadProver(readFileSync(join(dirname(script), 'index_bg.wasm')));
