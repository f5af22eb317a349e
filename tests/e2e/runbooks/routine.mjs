// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Executes the runbooks in which `hanse doctor` finds the cause, and the operator corrects it.
import assert from 'node:assert/strict';
import { chmodSync, writeFileSync } from 'node:fs';
import { until } from '../harness/chain.mjs';

/** Runs the step's `hanse doctor` until it fails with this finding. */
function diagnose(book, step, node, finding) {
  return until(`doctor reports ${finding}`, 60_000, async () => {
    assert.match((await book.step(step, node.names, { only: 'doctor', statuses: [1] })).stdout, finding);
    return true;
  });
}

/** Edits a file of the node, and returns the function that undoes the edit. */
function edit(net, node, file, change) {
  const text = net.read(node.dir, file);
  assert.notEqual(change(text), text, `the edit does not change ${file}`);
  writeFileSync(net.path(node.dir, file), change(text));
  return () => writeFileSync(net.path(node.dir, file), text);
}

const restart = (net, node) => net.run(`hanse chain stop ${node.dir}; hanse chain start ${node.dir}`);

export const nodeDown = {
  section: 'runbooks/node.md#node-down',
  async run(book, net) {
    await net.crash(net.victim);
    await book.step(1, net.victim.names, { statuses: [0, 1] });
    await book.step(3, { ...net.victim.names, ID: 'group1' });
    await net.run(`hanse chain start ${net.victim.dir}; hanse group start ${net.victim.dir} group1`);
  },
};

export const invalidConfiguration = {
  section: 'runbooks/node.md#invalid-configuration',
  async run(book, net) {
    const undo = edit(net, net.victim, 'config.ini', text => text.replace('[p2p]\n', '[p2p]\npeerz = none\n'));
    await diagnose(book, 1, net.victim, /peerz/);
    undo();
    await restart(net, net.victim);
    await book.check(net.victim.names);
  },
};

export const settingNotInForce = {
  section: 'runbooks/node.md#setting-not-in-force',
  async run(book, net) {
    const undo = edit(net, net.victim, 'config.ini', text => text.replace(/^(web3_port = )\d+/m, '$19999'));
    await diagnose(book, 1, net.victim, /web3_port/);
    undo();
    await book.check(net.victim.names);
  },
};

export const filePermissions = {
  section: 'runbooks/node.md#file-permissions',
  skipped: { 'sudo chown': 'the test has one user' },
  async run(book, net) {
    const names = { 'sudo -u hanse': '', '/var/lib/hanse/node0': net.victim.dir };
    const key = net.path(net.victim.dir, 'groups/group0/node.key');
    chmodSync(key, 0o644);
    assert.match((await book.step('check', names, { statuses: [1] })).stdout, /node\.key/);
    chmodSync(key, 0o600);
    await book.check(names);
  },
};

export const unreachablePeer = {
  section: 'runbooks/network.md#unreachable-peer',
  async run(book, net) {
    const [peer, node] = [net.victim, net.nodes.at(-1)];
    await net.crash(peer);
    await diagnose(book, 1, node, new RegExp(`127.0.0.1:${peer.p2pPort}`));
    assert.match((await book.step(2, { DIR: peer.dir }, { statuses: [1] })).stdout, /once the node is started/);
    await net.run(`hanse chain start ${peer.dir}`);
  },
};

export const invalidCertificate = {
  section: 'runbooks/network.md#invalid-certificate',
  async run(book, net) {
    const { dir, owner } = net.victim;
    const names = { ...net.victim.names, 'crl.pem': `${owner}/ca/crl.pem` };
    const undo = edit(net, net.victim, 'conf/tls.key', () => net.read(net.nodes.at(-1).dir, 'conf/tls.key'));
    await diagnose(book, 1, net.victim, /tls\.key/);
    await book.step(1, names, { only: 'show' });
    undo();
    await net.run(`hanse certificate revoke ${owner}`);
    await book.step(2, names);
    process.kill(Number(net.read(dir, 'node.pid')), 'SIGHUP');
    await book.check(names);
  },
};

export const expiringCertificate = {
  section: 'runbooks/network.md#expiring-certificate',
  skipped: { 'hanse site renew': 'the node has no site' },
  async run(book, net) {
    await net.run(`hanse certificate renew ${net.victim.dir} --days 5`);
    await diagnose(book, 1, net.victim, /tls\.crt/);
    await book.step(2, net.victim.names);
    await book.check(net.victim.names);
  },
};

export const genesisMismatch = {
  section: 'runbooks/consensus.md#genesis-mismatch',
  async run(book, net) {
    const list = async () => (await book.step(1, net.victim.names, { statuses: [1] })).stdout;
    await net.run(`hanse chain stop ${net.victim.dir}`);
    const correct = await list();
    const undo = edit(net, net.victim, 'groups/group0/genesis', text => text.replace(/^(tx_count_limit = )\d+/m, '$177'));
    assert.notEqual(await list(), correct);
    undo();
    await net.run(`hanse chain start ${net.victim.dir}`);
  },
};
