#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The unmodified clients of FISCO BCOS 2.x against chains created with --fisco2. See tests/conformance/fisco2/README.md.
//   --stages a,b       only these stages
//   --txs 10000        valid transactions per load; a tenth as many are rejected
//   --load-ms 120000   the time after which a load counts as hanging
import { accessStage, devStage, toolsStage } from './fisco2/node-stages.mjs';
import { goLoadStage, goStage, javaLoadStage, javaStage } from './fisco2/sdk-stages.mjs';
import { tablesStage } from './fisco2/tables-stage.mjs';
import { selectStages } from './harness/stages.mjs';

const kStages = {
  'dev': devStage,
  'tools': toolsStage,
  'access': name => accessStage(name, 'air'),
  'access-pro': name => accessStage(name, 'pro'),
  'access-max': name => accessStage(name, 'max'),
  'java': name => javaStage(name, 'java-sdk'),
  'java-sm': name => javaStage(name, 'java-sdk', true),
  'tables': tablesStage,
  'web3sdk': name => javaStage(name, 'web3sdk'),
  'go': goStage,
  'go-sm': name => goStage(name, true),
  'java-load': javaLoadStage,
  'go-load': goLoadStage,
};
for (const name of selectStages(Object.keys(kStages))) await kStages[name](name);
