#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Confidential payments with the hanse command, from a token's first deposit to its audit.
//   --stages standard,sm,wallet,keys,leaks,feature,snapshot,pro,max,speed   --transfers 200: for the stage speed
import assert from 'node:assert/strict';
import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { ConfidentialFixture, artifactOf } from './confidential/fixture.mjs';
import { replaceAndLoseKeys } from './confidential/keys.mjs';
import { searchForLeaks } from './confidential/leaks.mjs';
import { expectFailure, liveWholeLife } from './confidential/life.mjs';
import { recordTransfers, replayTransfers, timeUsualKeyFiles } from './confidential/speed.mjs';
import * as wallet from './confidential/wallet.mjs';
import { memberDirs, writePolicy } from './harness/access.mjs';
import { accept, option, rpc } from './harness/chain.mjs';
import { editFile, metric } from './harness/site/heavy.mjs';
import { inStep, siteOf } from './harness/site/max.mjs';
import { selectStages } from './harness/stages.mjs';

/** @typedef {import('./harness/chain.mjs').Chain} Chain */
/** @typedef {import('./confidential/speed.mjs').Recording} Recording */

const genesisOf = (/** @type {Chain} */ chain, group = 'group0') => join(chain.dir, `node0/groups/${group}/genesis`);

/** @param {string} name @param {object} options @param {(chain: Chain) => unknown} body */
const onRunningChain = (name, options, body) => accept(`confidential, ${name}`, { nodes: 1, ...options }, (/** @type {Chain} */ chain) => {
  chain.start();
  return body(chain);
});

/** @type {Record<string, () => Promise<void>>} */
const stages = {
  standard: () => onRunningChain('standard', { nodes: 4 }, async chain => {
    liveWholeLife(ConfidentialFixture.deploy(chain), genesisOf(chain));
    await chain.agree(60_000);
  }),

  sm: () => onRunningChain('SM', { args: ['--group', 'group0:sm'] }, async chain => {
    const cash = ConfidentialFixture.deploy(chain, { group: 'group0', isSm: true });
    const transfer = liveWholeLife(cash, genesisOf(chain));
    const { gasLimit } = await rpc(chain.native(0), 'getTransaction', 'group0', '', transfer, false);
    assert.equal(gasLimit, 10_000_000, 'nodes can verify the transfer in parallel with others');
    cash.send(cash.token, 'setFrozen(address,bool,string)', 'test2', 'false', 'order lifted');
    await wallet.auditOneBlock(cash);
    await wallet.withstandFalseKeys(cash, genesisOf(chain));
  }),

  wallet: () => onRunningChain('wallet', {}, async chain => {
    const cash = ConfidentialFixture.deploy(chain);
    wallet.payExtremeAmounts(cash);
    await wallet.spendManyBuckets(cash);
    wallet.rejectMistakes(cash);
    await wallet.surviveInterruptions(cash);
    await wallet.withstandFalseReceipts(cash);
    await wallet.auditOneBlock(cash);
    await wallet.withstandFalseKeys(cash, genesisOf(chain));
    await wallet.surviveInterruptions(ConfidentialFixture.deploy(chain, { group: 'group0' }));
  }),

  keys: () => onRunningChain('keys', { args: ['--group', 'group0', '--group', 'group1:sm'] }, chain => {
    replaceAndLoseKeys(ConfidentialFixture.deploy(chain));
    replaceAndLoseKeys(ConfidentialFixture.deploy(chain, { group: 'group1', isSm: true }));
  }),

  leaks: () => accept('confidential, leaks', { nodes: 1 }, (/** @type {Chain} */ chain) => {
    writePolicy(chain, 0, '[access]\nanonymous = admin\n[role admin]\nclasses = *\n');
    appendFileSync(join(chain.dir, 'node0/config.ini'), '\n[console]\nenabled = yes\nindex = calls\n');
    chain.start();
    return searchForLeaks(chain, ConfidentialFixture.deploy(chain));
  }),

  feature: () => accept('confidential, feature', { funded: false, nodes: 1 }, (/** @type {Chain} */ chain) => {
    editFile(genesisOf(chain), (/** @type {string} */ text) => text.replace('confidential_payments = 1\n', ''));
    chain.start();
    const early = new ConfidentialFixture(chain), sender = ['--from', 'test0', ...early.endpoint];
    const list = early.json('contract', 'deploy', artifactOf('HolderList', false), 'test0', ...sender).contract;
    expectFailure(early, /ConfidentialPaymentsDisabled/, 'contract', 'deploy', artifactOf('ConfidentialToken', false), 'Cash', 'EUR', '2', 'test0', list, ...sender);
    chain.run('proposal', 'new', chain.dir, 'setting', 'feature_confidential_payments', '1', '--accept', 'irreversible');
    const cash = ConfidentialFixture.deploy(chain);
    cash.fund('test1', '10');
    cash.run('test1', 'transfer', 'test2', '4');
    assert.equal(cash.balance('test2'), '4');
  }),

  snapshot: () => onRunningChain('snapshot', { room: 1 }, chain => wallet.restoreOnSnapshotNode(chain, ConfidentialFixture.deploy(chain))),

  pro: () => onRunningChain('Pro mode', { form: 'pro' }, chain => liveWholeLife(ConfidentialFixture.deploy(chain), genesisOf(chain))),

  // A node offloads only blocks with several payments, which the replay produces.
  max: async () => {
    /** @type {Recording} */
    let recording;
    await onRunningChain('transfers for Max mode', {}, async chain => { recording = await recordTransfers(chain, 24); });
    await accept('confidential, Max mode', { nodes: 1, form: 'max' }, async (/** @type {Chain} */ chain) => {
      for (const directory of memberDirs(chain, 0)) appendFileSync(join(directory, 'config.ini'), '\n[executors]\nnode_executes = no\n');
      chain.start();
      const [primary] = await inStep(siteOf(chain, 0));
      await replayTransfers(chain, recording);
      assert(await metric(primary, 'hanse_parts_total{where="executor"') > 0, 'no executor has run a payment');
      liveWholeLife(ConfidentialFixture.deploy(chain), genesisOf(chain));
    });
  },

  speed: () => onRunningChain('latency', { nodes: 4 }, async chain => timeUsualKeyFiles((await recordTransfers(chain, option('transfers', 200))).cash)),
};

for (const name of selectStages(Object.keys(stages))) await stages[name]();
