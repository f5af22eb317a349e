// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// One organisation proposes a gas price, and the other uses `hanse deploy vote`.
import assert from 'node:assert/strict';
import { appendFileSync } from 'node:fs';
import { hanse } from '../../harness/chain.mjs';
import { scenario } from '../../harness/runner.mjs';
import { start, withHosts } from '../hosts.mjs';
import { Operator } from '../operator.mjs';

async function found(first, second) {
  for (const [operator, other] of [[first, second], [second, first]]) {
    operator.set('chain', { founders: other.name });
    await operator.expect(3, 'apply');
    operator.send(`${operator.name}.request`, other);
  }
  for (const operator of [first, second]) await operator.expect([0, 3], 'apply');
  for (const operator of [first, second]) await operator.waitUntilClean();
}

// Runs `hanse proposal VERB` with the operator's governor key, and returns its JSON output.
async function proposalCommand(operator, verb, ...args) {
  const { status, stdout, stderr } = await start([hanse, 'proposal', verb, operator.directory, ...args, '-o', 'json']).done;
  assert.equal(status, 0, stderr + stdout);
  return JSON.parse(stdout);
}

export default function () {
  return scenario('a vote passes a proposal', () => withHosts({ count: 2 }, async hosts => {
    // ssh rejects a command line if the user's configuration also has a command, unless Hanse overrides that.
    appendFileSync(hosts.sshConfig, '  RemoteCommand tmux attach\n');
    const [proposer, voter] = await hosts.each((host, index) => Operator.create(hosts, { name: `bank-${'ab'[index]}`, own: [host] }));
    await found(proposer, voter);
    const id = String((await proposalCommand(proposer, 'new', 'setting', 'tx_gas_price', '0x1')).id);
    assert.match(await voter.text(0, 'vote', id), /is passed/);
    assert.match(await voter.text(1, 'vote', id), /proposal \d+ is passed/);
  }));
}
