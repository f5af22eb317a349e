// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Executes the runbooks for stolen keys, and checks that the copies which the thief took are useless.
import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { connect } from 'node:tls';
import { rpc, sleep, until } from '../harness/chain.mjs';
import { runInterrupted } from '../harness/interrupt.mjs';
import { Node } from './network.mjs';

/** Copies the node's keys, following links and decrypting them if necessary. Returns the old node ID in each group. */
export async function steal(net, node) {
  const copy = existsSync(net.path(node.dir, 'encryption.ini')) ? 'hanse encryption decrypt' : 'cp -L';
  await net.run(`rm -rf loot; mkdir loot; cp ${node.dir}/conf/tls.crt loot; ${copy} ${node.dir}/conf/tls.key loot/tls.key`);
  const ids = {};
  for (const group of net.groups) {
    await net.run(`${copy} ${node.dir}/groups/${group}/governor.pem loot/${group}.pem`);
    ids[group] = JSON.parse(await rpc(node.native, 'getSyncStatus', group, '')).nodeID;
  }
  return ids;
}

async function assertCannotConnect(net) {
  for (const node of net.nodes) {
    const refusals = async () => (await node.metric('hanse_gateway_refused_total{reason="revoked"}', node.gatewayConsolePort)) ?? 0;
    const before = await refusals();
    await until(`${node.dir} rejects the stolen certificate as revoked`, 10_000, async () => {
      const socket = connect({ host: '127.0.0.1', port: node.p2pPort, cert: net.read('loot/tls.crt'), key: net.read('loot/tls.key'), rejectUnauthorized: false });
      await new Promise(done => socket.on('error', done).on('close', done).setTimeout(1000, done).resume());
      socket.destroy();
      return await refusals() > before;
    });
  }
}

async function assertCannotSign(net, ids) {
  const isUnknown = async (node, group) => {
    const members = await Promise.all(['getSealerList', 'getObserverList'].map(method => rpc(node.native, method, group, '')));
    return !JSON.stringify(members).includes(ids[group]);
  };
  assert(await net.everyNode(isUnknown), 'the stolen node key is still a member');
}

async function assertCannotVote(net) {
  for (const group of net.groups) {
    const job = net.shell.start(`hanse proposal new ${net.victim.dir} setting tx_count_limit 7 --group ${group} --from ./loot/${group}.pem`);
    assert.match((await net.shell.finish(job, '…', [1])).stderr, /governor/);
  }
}

/** The thief is locked out, and the owner can still propose. */
export async function assertKeysReplaced(net, ids) {
  await net.assertRecovered();
  await assertCannotSign(net, ids);
  await assertCannotConnect(net);
  await assertCannotVote(net);
  for (const group of net.groups) await net.run(`hanse proposal new ${net.victim.dir} setting tx_count_limit ${2000 + net.receipts.length} --group ${group}`);
}

/** Has the other organisations vote, one after the other, until the proposal has passed. */
async function pass(net, group, number, vote) {
  for (const owner of net.owners.slice(1)) {
    await until(`${owner} sees proposal ${number}`, 30_000, () => net.run(`hanse proposal show ${owner} ${number} --group ${group}`));
    if (/passed/.test(await vote(owner))) return;
  }
  assert.fail(`proposal ${number} of ${group} has not passed`);
}
const vote = (net, group, number, extra = '') => pass(net, group, number, owner => net.run(`hanse proposal vote ${owner} ${number} --group ${group} ${extra}`));

const stolenKeyNames = ({ dir, owner, backup }) => ({ './bank-a/node0': dir, './bank-a': owner, 'crl.pem': `${owner}/ca/crl.pem`, '/mnt/backups/node0-new-keys': backup });

export const stolenNodeKey = {
  section: 'runbooks/network.md#stolen-node-key',
  async run(book, net) {
    const names = stolenKeyNames(net.victim);
    const ids = await steal(net, net.victim);
    const extra = net.margin === 0 ? '--accept outage' : '';
    let job = await book.step(1, names, { statuses: [1] });
    for (const owner of net.owners.slice(1)) await book.step(2, { ...names, './bank-b': owner });
    for (let round = 1; job.status !== 0; round++) {
      assert(round <= 2, `two rounds of votes are not enough:\n${job.stdout}${job.stderr}`);
      for (const [, number, group] of job.stdout.matchAll(/hanse proposal vote DIR (\d+) --group (\S+)/g)) {
        await pass(net, group, number, async owner => {
          const own = { './bank-b': owner, 'NUMBER': number, 'group0': group };
          await book.step(3, own, { only: 'show' });
          return (await book.step(3, own, { only: 'vote', extra })).stdout;
        });
        await until('the node sees the decision', 30_000, async () => /passed/.test(await net.run(`hanse proposal show ${net.victim.dir} ${number} --group ${group}`, [0, 1]))); // The decision may remove it.
      }
      job = await book.step(4, names, { statuses: [0, 1] });
    }
    net.delete(net.victim.backup);
    await book.step(5, names);
    await book.check(names);
    await assertKeysReplaced(net, ids);
  },
};

export const stolenNodeKeyWithLocalVotes = {
  section: stolenNodeKey.section,
  skipped: { 'hanse certificate install': 'there is no other machine', 'hanse proposal show': 'no votes are needed', 'hanse proposal vote': 'no votes are needed' },
  async run(book, net) {
    const names = stolenKeyNames(net.victim);
    await book.step(1, names);
    const ids = await steal(net, net.victim); // Repeating a finished command replaces the keys again.
    await book.step(4, names);
    if (existsSync(net.path(net.victim.dir, 'encryption.ini'))) await net.run(`! grep -rl 'BEGIN PRIVATE KEY' ${net.victim.dir} || false`);
    net.delete(net.victim.backup);
    await book.step(5, names);
    await book.check(names);
    await assertKeysReplaced(net, ids);
  },
};

const kOnlyStepOne = Object.fromEntries(['hanse certificate', 'hanse proposal', 'hanse backup', 'hanse chain'].map(start => [start, 'see stolenNodeKey']));

/** Repeats the command, and passes the proposals that it prints, until it exits with 0. */
async function finishReplacement(book, net, names, handle = () => {}) {
  for (let round = 0; round < 6; round++) {
    const { status, stdout } = await book.step(round === 0 ? 1 : 4, names, { statuses: [0, 1] });
    if (status === 0) return;
    const proposals = [...stdout.matchAll(/hanse proposal vote DIR (\d+) --group (\S+)/g)];
    await handle(stdout, proposals);
    for (const [, number, group] of proposals) await vote(net, group, number);
    for (const [, changes, group] of stdout.matchAll(/hanse proposal new DIR (.*) --group (\S+)/g)) {
      const made = await net.run(`hanse proposal new ${net.owners.at(-1)} ${changes} --group ${group}`, [0, 1]);
      if (made) await vote(net, group, made.match(/proposal (\d+)/)[1]);
    }
    await sleep(1000); // The node receives the blocks.
  }
  assert.fail('the replacement does not finish');
}

async function installList(net, file) {
  for (const owner of net.owners.slice(1)) await net.run(`hanse certificate install ${owner} ${file}`);
}

// The layout for production: the CA and the governor key are on another machine.
export const stolenKeyOfMovedNode = {
  section: stolenNodeKey.section,
  skipped: kOnlyStepOne,
  async run(book, net) {
    const node = net.victim;
    const ids = await steal(net, node);
    await net.run(`hanse chain stop ${node.dir}; mkdir machine; mv ${node.dir} machine; hanse chain start machine/node0`);
    node.dir = 'machine/node0';
    await net.assertRecovered();
    await finishReplacement(book, net, { './bank-a/node0': node.dir }, async output => {
      if (!output.includes('hanse certificate revoke DIR bank-a-node0')) return;
      await net.run(`hanse certificate revoke bank-a bank-a-node0; hanse certificate install ${node.dir} bank-a/ca/crl.pem
        hanse certificate request ${node.dir} node.csr; hanse certificate issue bank-a node.csr node.crt
        hanse certificate install ${node.dir} node.crt`);
      await installList(net, 'bank-a/ca/crl.pem');
    });
    await net.assertRecovered();
    await assertCannotSign(net, ids);
    await assertCannotConnect(net);
    await net.run(`hanse chain stop ${node.dir}; mv ${node.dir} bank-a; hanse chain start bank-a`);
    node.dir = 'bank-a/node0';
  },
};

export const stolenKeyOfRemovedNode = {
  section: stolenNodeKey.section,
  skipped: kOnlyStepOne,
  async run(book, net) {
    const ids = await steal(net, net.victim);
    for (const group of net.groups) {
      const made = await net.run(`hanse proposal new bank-a remove-node ${ids[group]} --group ${group}`);
      await vote(net, group, made.match(/proposal (\d+)/)[1]);
    }
    await finishReplacement(book, net, {});
    await installList(net, 'bank-a/ca/crl.pem');
    const promoted = await net.run('hanse node promote bank-a node0');
    for (const [, number, group] of promoted.matchAll(/proposal (\d+) is still open: .* in group (\S+):/g)) await vote(net, group, number);
    await assertKeysReplaced(net, ids);
  },
};

export const stolenKeyOfNodeThatMissesTheVotes = {
  section: stolenNodeKey.section,
  skipped: kOnlyStepOne,
  async run(book, net) {
    const ids = await steal(net, net.victim);
    await finishReplacement(book, net, {}, async (_, proposals) => {
      if (proposals.length === 0) return;
      for (const [, number, group] of proposals)
        await until(`proposal ${number} has reached the others`, 30_000, () => net.run(`hanse proposal show ${net.owners[1]} ${number} --group ${group}`));
      await net.crash(net.victim);
    });
    await installList(net, 'bank-a/ca/crl.pem');
    await assertKeysReplaced(net, ids);
  },
};

export const stolenKeyThatHasAppointedASigner = {
  section: stolenNodeKey.section,
  skipped: kOnlyStepOne,
  async run(book, net) {
    const ids = await steal(net, net.victim);
    await net.run(`hanse proposal signers bank-b ${net.senders.group0} --needed 1 --from ./loot/group0.pem`);
    await net.commit();
    await finishReplacement(book, net, {});
    await installList(net, 'bank-a/ca/crl.pem');
    await assertKeysReplaced(net, ids);
    await net.run(`hanse proposal new bank-b setting tx_count_limit 7 --from ${net.senders.group0}`, [1]);
  },
};

export const interruptedReplacement = {
  section: stolenNodeKey.section,
  skipped: kOnlyStepOne,
  async run(book, net) {
    const names = stolenKeyNames(net.victim);
    await book.step(1, names);
    // The command calls futex many times while it waits for the nodes.
    for (const syscall of ['futex', 'rename', 'kill']) {
      for (let count = 1; ; count += syscall === 'futex' ? count : 1) {
        const ids = await steal(net, net.victim);
        const { killed, status, output } = await runInterrupted(['node', 'replace-keys', net.path(net.victim.dir)], syscall, count);
        assert(killed || status === 0, output);
        assert(killed || count > 1, `the command does not call ${syscall}`);
        if (!killed) break;
        console.log(`killed before ${syscall} number ${count}`);
        await book.step(4, names);
        await net.assertRecovered();
        await assertCannotSign(net, ids);
        await assertCannotConnect(net);
        await assertCannotVote(net);
        net.receipts = [];
      }
    }
  },
};

export const leakedTlsKey = {
  section: 'runbooks/network.md#leaked-tls-key',
  async run(book, net) {
    const { owner, name, dir } = net.victim;
    const names = { './mychain': owner, 'node2': name, './mychain/node2': dir };
    await steal(net, net.victim);
    await book.step(1, names);
    await installList(net, `${owner}/ca/crl.pem`);
    await book.step(3, names);
    await assertCannotConnect(net);
  },
};

export const onlyNodeLost = {
  section: 'multi-org-network.md#replace-your-only-node',
  async run(book, net) {
    const old = net.victim;
    const ids = await steal(net, old);
    await book.step(1, {});
    await installList(net, 'bank-a/ca/crl.pem');
    const { stdout } = await book.step(2, { 'node.bank-a.example': '127.0.0.1' }, { extra: net.groupOptions });
    net.nodes[net.nodes.indexOf(old)] = new Node('bank-a', 'node1', 1);
    await book.step(3, {});
    for (const [, group, id] of stdout.matchAll(/group (\S+): node (\w+)/g)) {
      const made = await book.step(4, { NODE_ID: id, group0: group }, { extra: `and remove-node ${ids[group]}` });
      await vote(net, group, made.stdout.match(/proposal (\d+)/)[1]);
    }
    const promoted = await book.step(5, {});
    for (const [, number, group] of promoted.stdout.matchAll(/proposal (\d+) is still open: .* in group (\S+):/g)) await vote(net, group, number);
    await net.assertRecovered();
    await assertCannotSign(net, ids);
    await assertCannotConnect(net);
  },
};
