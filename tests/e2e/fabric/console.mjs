// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The console's page of channels in Chromium: a valid transaction, one lost to a read conflict, and one that lacks an endorsement.
// Then the pages of a block and a transaction, and the approvals.
//   --shots FOLDER   pictures of it, in both languages
import assert from 'node:assert/strict';
import { go, look, press, search, see, type, withBrowser } from '../../console/browser.mjs';
import { api, withDev } from '../../console/nodes.mjs';
import { load } from './channel.mjs';
import { acceptWithSample } from './with-sample.mjs';

const { Probe, probeArgs } = await load('chaincode/probe.mjs');
const { approve, define, install } = await load('wire/lifecycle.mjs');
const { sha256 } = await load('wire/messages.mjs');
const { chaincodePolicy, collections, keyPolicy, or } = await load('wire/policies.mjs');

const kMarkup = '<img src=x onerror=alert(1)>';

// Gives the ids. Both transfers are endorsed before either is ordered.
async function makeTransactions(network) {
  const proposal = (...args) => network.proposal({ chaincode: 'basic', args });
  await network.transact(proposal('CreateAsset', kMarkup, 'blue', '5', 'Bergen', '100'));
  const won = proposal('TransferAsset', kMarkup, 'Riga'), lost = proposal('TransferAsset', kMarkup, 'Visby');
  const lonely = proposal('CreateAsset', 'salt', 'white', '1', 'Lübeck', '1');
  const envelopes = [await network.endorse(won), await network.endorse(lost), await network.endorse(lonely, [network.orgs[0]])];
  for (const [i, proposed] of [won, lost, lonely].entries()) {
    await network.peers[0].submit(proposed, envelopes[i]);
    await network.peers[0].commitStatus(proposed);
  }
  return { won: won.txId, lost: lost.txId, lonely: lonely.txId };
}

async function seeAll(within, ...texts) { for (const text of texts) await see(within, text); }

// The console's peer belongs to the first organisation, and has only the hashes of the second one's approvals.
async function checkApprovals(page, network) {
  const [own, other] = network.orgs, row = name => page.locator(`[data-definition="${name}"]`);
  await approve(network, own, { name: 'basic', sequence: 2, version: 'ours' });
  await approve(network, other, { name: 'basic', sequence: 2, version: 'theirs' });
  await approve(network, other, { name: 'offered', sequence: 1, version: '1' });
  await seeAll(row('offered 1 1'), 'not committed', 'Org1MSP not approved', 'Org2MSP approved');
  await seeAll(row('basic 1 1'), /^committed$/, 'Org1MSP approved', 'Org2MSP approved');
  await seeAll(row('basic 2 ours'), 'Org1MSP approved', 'Org2MSP differs in version');
  await seeAll(row('basic 2 theirs'), 'Org1MSP differs in version', 'Org2MSP approved');
}

// Commits a transaction with every kind of access and one with 60 writes, and returns their block numbers.
async function makeDetailedTransactions(network) {
  const probe = await Probe.start('probe'), members = or('Org1MSP.member', 'Org2MSP.member');
  const send = (...operations) => network.transact(
    network.proposal({ chaincode: 'probe', args: [...probeArgs(...operations), 'private value'], transient: { price: 'private value' } }), [network.orgs[0]]);
  try {
    await install(network, probe.package);
    await define(network, { name: 'probe', validationParameter: chaincodePolicy(members), collections: collections({ name: 'deals', members }) }, probe.package.id);
    const large = await send(...Array.from({ length: 60 }, (_, i) => ['put', `k${100 + i}`, i === 59 ? '€'.repeat(2000) : 'v']));
    const varied = await send(['range', 'k100', 'k102'], ['range', 'k', ''], ['put', '\0owner\0Riga\0', kMarkup], ['put', 'binary', { hex: 'ff00' }], ['delete', 'k100'],
      ['setMetadata', 'k101', 'VALIDATION_PARAMETER', { hex: keyPolicy(members).toString('hex') }],
      ['putTransient', 'price', 'deals'], ['purge', 'old', 'deals'], ['event', 'Sold', `to ${kMarkup}`]);
    return { large, varied };
  } finally { probe.stop(); }
}

async function checkDetails(page, url, network) {
  const { large, varied } = await makeDetailedTransactions(network), channel = network.channel;
  await go(page, 'group0/channels');
  await page.locator(`[data-block="${varied}"]`).getByRole('link').click();
  await see(page, (await api(url, 'channel-block', { channel, number: varied - 1 })).hash);
  await look(page, 'channel-block');
  await page.locator('[data-transaction] a.mono').click();
  await seeAll(page, sha256('price').toString('hex'), sha256('private value').toString('hex'), /^purge$/, /^delete$/, 'k100 → k102',
    'only hashes of the results', '\\u0000owner\\u0000Riga', /^ff00$/, /VALIDATION_PARAMETER: OR/, /^Sold$/, `to ${kMarkup}`);
  assert.equal(await page.locator('main img').count(), 0, 'values are drawn as text');
  assert.doesNotMatch(JSON.stringify(await api(url, 'channel-transaction', { channel, block: varied, index: 0 })), /private value/);
  await look(page, 'channel-transaction');
  await go(page, `group0/channel/${channel}/block/${large}/0`);
  await press(page, 'Next');
  await seeAll(page, /^k159$/, /^€{1365}$/, 'in total');
  assert.equal((await api(url, 'channel-transaction', { channel, block: 0, index: 0 })).type, 'CONFIG');
  await assert.rejects(api(url, 'channel-transaction', { channel, block: large, index: 1 }), /no transaction with index 1/);
  await assert.rejects(api(url, 'channel-block', { channel, number: 999 }), /does not have block 999/);
  assert('/api/v1/channel-approvals' in (await (await fetch(`${url}/api/v1/openapi.json`)).json()).paths);
}

async function checkPage(page, url, network) {
  const row = id => page.locator(`[data-transaction="${id}"]`);
  await page.goto(url);
  await page.getByRole('link', { name: 'Channels' }).click();
  await seeAll(page.locator('[data-channel=mychannel]'), 'Raft, 2 consenters: tolerates 0 crash faults, but no Byzantine faults', 'Org1MSP, Org2MSP', 'consenter · active');
  await seeAll(page.locator('[data-chaincode=basic]'), /Org1MSP.*Org2MSP/, /^\s*available/);

  // The open page follows the channel.
  const { won, lost, lonely } = await makeTransactions(network);
  await seeAll(row(won), /^valid$/, 'TransferAsset', 'Org1MSP peer0.org1', 'Org2MSP peer0.org2');
  await seeAll(row(lost), /^invalid$/, 'Another transaction modified a key', 'MVCC_READ_CONFLICT', kMarkup);
  await seeAll(row(lonely), 'The endorsements do not satisfy the policy');
  assert.equal(await page.locator('main img').count(), 0, 'a key is drawn as text');
  await checkApprovals(page, network);
  await look(page, 'channels');
  await row(lost).getByRole('link').first().click();
  await seeAll(page, 'its writes were not applied', 'Another transaction modified a key', 'Visby', 'Org2MSP peer0.org2');
  await page.locator('[data-access=read]', { hasText: kMarkup }).getByRole('link').click();
  await seeAll(page, 'CreateAsset', 'The key did not exist');
  await page.getByRole('link', { name: 'mychannel' }).click();

  await search(page, lost);
  await see(page, 'its writes were not applied');
  await page.getByRole('link', { name: 'mychannel' }).click();

  await page.getByLabel('Invalid only').check();
  await row(won).waitFor({ state: 'detached' });
  await row(lost).waitFor();  // The table is empty while it loads.
  assert.equal(await page.locator('[data-transaction]').count(), 2);
  await type(page, 'Transaction ID', won.toUpperCase());
  await press(page, 'Find');
  await row(won).waitFor();
  assert.equal(await page.locator('[data-transaction]').count(), 1);
  await row(won).getByRole('link').first().click();
  await see(page, 'TransferAsset');
  await page.goBack();
  assert.equal(await page.getByLabel('Transaction ID').inputValue(), won.toUpperCase());
  await type(page, 'Transaction ID', '0'.repeat(64));
  await press(page, 'Find');
  await see(page, 'Transaction not found on this peer');
  await go(page, 'group0/channels?channel=other');
  await see(page, 'This node is not a peer on other');
}

async function checkWithoutFabric(page, url) {
  await page.goto(`${url}/#/group0/channels`);
  await see(page, 'not a Hyperledger Fabric peer or orderer');
  assert.equal(await page.getByRole('link', { name: 'Channels' }).count(), 0);
  await page.close();
}

export const run = () => acceptWithSample('fabric, console', (chain, network) => withBrowser(async newTab => {
  const page = await newTab();
  await checkPage(page, chain.console(0), network);
  await checkDetails(page, chain.console(0), network);
  await withDev(async ({ url }) => checkWithoutFabric(await newTab(), url));
}));
