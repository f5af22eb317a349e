// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The page Proofs: one of this group without a genesis, and those of the vectors against a given one.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { accounts, root } from '../e2e/harness/chain.mjs';
import { look, see, type, withBrowser } from './browser.mjs';
import { saved, utf16, walletAt, withChain } from './nodes.mjs';

const { geneses, good, bad } = JSON.parse(readFileSync(join(root, 'tests/proofs/vectors.json'), 'utf8'));
const named = name => [...good, ...bad].find(vector => vector.name === name);

async function drop(page, text) {
  const dataTransfer = await page.evaluateHandle(content => {
    const transfer = new DataTransfer();
    transfer.items.add(new File([content], 'proof.json'));
    return transfer;
  }, text);
  await page.getByText('Drop a file').dispatchEvent('drop', { dataTransfer });
}

export const run = () => withChain({ nodes: 1, args: ['--console', 'viewer'] }, chain => withBrowser(async newTab => {
  chain.start();
  const { hash } = await (await walletAt(chain.web3(0)).sendTransaction({ to: accounts[7].address, value: 5 })).wait();
  const file = join(chain.dir, 'paid.json'), page = await newTab();
  chain.run('proof', 'make', file, '--receipt', hash, '--rpc', chain.web3(0));
  await page.goto(`${chain.console(0)}/#/group0/proofs`);
  await page.getByLabel('Proof file').setInputFiles(file);
  await see(page, `Transaction ${hash} is at index 0`);

  chain.run('proof', 'make', join(chain.dir, 'account.json'), '--account', accounts[7].address, '--rpc', chain.web3(0));
  await page.getByLabel('Proof file').setInputFiles(join(chain.dir, 'account.json'));
  await see(page, /balance of [\d,]+\.0{17}5 coins \(\d+ wei\), nonce 0 and no code/);

  await see(page.locator('[data-trusted]'), 'This node’s');
  for (const [content, error] of [['', 'is empty'], [Buffer.alloc(5 << 20, 'a'), 'exceeds 4 MiB']]) {
    await page.getByLabel('Genesis file').setInputFiles(saved('genesis', content));
    await see(page, error);
    assert.equal(await page.getByText('Proof verified').count(), 0);
  }
  await type(page, 'Or paste the genesis or its 40-digit fingerprint', ' ');

  const row = named('sm row');
  await drop(page, JSON.stringify(row.proof));
  await see(page, 'the proof is for a different group');
  await page.getByLabel('Genesis file').setInputFiles(saved('genesis', utf16(geneses[row.genesis])));
  await see(page, 'contained "<b>12 元</b>"');
  await see(page.locator('[data-trusted]'), 'The one that you provided');
  await look(page, 'proofs');

  await type(page, 'Or paste the genesis or its 40-digit fingerprint', `0x${named('event').facts.fingerprint}.`);
  for (const [name, words] of [['event', 'Event 1 was emitted by'], ['failed transaction', 'It failed'], ['absent row', 'had no row with key "salt"'],
    ['row with fields', 'their values are "Lübeck", "40"'], ['present and absent slot', '(decimal 42)'], ['wrong view', 'do not form a quorum']]) {
    await type(page, 'Or paste the proof', JSON.stringify(named(name).proof));
    await see(page, words);
  }
}));
