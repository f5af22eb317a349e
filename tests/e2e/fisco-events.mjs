#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A client of FISCO BCOS's SDK hears every event once and in order while leaders are killed and its connections break.
//   --events 10000 --seconds 300   how many, over which time    --pause-ms 8000   between a node's return and the next kill
import { build, runJava } from '../conformance/fisco/sdk.mjs';
const { accept, assert, option, sleep, until } = await import('./harness/chain.mjs');

const events = option('events', 10_000), seconds = option('seconds', 300);
const missing = build();
assert(!missing, `cannot run: ${missing}`);
await accept('fisco-events', {}, async chain => {
  const whole = () => until('all are connected', 60_000, () => chain.status().every(node => node.peers === 3));
  chain.start();
  await whole();
  let kills = 0, over = false;
  const client = runJava(chain, 'Stream', [events, seconds]).finally(() => { over = true; });
  const end = Date.now() + seconds * 1000;
  for (await sleep(5000); !over && Date.now() < end; await sleep(option('pause-ms', 8000))) {
    process.kill(chain.pids()[await chain.leaderAmong([0, 1, 2, 3])], 'SIGKILL');
    kills++;
    await until('a node is gone', 5000, () => chain.status().some(node => !node.running));
    await sleep(2000);                                   // the others choose a leader, and the client finds them
    chain.start();
    await whole();
  }
  const holds = await client;
  console.log(`${kills} leaders were killed`);
  assert(holds, 'events were lost, doubled or out of order');
  await chain.agree();
});
