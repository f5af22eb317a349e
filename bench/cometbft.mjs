// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Four CometBFT validators under a load of unsigned key-value pairs, run by the scripts in HANSE_YARDSTICKS.
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../tests/e2e/harness/chain.mjs';
import { networkBytes, outputDirectory } from './figures.mjs';

export const yardsticks = process.env.HANSE_YARDSTICKS ?? join(root, '../shared/yardsticks');
export const kCometBftSkipped = 'CometBFT skipped: requires go and ../shared/yardsticks';
const kCometBft = 'github.com/cometbft/cometbft/cmd/cometbft@v0.38.17';

// Sends for `seconds` at `rate` tx/s, or at full speed. Returns the figures, or undefined if the tools are missing.
export function measureCometBft({ seconds, rate = 0, connections = 2, batch = 10 }) {
  if (!existsSync(yardsticks) || spawnSync('go', ['version']).status !== 0) return undefined;
  const bin = join(outputDirectory(), 'bin');
  if (!existsSync(join(bin, 'bftload'))) {
    execFileSync('go', ['install', kCometBft], { env: { ...process.env, GOBIN: bin }, stdio: 'inherit' });
    execFileSync('go', ['build', '-o', join(bin, 'bftload'), '.'], { cwd: join(yardsticks, 'cometbft/loader'), stdio: 'inherit' });
  }
  const before = networkBytes();
  const args = [join(yardsticks, 'cometbft/run'), 'bench', 'fast', Math.ceil(seconds), rate, 250, 'broadcast_tx_sync', connections, batch];
  const report = JSON.parse(execFileSync('bash', args.map(String), { env: { ...process.env, BIN: bin }, encoding: 'utf8' }));
  return {
    txs: report.committed, seconds: report.send_seconds, cpu: report.cpu_us_per_tx_all4, rate: report.committed_per_s_over_commit_span,
    p50: report.latency_ms.p50, p99: report.latency_ms.p99, max: report.latency_ms.max,
    written: report.write_bytes_per_tx_per_node, network: (networkBytes() - before) / report.committed, rss: report.max_rss_mib,
  };
}
