#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// `hanse migrate` on a network of Fabric's own nodes. Each stage is a file in fabric-migration/.
//   --stages follow,import,check,gossip,couchdb,handover,recorded,handover-files
//   --fabric-bin DIR      has Fabric's `peer` and `orderer`; without it, only the last two stages run
//   --ordering raft,bft   the consensus types of Fabric's orderers
//   --record              writes fabric-migration/recorded.br again
// The stage couchdb also needs CouchDB; see couchdb.mjs.
import { selectStages } from './harness/stages.mjs';

const stages = ['follow', 'import', 'check', 'gossip', 'couchdb', 'handover', 'recorded', 'handover-files'];
for (const stage of selectStages(stages)) await (await import(`./fabric-migration/${stage}.mjs`)).run();
