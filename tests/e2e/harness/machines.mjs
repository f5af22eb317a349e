// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Machines that see each other over a network and nothing else of each other: network namespaces at one bridge, all inside a
// namespace of the test's own, so that they end with it. Where the system does not allow that, they are addresses of this machine.
import { execFile, execFileSync, spawn } from 'node:child_process';
import { readlinkSync } from 'node:fs';
import { promisify } from 'node:util';
import { until } from './chain.mjs';
import { isInNamespaces } from './namespaces.mjs';

const ip = line => execFileSync('ip', line.split(' '), { stdio: 'inherit' });

// The test's own address on the machines' network.
export const kBridgeHost = '10.77.0.254';

export class Machine {
  /** @type {string} */ host;
  /** @type {string[]} */ enter;
  /** @type {import('node:child_process').ChildProcess | undefined} */ holder;

  static async make(index) {
    const machine = new Machine();
    machine.host = isInNamespaces() ? `10.77.0.${index + 1}` : `127.77.0.${index + 1}`;
    machine.enter = [];
    if (!isInNamespaces()) return machine;
    if (index === 0) ['link set lo up', 'link add bridge0 type bridge', `address add ${kBridgeHost}/24 dev bridge0`, 'link set bridge0 up'].forEach(ip);
    machine.holder = spawn('unshare', ['--net', 'sleep', 'infinity'], { stdio: 'ignore' });
    const space = `/proc/${machine.holder.pid}/ns/net`;
    await until('the machine has a network of its own', 10_000, () => readlinkSync(space) !== readlinkSync('/proc/self/ns/net'));
    machine.enter = ['nsenter', `--net=${space}`];
    ip(`link add port${index} type veth peer name eth0 netns ${machine.holder.pid}`);
    ip(`link set port${index} master bridge0 up`);
    for (const line of ['link set lo up', `address add ${machine.host}/24 dev eth0`, 'link set eth0 up'])
      execFileSync('nsenter', [`--net=${space}`, 'ip', ...line.split(' ')]);
    return machine;
  }
  // A command on that machine, while this program goes on with the rest.
  async run(...command) {
    const [program, ...args] = [...this.enter, ...command];
    return (await promisify(execFile)(program, args, { maxBuffer: 1 << 26 })).stdout;
  }
  runAndWait(...command) {
    const [program, ...args] = [...this.enter, ...command];
    execFileSync(program, args, { stdio: 'ignore' });
  }
  /** @param {'up' | 'down'} state */
  setLink(state) { this.runAndWait('ip', 'link', 'set', 'eth0', state); }
  end() { this.holder?.kill('SIGKILL'); }
}
