// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A channel of two organisations on which the program's sample chaincode is defined as `basic`.
import { acceptChannel, load } from './channel.mjs';

const [{ Network }, { chaincodePackage }, { define, gatewaysReady, install }] =
  await Promise.all(['network', 'packages', 'lifecycle'].map(name => load(`wire/${name}.mjs`)));

// Calls body(chain, network).
export const acceptWithSample = (name, body) => acceptChannel(name, {}, async (chain, descriptor) => {
  const network = new Network(descriptor, { deadlineMs: 30_000 }), sample = chaincodePackage('sample', {}, 'sample');
  try {
    await network.ordering();
    await install(network, sample);
    await define(network, { name: 'basic' }, sample.id);
    await gatewaysReady(network, { chaincode: 'basic', args: ['AssetExists', 'none'] });
    await body(chain, network);
  } finally { network.close(); }
});
