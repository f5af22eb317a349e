// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Kills a hanse command at a chosen system call, by strace's fault injection. Only the command's main thread is traced, so the
// processes that it starts keep running.
import { spawn, spawnSync } from 'node:child_process';
import { closeSync, mkdtempSync, openSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { assert, hanse } from './chain.mjs';
import { skipScript } from './runner.mjs';

// arm64 has only the *at forms. strace counts each system call of a set separately.
const kVariants = { rename: '?rename,?renameat,renameat2', unlink: '?unlink,unlinkat', mkdir: '?mkdir,mkdirat' };

// Ends the test as skipped (exit code 77) if strace is missing or may not trace. Call it before starting any process.
export async function requireStrace() {
  const { status, error, stderr } = spawnSync('strace', ['-e', 'trace=none', 'true'], { encoding: 'utf8' });
  if (status !== 0) await skipScript(`strace cannot run: ${error?.message ?? stderr}`);
}

// Runs hanse and sends it SIGKILL as it enters `syscall` for the `count`th time. `killed` is false if it ended before that;
// `status` is then its exit code. `output` is stdout and stderr.
export async function runInterrupted(args, syscall, count, { program = hanse, ...spawnOptions } = {}) {
  const scratch = mkdtempSync(join(tmpdir(), 'hanse-interrupt-')), calls = kVariants[syscall] ?? syscall;
  const output = openSync(join(scratch, 'output'), 'w');
  try {
    const tracing = ['-o', join(scratch, 'trace'), '-e', `trace=${calls}`, '-e', `inject=${calls}:signal=KILL:when=${count}`];
    const withoutLeakCheck = ['-E', 'LSAN_OPTIONS=detect_leaks=0'];   // LeakSanitizer does not work under ptrace.
    const child = spawn('strace', [...tracing, ...withoutLeakCheck, program, ...args], { ...spawnOptions, stdio: ['ignore', output, output] });
    const status = await new Promise((resolve, reject) => child.once('exit', resolve).once('error', reject));
    const read = name => readFileSync(join(scratch, name), 'utf8');
    return { killed: read('trace').includes('+++ killed by SIGKILL'), status, output: read('output') };
  } finally {
    closeSync(output);
    rmSync(scratch, { recursive: true, force: true });
  }
}

// Kills the command at every `stride`th call of each of `syscalls` in turn. `reset()` restores the initial state before each run, and
// `check(syscall, count)` runs after each kill. The last run is not killed and must succeed. Returns the number of kills.
export async function atEveryKillPoint(args, { reset, check, syscalls = ['rename', 'unlink', 'kill'], stride = 1, ...options }) {
  let kills = 0;
  for (const syscall of syscalls) {
    for (let count = 1; ; count += stride) {
      await reset();
      const { killed, status, output } = await runInterrupted(args, syscall, count, options);
      assert(killed || status === 0, `hanse ${args.join(' ')} failed: ${output}`);
      if (!killed) break;
      kills++;
      try {
        await check(syscall, count);
      } catch (cause) {
        throw new Error(`hanse ${args.join(' ')}, killed before ${syscall} number ${count}: ${cause.message}`, { cause });
      }
    }
  }
  assert(kills > 0, `hanse ${args.join(' ')} calls none of ${syscalls}`);
  return kills;
}
