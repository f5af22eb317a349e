// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The stages that run the real SDKs.
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { buildGo, buildGoConsole, buildJava } from '../../conformance/fisco2/clients.mjs';
import { accept, now, option } from '../harness/chain.mjs';
import { Application } from './application.mjs';
import { counterContract, peerOf, sdkDirectory, startChain, withDriver } from './context.mjs';
import { checkGoConsole } from './go-console.mjs';
import { checkJavaReads } from './java-reads.mjs';

const chainOptions = (isSm, nodes = 4) => ({ nodes, funded: false, args: ['--fisco2', '--open', ...(isSm ? ['--sm'] : [])] });

// Returns a directory with the certificates of only one protocol, because the Java SDK tries the other if one fails.
function certificatesOf(chain, isSmTls) {
  const directory = join(chain.dir, '../certificates');
  const names = isSmTls ? ['sm_ca.crt', 'sm_sdk.crt', 'sm_sdk.key', 'sm_ensdk.crt', 'sm_ensdk.key'] : ['ca.crt', 'sdk.crt', 'sdk.key'];
  for (const name of names) cpSync(join(sdkDirectory(chain), name), join(directory, name.replace('sm_', 'gm/gm')));
  return directory;
}

// Both connections send and receive 6 MB. The subscriber is that of Application.checkMessages.
async function checkLargeMessage(first) {
  const data = randomBytes(3_000_000).toString('hex');
  assert.ok(await first('request', { topic: 'orders', data }) === `re: ${data}`, 'the response differs from the large request');
}

export const javaStage = (name, sdk, { isSm = false, isSmTls = false, build = () => buildJava(sdk) } = {}) => accept(name, chainOptions(isSm), async chain => {
  const command = build();
  const application = new Application(chain, isSm);
  const certificates = certificatesOf(chain, isSmTls);
  await startChain(chain);
  await withDriver(chain, command, async driver => {
    const first = await driver.connect(peerOf(chain, 0), certificates);
    const second = await driver.connect(peerOf(chain, 1), certificates);
    const receipts = await application.checkTransactions(first);
    if (sdk === 'java-sdk') await checkJavaReads(chain, first, receipts, isSm);
    await application.checkEvents(driver, first, second);
    await application.checkMessages(driver, first, second);
    await checkLargeMessage(first);
    await application.restartSecondNode(first);
    await application.checkReconnection(driver, first, second);
  });
  await chain.agree();
});

export const goStage = (name, isSm = false) => accept(name, chainOptions(isSm), async chain => {
  const command = buildGo();
  const application = new Application(chain, isSm);
  await startChain(chain);
  await withDriver(chain, command, async driver => {
    const first = await driver.connect(peerOf(chain, 0), sdkDirectory(chain), isSm);
    const second = await driver.connect(peerOf(chain, 1), sdkDirectory(chain), isSm);
    const receipts = await application.checkTransactions(first);
    if (!isSm) await checkGoConsole(buildGoConsole(), chain, receipts);
    await application.checkEvents(driver, first, second);
    await application.checkMessages(driver, first, second);
  });
  // The Go SDK 1.1.1 drops each connection that it opens after losing one, so the application must start again.
  await withDriver(chain, command, async driver => {
    const first = await driver.connect(peerOf(chain, 0), sdkDirectory(chain), isSm);
    await application.restartSecondNode(first);
    const second = await driver.connect(peerOf(chain, 1), sdkDirectory(chain), isSm);
    await application.checkEvents(driver, second, second);
    await application.checkMessages(driver, first, second);
  });
  await chain.agree();
});

// Every eleventh transaction has an expired block limit. A window of one gives the shortest time to a receipt.
const loadStage = (name, build, modes) => accept(name, chainOptions(false, 1), async chain => {
  const command = build();
  const counter = counterContract();
  await startChain(chain);
  await withDriver(chain, command, async driver => {
    const connection = await driver.connect(peerOf(chain, 0), sdkDirectory(chain));
    const to = (await connection('send', { data: counter.deployment(0) })).contractAddress;
    let total = 0;
    for (const mode of modes) {
      for (const [valid, window] of [[50, 1], [option('txs', 10_000), 500]]) {
        const began = now();
        const load = { to, data: counter.data('count', ''), count: valid + valid / 10, rejectEvery: 11, window, ...mode };
        const outcomes = await connection('load', load, option('load-ms', 120_000));
        console.log(`${name} ${JSON.stringify({ window, ...mode })}: ${JSON.stringify(outcomes)} in ${Math.round(now() - began)} ms`);
        assert.deepEqual(outcomes, { 0: valid, 16: valid / 10 });
        total += valid;
      }
    }
    assert.equal(Number((await connection('call', { to, data: counter.data('number') })).output), total);
  });
});
export const javaLoadStage = name => loadStage(name, () => buildJava('java-sdk'), [{}]);
export const goLoadStage = name => loadStage(name, buildGo, [{ isAsync: true }, { isAsync: false }]);
