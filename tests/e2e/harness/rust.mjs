// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The Rust toolchain for tests and benchmarks that compile contracts.
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { root } from './chain.mjs';
import { skipScript } from './runner.mjs';

const kTarget = 'wasm32-unknown-unknown';

/**
 * Sets this process's environment so that `cargo` can compile for wasm32, even under another HOME. Ends the script as
 * skipped if no toolchain has that target.
 * @param {string} command The arguments of `./dev setup` that install one.
 */
export async function requireRustForWasm(command) {
  const { env } = process;
  env.PATH = `${join(root, 'build/tools/rust-wasm/bin')}:${env.PATH}`;
  env.CARGO_HOME ??= join(homedir(), '.cargo');
  env.RUSTUP_HOME ??= join(homedir(), '.rustup');
  // stylus-sdk takes minutes to compile, so all contracts share their intermediate files.
  env.CARGO_BUILD_BUILD_DIR ??= join(env.XDG_CACHE_HOME ?? join(homedir(), '.cache'), 'hanse-rust-contracts');
  delete env.CARGO_TARGET_DIR;
  const { stdout } = spawnSync('rustc', ['--print', 'target-libdir', '--target', kTarget], { encoding: 'utf8' });
  if (!existsSync(stdout?.trim() ?? '')) await skipScript(`Rust has no ${kTarget} target. Run: ./dev setup ${command}`);
}

/** Compiles the crate `name` in `directory` and returns the path of its module. */
export function buildContract(directory, name) {
  execFileSync('cargo', ['build', '--quiet', '--locked', '--release', '--target', kTarget], { cwd: directory, stdio: 'inherit' });
  return join(directory, 'target', kTarget, 'release', `${name}.wasm`);
}
