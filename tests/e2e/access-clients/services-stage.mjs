// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The light client and the exporter, with a key that is replaced while they run.
import assert from 'node:assert/strict';
import { copyFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { freePorts, rpc, until } from '../harness/chain.mjs';

/** @typedef {import('./secured-chain.mjs').SecuredChain} SecuredChain */

/**
 * Runs `body` with the URL and the log of a light client.
 * @param {SecuredChain} secured @param {string[]} args
 * @param {(url: string, output: () => string) => Promise<void>} body
 */
function withLightClient(secured, args, body) {
  const genesis = join(secured.chain.dir, 'node0/groups/group0/genesis');
  return secured.during(['light', 'run', '--genesis', genesis, '--port', '0', ...args], async output => {
    await until('the light client listens', 10_000, () => output().includes('serving'));
    await body(String(output().match(/at (http:\S+)/)?.[1]), output);
  });
}

/** @param {SecuredChain} secured */
async function rejections(secured) {
  const ca = ['--rpc-ca', secured.ca()];
  await secured.fails(['light', 'run', '--genesis', join(secured.chain.dir, 'node0/groups/group0/genesis'), '--from',
    secured.web3(0), '--from', secured.web3(1), '--rpc-token-file', 'app.key'], /would be sent to every --from node/);
  await withLightClient(secured, ['--from', `${secured.web3()}/key/${secured.keys.partner}`, ...ca], async (url, output) => {
    await assert.rejects(rpc(url, 'eth_blockNumber'), /\/key\/\*\*\*: the key or token was rejected/);
    await until('a warning is logged', 5000, () => output().includes('cannot be used'));
  });

  await secured.succeeds(['export', 'init', 'keyed.ini', '--rpc', `${secured.web3()}/key/${secured.keys.app}`, ...ca]);
  assert.equal(statSync(secured.path('keyed.ini')).mode & 0o777, 0o600);
  await secured.failsForStranger(['export', 'run', 'keyed.ini', '--rpc', secured.web3()], /a credential is required/);
  // The configured token file belongs to node0.
  await secured.failsForStranger(['export', 'run', 'export.ini', '--rpc', secured.web3(1), '--rpc-ca', secured.ca(1)], /a credential is required/);
}

/** @param {SecuredChain} secured */
export async function services(secured) {
  const port = await freePorts(18_500, 1);
  const node0 = `url = ${secured.web3(0)}\nca = ca-0.crt\ntoken_file = service.key\n`;
  copyFileSync(secured.path('app.key'), secured.path('service.key'));
  secured.write('export.ini', `[export]\nmonitoring = 127.0.0.1:${port}\n[source]\n${node0}[sink]\npath = service.db\n`);
  secured.write('upstreams.ini', `[upstream own]\n${node0}`);
  secured.write('both.ini', `[upstream own]\n${node0}[upstream partner]\nurl = ${secured.web3(1)}\nca = ca-1.crt\ntoken_file = partner.key\n`);
  await secured.transfer();
  await rejections(secured);
  await withLightClient(secured, ['--upstreams', 'both.ini'], async (url, output) => {
    assert.ok(Number(await rpc(url, 'eth_blockNumber')) > 0);
    assert.doesNotMatch(output(), /cannot be used/);
  });

  const status = async () => (await fetch(`http://127.0.0.1:${port}/status`)).text();
  await secured.during(['export', 'run'], () => withLightClient(secured, ['--upstreams', 'upstreams.ini'], async url => {
    /** @param {string} key */
    const follow = async key => {
      const { block_number: number } = await secured.transfer(key);
      await until('the light client follows', 15_000, async () => Number(await rpc(url, 'eth_blockNumber')) >= number);
      await until('the exporter follows', 15_000, async () => JSON.parse(await status()).exported_block >= number);
    };
    await follow('app');
    await secured.replaceAppKey('rotated');
    await secured.transfer('rotated');
    await until('the exporter reports the rejection', 15_000, async () => (await status()).includes('was rejected'));
    secured.assertNoSecret(await status());
    copyFileSync(secured.path('rotated.key'), secured.path('service.key'));
    await follow('rotated');
  }));
  await secured.succeeds(['revocation', 'lift', join(secured.chain.dir, 'node0'), `key:${secured.issued.app.entry.slice(7, 15)}`]);
  await secured.replaceAppKey('app');
}
