#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Fabric's clients and chaincodes against peers and orderers. Each stage is a file in fabric/.
//   --stages facts,…  --skip upgrade,…
import { selectStages } from './harness/stages.mjs';

const stages = ('facts,replay,developer,queries,administrator,abuse,faults,operator,roles,renewal,stored,proofs,console,sm,tokens,standby,'
  + 'processes,builders,collections,expiry,contention,discovery,snapshots,retention,leaders,outage,real-tools,tls,limits,updates,rollback,rights,interrupted,differential,forks,activation,timeouts,upgrade').split(',');
for (const stage of selectStages([...stages, 'java-sdk', 'speed'], stages)) await (await import(`./fabric/${stage}.mjs`)).run();
