// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What happens to the processes of a site, without holding up the clients of this program.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { get, sleep, until } from '../chain.mjs';

export const pidOf = ({ folder }) => Number(readFileSync(join(folder, 'node.pid'), 'utf8'));
export const page = (one, path) => get(`http://127.0.0.1:${one.console}/${path}`);
export const allReady = processes => until('all processes are ready', 60_000, async () => (await Promise.all(processes.map(one => page(one, 'readyz')))).every(reply => reply.status === 200));

async function signalAndStart(chain, one, ms, signal) {
  const pid = pidOf(one);
  process.kill(pid, signal);
  await sleep(ms);
  await until(`${one.folder} runs again`, 60_000, async () => await chain.jsonLater('chain', 'start', one.folder) && pidOf(one) !== pid);
}

// Each lasts `ms`, and the process runs again when it returns.
export const faults = {
  killed: (chain, one, ms) => signalAndStart(chain, one, ms, 'SIGKILL'),
  stopped: (chain, one, ms) => signalAndStart(chain, one, ms, 'SIGTERM'),
  async frozen(chain, one, ms) {
    process.kill(pidOf(one), 'SIGSTOP');
    await sleep(2 * ms).finally(() => process.kill(pidOf(one), 'SIGCONT'));
  },
};
