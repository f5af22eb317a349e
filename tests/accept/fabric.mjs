#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Fabric's clients and chaincodes against peers and orderers. Each stage is a file in fabric/.
//   --stages facts,…
import { option } from './chain.mjs';

for (const stage of option('stages', 'facts,replay,developer,administrator,abuse,faults,operator,roles,renewal,stored,proofs,console').split(',')) await (await import(`./fabric/${stage}.mjs`)).run();
