#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The unmodified clients of FISCO BCOS 2.x against chains created with --fisco2. See tests/conformance/fisco2/README.md.
//   --stages a,b       only these stages
//   --txs 10000        valid transactions per load; a tenth as many are rejected
//   --load-ms 120000   the time after which a load counts as hanging
//   --blocks 1100      blocks that web3sdk 2.4 and the Python and Node.js SDKs each fill
//   --nodejs-sdk DIR   a checkout of the Node.js SDK, with its dependencies installed
//   --node FILE        the Node.js for that SDK, which can fail on version 26
//   --python-sdk DIR   a checkout of the Python SDK
//   --python FILE      an interpreter that has the Python SDK's requirements
import { nodejsStage, pythonStage, withOldWeb3sdk } from './fisco2/blocks-stages.mjs';
import { governanceStage } from './fisco2/governance-stage.mjs';
import { accessStage, devStage, toolsStage } from './fisco2/node-stages.mjs';
import { curvesStage, monitorStage, rowsStage } from './fisco2/operator-stages.mjs';
import { privateTopicsStage } from './fisco2/private-topics-stage.mjs';
import { proofsStage } from './fisco2/proofs-stage.mjs';
import { goLoadStage, goStage, javaLoadStage, javaStage } from './fisco2/sdk-stages.mjs';
import { tablesStage } from './fisco2/tables-stage.mjs';
import { selectStages } from './harness/stages.mjs';

const kStages = {
  'dev': devStage,
  'tools': toolsStage,
  'curves': curvesStage,
  'monitor': monitorStage,
  'rows': rowsStage,
  'access': name => accessStage(name, 'air'),
  'access-pro': name => accessStage(name, 'pro'),
  'access-max': name => accessStage(name, 'max'),
  'java': name => javaStage(name, 'java-sdk'),
  'java-sm': name => javaStage(name, 'java-sdk', { isSm: true }),
  'java-sm-tls': name => javaStage(name, 'java-sdk', { isSm: true, isSmTls: true }),
  'tables': tablesStage,
  'governance': governanceStage,
  'private-topics': privateTopicsStage,
  'proofs': proofsStage,
  'web3sdk': name => javaStage(name, 'web3sdk'),
  'web3sdk-2.4': name => withOldWeb3sdk(name, (_, build) => javaStage(name, 'web3sdk', { build })),
  'web3sdk-2.4-blocks': withOldWeb3sdk,
  'python-blocks': pythonStage,
  'nodejs-blocks': nodejsStage,
  'go': goStage,
  'go-sm': name => goStage(name, true),
  'java-load': javaLoadStage,
  'go-load': goLoadStage,
};
for (const name of selectStages(Object.keys(kStages))) await kStages[name](name);
