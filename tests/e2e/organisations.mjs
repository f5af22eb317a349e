#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Four organisations, each on a machine of its own, make a chain without sharing a key. While clients of all send one transaction
// after another, one gets a second node, a fifth joins by vote, one renews its authority, and one is removed against its will.
// Whatever a client was told stays, and who was refused is told why.
//   --stages grow,join,renew,remove
//   --seconds 60      how long each of them takes at least
//   --gap-ms 5000     how long a client may wait for a receipt
import { join } from 'node:path';
import { enterNamespaces } from './harness/namespaces.mjs';
import { scenario, skip } from './harness/runner.mjs';
import { selectStages } from './harness/stages.mjs';

const chosen = selectStages(['grow', 'join', 'renew', 'remove']);
const problem = await enterNamespaces({ networkOnly: true });
if (problem) skip('separate networks', `${problem}; each organisation uses an address of this machine instead`);
const { all, nothingIsShared, Organisation } = await import('./harness/organisation.mjs');
const { connectTls, served } = await import('./harness/tls-client.mjs');
const { accounts, assert, clientPauseMs, now, option, post, sleep, until } = await import('./harness/chain.mjs');
const { Client } = await import('./harness/load.mjs');

/** @type {string[]} */
const refusals = [];

// A client that repeats each transfer until it has a receipt. If its node rejects one, it moves to the second organisation.
class Customer extends Client {
  constructor([own, second], account) {
    super(own.web3, account, { retry: 'nothing', resendMs: 0, pollMs: 10 + clientPauseMs, nonce: 0, value: 0n });
    this.second = second;
  }

  async step() {
    const began = now();
    await super.step().catch(error => {
      if (!this.second) throw error;
      refusals.push(error.message);
      Object.assign(this, { urls: [this.second.web3], second: undefined, nonce: this.nonce - 1 });
      return super.step();
    });
    this.longestReceiptMs = Math.max(this.longestReceiptMs, now() - began);
  }
}

// The others agree to what one has proposed.
async function agree(id, others) {
  for (const other of others) {
    await until(`${other.name} sees proposal ${id}`, 30_000, () => other.json('proposal', 'show', other.dir, id));
    if ((await other.json('proposal', 'vote', other.dir, id)).status === 'passed') return;
  }
  throw new Error(`proposal ${id} is not decided: ${await others[0].run('proposal', 'show', others[0].dir, id)}`);
}

async function decide([one, ...others], ...change) {
  await agree(String((await one.json('proposal', 'new', one.dir, ...change)).id), others);
}

async function begins(members) {
  const digests = [];
  for (const [i, one] of members.entries()) {
    const requests = members.map(each => one.take(each.request));
    const made = await one.json('chain', 'assemble', one.dir, ...requests.slice(i), ...requests.slice(0, i));
    digests.push(made.groups[0].digest);
  }
  assert(new Set(digests).size === 1, `digests differ: ${digests}`);
  await Promise.all(members.map(one => one.run('chain', 'start', one.dir)));
  for (const one of members) await one.becomes('sealer');
  return `${members.length} organisations run a chain; each has read out ${digests[0]}`;
}

// One more node of an organisation that is in the chain: it asks for it with the vote that it has.
async function grows([one, ...others]) {
  const text = await one.run('node', 'add', one.dir);
  const id = text.match(/proposal (\d+) is still open/)?.[1];
  assert(id && text.includes('Not voted yet: 0x'), `node add: ${text}`);
  await agree(id, others);
  await one.run('chain', 'start', one.dir);
  await one.becomes('observer', 1);
  await one.json('backup', join(one.dir, 'node1'), join(one.dir, '../backup'));
  return `${one.name} has a second node`;
}

async function joins(name, members) {
  const fifth = await Organisation.make(name), [first] = members;
  const invitation = await first.json('chain', 'invite', first.dir, join(first.dir, 'chain0.invitation'));
  const joined = await fifth.json('chain', 'join', fifth.dir, fifth.take(invitation.file));
  assert(joined.groups[0].digest === invitation.groups[0].digest, 'the fifth reads out other digits');
  for (const one of members) await one.run('org', 'trust', one.dir, one.take(fifth.request));
  await decide(members, 'node', fifth.node, '0');
  await fifth.run('chain', 'start', fifth.dir);
  await fifth.becomes('observer');
  await until(`${name} has all blocks`, 60_000, async () => (await fifth.page('readyz')).startsWith('200'));
  await decide(members, 'node', fifth.node, '1');
  await decide(members, 'governor', fifth.account, '1');
  // Who does not know what it voted for, or only fetches blocks, proposes none.
  await until(`${name} has proposed a block that all decided`, 60_000, async () => {
    const { block_number: latest } = await first.status();
    const blocks = await Promise.all([0, 1, 2, 3, 4].map(back => first.json('block', 'show', String(latest - back), '--group', 'group0')));
    return blocks.some(({ sealer, sealerList }) => sealerList[sealer].endsWith(fifth.node));
  });
  return `${name} has joined by vote, and seals`;
}

async function renewsItsAuthority(one, others) {
  const folder = join(one.dir, 'clients/payments'), connect = () => connectTls(one.machine.host, 20200, folder);
  await one.run('client', 'new', one.dir, 'payments');
  const before = connect();
  await served(before);
  await one.run('certificate', 'new-authority', one.dir);
  for (const other of others) await other.run('certificate', 'trust', other.dir, other.take(join(one.dir, 'ca/ca.crt')));
  await one.run('certificate', 'renew', one.dir);
  await one.run('client', 'renew', one.dir, 'payments');
  const after = connect();
  await served(after);
  await served(before);
  for (const each of [one, ...others]) await each.run('certificate', 'distrust', each.dir, `${one.name}-ca`);
  await until('the old certificate of a client counts no more', 10_000, () => before.ended);
  await served(after);
  after.close();
  await until(`${one.name} is connected to all`, 30_000, async () => (await one.status()).peers >= others.length);
  return `${one.name} has another authority`;
}

async function isRemoved(one, others) {
  const [first, ...rest] = others;
  await one.run('client', 'new', one.dir, 'stolen');
  await one.run('certificate', 'revoke', one.dir, 'stolen');
  for (const other of others) await other.run('certificate', 'install', other.dir, other.take(join(one.dir, 'ca/crl.pem')));

  const { id } = await first.json('proposal', 'new', first.dir, 'remove-node', one.node, 'and', 'governor', one.account, '0');
  await until(`${one.name} sees it`, 30_000, () => one.json('proposal', 'show', one.dir, String(id)));
  await one.json('proposal', 'vote', one.dir, String(id), '--against');
  await agree(String(id), rest);
  for (const other of others) await other.run('org', 'distrust', other.dir, one.name);

  await one.becomes('no member');
  const hears = [await one.page('readyz'), await one.run('chain', 'status', one.dir).catch(({ stdout }) => stdout), await one.run('doctor', one.dir).catch(({ stdout }) => stdout)];
  for (const text of hears) assert(text.includes('this node is not a member of the group'), `${one.name} hears: ${text}`);
  for (const other of others) {
    await until(`${other.name} lets ${one.name} in no more`, 30_000, async () => (await other.status()).peers >= others.length - 1 && /issued by an untrusted CA/.test(other.log()));
    const { certificates } = await other.json('certificate', 'show', other.dir);
    assert(!certificates.some(each => each.name.startsWith(one.name)), `${other.name} trusts ${one.name}`);
  }
  return `${one.name} is removed against its will`;
}

async function areLevel(members) {
  await until('all have the same block', 60_000, async () => {
    const seen = await Promise.all(members.map(one => one.status()));
    return new Set(seen.map(node => `${node.block_number} ${node.block_hash} ${node.state_root}`)).size === 1;
  });
}

// What the others were, are and have become leaves nothing for an operator to mend.
async function nothingIsLeftToMend(members) {
  for (const one of members) {
    const report = JSON.parse(await one.run('doctor', one.dir, '-o', 'json').catch(({ stdout }) => stdout));
    const found = report.nodes.flatMap(node => node.findings).filter(({ subject }) => ['key', 'certificate', 'peer'].includes(subject));
    assert(!found.length, `the doctor of ${one.name} finds ${JSON.stringify(found)}`);
  }
}

async function everythingIsThere(told, members) {
  assert(told.length > 0, 'no client was told anything');
  for (const one of members)
    for (let at = 0; at < told.length; at += 500) {
      const part = told.slice(at, at + 500);
      const asked = part.map(({ transactionHash }, id) => ({ jsonrpc: '2.0', id, method: 'eth_getTransactionReceipt', params: [transactionHash] }));
      const answers = JSON.parse((await post(one.web3, JSON.stringify(asked), 60_000)).text);
      for (const { id, result } of answers) assert(result?.blockHash === part[id].blockHash, `${one.name} has ${part[id].transactionHash} in ${result?.blockHash}`);
    }
  return `${told.length} transfers of which clients had a receipt are with all members, in the same blocks`;
}

await scenario('organisations', async () => {
  try {
    for (const name of ['bank-a', 'bank-b', 'bank-c', 'bank-d']) await Organisation.make(name);
    const [, b, , d] = all, clients = [];
    let members = [...all];
    console.log(await begins(members));
    nothingIsShared();
    for (const [i, one] of members.entries()) for (const k of [0, 1]) clients.push(new Customer([one, members[(i + 1) % 4]], accounts[2 * i + k]));
    const stages = {
      grow: () => grows(members),
      join: async () => {
        const said = await joins('bank-e', members);
        members = [...all];
        clients.push(new Customer([all[4]], accounts[8]));
        return said;
      },
      renew: () => renewsItsAuthority(b, members.filter(one => one !== b)),
      remove: () => isRemoved(d, members = members.filter(one => one !== d)),
    };
    for (const name of chosen) {
      for (const client of clients) client.longestReceiptMs = 0;
      console.log(await stages[name]());
      nothingIsShared();
      await Promise.race([sleep(1000 * option('seconds', 60)), ...clients.map(client => client.running)]);
      const gap = Math.round(Math.max(...clients.map(client => client.longestReceiptMs)));
      console.log(`  a client waited ${gap} ms at most`);
      assert(gap < option('gap-ms', 5000), `a client waited ${gap} ms`);
    }
    await Promise.all(clients.map(client => client.stop()));

    for (const text of new Set(refusals)) console.log(`refused ${refusals.filter(each => each === text).length} times: ${text}`);
    assert(refusals.length === (members.includes(d) ? 0 : 2), `${refusals.length} were refused`);
    assert(refusals.every(text => text.includes(` at ${d.web3}: `) && text.includes('this node is not a member of the group')),
      'others than those of bank-d, or without the reason');
    await areLevel(members);
    await nothingIsLeftToMend(members);
    console.log(await everythingIsThere(clients.flatMap(client => client.receipts), members));
  } catch (error) {
    for (const one of all) try { console.log(`--- ${one.name}\n${one.log().trimEnd().split('\n').slice(-20).join('\n')}`); } catch { /* it never ran */ }
    throw error;
  }
});
process.exit();
