#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// `hanse ca` and the CAs of `hanse dev --fabric`, with Fabric CA's client for Node. Each stage is a file in fabric-ca/.
//   --stages server,…
//   --fabric-bin DIR   has Fabric's `peer`; without it, the stage real-peer is skipped
import { selectStages } from './harness/stages.mjs';

for (const stage of selectStages(['server', 'keys', 'channel', 'console', 'real-peer'])) await (await import(`./fabric-ca/${stage}.mjs`)).run();
