#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs the commands of the Rust tutorial, including the tests of examples/rust-token. The first run compiles
// stylus-sdk, which takes about five core-minutes. manual.mjs describes the page's conventions.
import { execFileSync, spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { root } from './harness/chain.mjs';
import { requireRustForWasm } from './harness/rust.mjs';

await requireRustForWasm('accept rust-token');
// The page runs without a network.
execFileSync('cargo', ['fetch', '--quiet', '--locked'], { cwd: join(root, 'examples/rust-token'), stdio: 'inherit' });
const PATH = `${join(root, 'examples/ethereum/node_modules/.bin')}:${process.env.PATH}`;
const env = { ...process.env, PATH, CARGO_NET_OFFLINE: 'true' };
const args = ['--page', 'docs/develop/rust.md', '--timeout-ms', '3600000', ...process.argv.slice(2)];
process.exit(spawnSync(join(root, 'tests/e2e/manual.mjs'), args, { env, stdio: 'inherit' }).status ?? 1);
