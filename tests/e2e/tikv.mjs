#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Nodes on the mock TiKV cluster survive its faults, and are moved, backed up, archived and recovered.
//   --stages faults,move,alone,members,removal,copies,limits   --keyspace DEFAULT: use API V2   --tls faults,move: the stages that use TLS
import { MockCluster } from './harness/site/tikv.mjs';
import { selectStages } from './harness/stages.mjs';
import { runStages, stages } from './tikv/stages.mjs';

await runStages(selectStages(Object.keys(stages)), (directory, usesTls) => usesTls ? MockCluster.startWithTls(directory) : MockCluster.start());
process.exit();
