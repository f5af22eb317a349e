#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The key and certificate tools, compared with other implementations.
//   --vectors DIR   also check the published vectors that keys/vectors.mjs lists
import { option } from './harness/chain.mjs';
import { skip } from './harness/runner.mjs';
import { checkPublishedVectors } from './keys/vectors.mjs';

for (const part of ['mnemonics', 'formats', 'shares', 'certificates']) await import(`./keys/${part}.mjs`);
if (option('vectors', '')) await checkPublishedVectors(option('vectors', ''));
else skip('the published BIP and SLIP vectors', 'they are not in the repository; pass --vectors DIR');
