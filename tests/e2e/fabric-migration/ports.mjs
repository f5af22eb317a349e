// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Ports for nodes that start later, or that are stopped for a while.
import { freePorts } from '../harness/chain.mjs';

const reserved = new Set();

// Returns the first of eight free ports that no earlier call has returned. Modulo 16 they are apart from a channel's ports.
export async function reservePorts() {
  for (;;) {
    const first = await freePorts(22_024, 8, 150);
    if (reserved.has(first)) continue;
    reserved.add(first);
    return first;
  }
}

// Keeps reservePorts() from returning a port that it returned in an earlier run.
export function markReserved(first) { reserved.add(first); }
