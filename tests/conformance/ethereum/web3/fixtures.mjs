// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// hardhat-network-helpers: fixtures, time, impersonation. They take only a node whose name they know.
import { runTests } from './hardhat.mjs';

export const sources = ['Probe.sol'],
  development = true;

export const run = (check, target) => runTests(check, target, 'fixtures', 'development');
