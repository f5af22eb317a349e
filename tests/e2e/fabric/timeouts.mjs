// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// With a longer [chaincode] timeout_ms, a call that takes 37 s at each of two peers commits through the gateway and the command.
import assert from 'node:assert/strict';
import { acceptChannel, editSettings } from './channel.mjs';
import { withProbe } from './probed.mjs';

function prepare(chain) {
  for (const i of [0, 1]) editSettings(chain, i, text => text.replace('[chaincode]\n', '[chaincode]\ntimeout_ms = 60000\n'));
}

export const run = () => acceptChannel('fabric, timeouts', { orderers: 1, prepare }, (chain, descriptor) => withProbe(descriptor, {}, async network => {
  await chain.jsonLater('chaincode', 'invoke', 'probe', JSON.stringify([['sleep', 37_000], ['put', 'slow', '1']]), '--dir', chain.dir);
  assert.deepEqual(await network.read(0, [['get', 'slow']]), ['1']);
}));
