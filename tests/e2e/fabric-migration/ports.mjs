// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Ports for nodes that start later, or that are stopped for a while.
import { freePorts } from '../harness/chain.mjs';

// Returns the first of eight ports.
export const reservePorts = () => freePorts(22_024, 8);
