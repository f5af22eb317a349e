#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Connects Hanse's commands and third-party clients to nodes with TLS and an access policy.
//   --stages A,B   commands, directories, services, limits, javascript, tools and java (the default is all of them)
import { commands, directories, limits } from './access-clients/command-stages.mjs';
import { java, javascript, tools } from './access-clients/library-stages.mjs';
import { SecuredChain } from './access-clients/secured-chain.mjs';
import { services } from './access-clients/services-stage.mjs';
import { accept } from './harness/chain.mjs';
import { selectStages } from './harness/stages.mjs';

/** @type {Record<string, (secured: SecuredChain) => Promise<void>>} */
const kStages = { commands, directories, services, limits, javascript, tools, java };

const stages = selectStages(Object.keys(kStages));
await accept('access-clients', { nodes: 2 }, async chain => {
  const secured = await SecuredChain.start(chain);
  for (const name of stages) {
    const start = performance.now();
    await kStages[name](secured);
    console.log(`${name}: passed in ${((performance.now() - start) / 1000).toFixed(1)} s`);
  }
});
