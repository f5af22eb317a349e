// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Follows docs/develop/new-project.md: the default template, its page, an added contract, and existing contracts.
import assert from 'node:assert/strict';
import { readFileSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { press, see, type, withBrowser } from '../../console/browser.mjs';
import { now, post, root } from '../harness/chain.mjs';

const kStarted = /application +(\S+)\n/;
const notes = readFileSync(join(root, 'docs/develop/new-project.md'), 'utf8').match(/```solidity\n(.*?)```/s)[1];

async function usePage(url) {
  await withBrowser(async newTab => {
    const page = await newTab();
    await page.goto(url);
    await type(page, 'Item', '<b>钢卷</b>');
    await press(page, 'Place order');
    await see(page, '<b>钢卷</b>');
    await press(page, 'Confirm delivery');
    await see(page, 'Delivered');
  });
}

const kPriced = `// SPDX-License-Identifier: MIT
pragma solidity ^0.8.27;
library Fees { function fee(uint256 amount) external pure returns (uint256) { return amount / 100; } }
contract Priced { function fee(uint256 amount) external pure returns (uint256) { return Fees.fee(amount); } }
`;

async function useLinkedContract(url, consoleUrl) {
  const json = async (target, body) => JSON.parse((await post(target, JSON.stringify(body), 60_000)).text);
  const deploy = async () => {
    const headers = { 'Content-Type': 'application/json', 'Idempotency-Key': 'priced-1' };
    return (await fetch(`${url}/api/Priced`, { method: 'POST', headers, body: '{}' })).json();
  };
  const { address } = await deploy();
  assert.equal((await deploy()).address, address, 'a repeated deployment links the same library');
  assert.deepEqual(await json(`${url}/api/Priced/${address}/fee`, { amount: '700' }), { result: '7' });
  assert.match((await json(`${consoleUrl}/api/v1/contract`, { address })).abi, /"fee"/);
}

async function useNotes(url) {
  async function call(path, body) {
    const { status, text } = await post(`${url}/api/${path}`, JSON.stringify(body), 60_000);
    assert.equal(status, 200, text);
    return JSON.parse(text);
  }
  const { address } = await call('Notes', {});
  const { events: [{ args: { author } }] } = await call(`Notes/${address}/write`, { text: 'hello' });
  assert.deepEqual(await call(`Notes/${address}/notes`, { author }), { result: 'hello' });
  const { paths } = await (await fetch(`${url}/openapi.json`)).json();
  assert.equal(paths['/api/Notes/{address}/write'].post.summary, "Replaces the caller's note.");
}

export default async function ({ directory, generate, run, runDocumented, withServer, write }) {
  const startedAt = now();
  const project = await generate('typescript');
  write(project, 'contracts/Notes.sol', notes);
  write(project, 'contracts/Priced.sol', kPriced);
  await withServer(project, 'npm install && npm run dev', /application +(\S+)\n[^]*console +(\S+)\n/, async (url, consoleUrl) => {
    console.log(`from hanse new to a running page: ${Math.round((now() - startedAt) / 1000)} s`);
    await usePage(url);
    await useNotes(url);
    await useLinkedContract(url, consoleUrl);
  });
  assert.match(await runDocumented('typescript', 'test', project), /pass [1-9]/);

  write(directory, 'Notes.sol', notes);
  const existing = await generate('typescript', '--contracts', 'Notes.sol');
  renameSync(join(project, 'node_modules'), join(existing, 'node_modules'));
  await run(existing, 'hanse account export test1 key.pem');
  await withServer(existing, 'npm run dev', kStarted, useNotes, { HANSE_PRIVATE_KEY_FILE: 'key.pem' });
  assert.match(await run(existing, 'npm test'), /pass [1-9]/);
}
