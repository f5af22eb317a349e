// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Moves a network of real geth or GoQuorum nodes under load.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { hanse, now, option, rpc, until } from '../harness/chain.mjs';
import { assertSameHistory, assertSameState, recordAnswers } from './answers.mjs';
import { kLastValidators, migrate, Move } from './move.mjs';
import { OldNetwork } from './old-network.mjs';
import { Application, runWorkload } from './workload.mjs';

/**
 * @param {import('../harness/chain.mjs').Chain} chain
 * @param {OldNetwork} network
 * @param {Application} application
 */
async function move(chain, network, application) {
  const migration = new Move(chain, network.genesis);
  const follower = spawn('setpriv', ['--pdeathsig', 'KILL', hanse, ...migrate('import', migration.dir, '--rpc', network.url(0), '--follow')],
    { stdio: ['ignore', 'ignore', 'inherit'] });
  const followed = once(follower, 'exit');
  await runWorkload(network, application, option('transfers', 100));
  await application.pause();
  const payments = await application.audit(), last = await network.halt();

  const began = now();
  follower.kill();
  assert.equal((await followed)[0], 0, 'the import did not follow the chain');
  migration.importBlocks('--rpc', network.url(0), '--last-block', `${last}`);
  migration.sign(kLastValidators, i => network.keyOptions(i));
  chain.run(...migration.switchCommand());
  chain.start();
  console.log(`${network.protocol}: moved after block ${last} in ${((now() - began) / 1000).toFixed(1)} s`);

  console.log(chain.run(...migrate('check', migration.dir, '--rpc', network.url(0), '--skip', 'call')));
  console.log(chain.run(...migrate('compare', migration.dir, '--rpc', network.url(0), '--with', chain.web3(0))));
  const answers = await recordAnswers(network, last);
  await assertSameHistory(chain.web3(3), answers);
  console.log({ receipts: answers.receipts.length, logs: answers.logs.length, ...await assertSameState(chain.web3(3), answers) });
  await network.stop();

  application.setUrl(chain.web3(1));
  for (let i = 0; i < 3; i++) await application.pay();
  assert.equal(await application.audit(), payments + 3);
  await until('node0 has a new block', 60_000, async () => Number(await rpc(chain.web3(0), 'eth_blockNumber')) > last + 1);
  const blocks = migration.scratch('blocks.rlp');
  network.exportBlocks(blocks);
  console.log(chain.run(...migration.verifyCommand(blocks, migration.proveLatestBlock())));
  return { answers, blocks };
}

/**
 * @param {import('../harness/chain.mjs').Chain} chain
 * @param {'clique' | 'qbft'} protocol
 * @param {string} program
 */
export async function moveLiveNetwork(chain, protocol, program) {
  const network = new OldNetwork(protocol, program, join(chain.dir, '../old')), application = new Application();
  try {
    await network.start();
    const { answers, blocks } = await move(chain, network, application), recording = option('record', '');
    if (!recording) return;
    copyFileSync(network.genesis, join(recording, 'genesis.json'));
    copyFileSync(blocks, join(recording, 'blocks.rlp'));
    writeFileSync(join(recording, 'answers.json.gz'), gzipSync(JSON.stringify(answers)));
  } finally {
    application.close();
    await network.stop();
  }
}
