#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Measures an export from a development chain into PostgreSQL: the backfill, compared with a bare binary COPY of the
// same rows into tables with the same primary keys, and the lag at the head.
//   --transfers 200000 --rounds 3 --seconds 5
import { join } from 'node:path';
import { Context } from '../tests/e2e/export/context.mjs';
import { deployEmitter } from '../tests/e2e/export/emitter.mjs';
import { freePorts, option, sleep, until } from '../tests/e2e/harness/chain.mjs';

const kTransfersPerBlock = 1000;
const kSendIntervalMs = 10;
const kLargeTables = ['logs', 'token_transfers', 'token_evt_transfer'];

async function secondsOf(action) {
  const start = performance.now();
  await action();
  return (performance.now() - start) / 1000;
}

// Subtracts the time that psql needs to start and connect.
async function copySeconds({ server, id, directory }, table) {
  const file = join(directory, `${table}.copy`);
  await server.query(id, `\\copy ${table} TO '${file}' (FORMAT binary)`);
  await server.query(id, `TRUNCATE ${table}`);
  const connecting = await secondsOf(() => server.query(id, 'SELECT 1'));
  return await secondsOf(() => server.query(id, `\\copy ${table} FROM '${file}' (FORMAT binary)`)) - connecting;
}

async function measureBackfill(target, rowCount) {
  const backfill = await secondsOf(() => target.catchUp());
  let copy = 0;
  for (const table of kLargeTables) copy += await copySeconds(target, table);
  console.log(`backfill: ${Math.round(rowCount / backfill)} rows/s, ${(backfill / copy).toFixed(2)} times the duration of COPY`);
}

// The lag runs from a transaction's receipt until the exporter reports its block as committed.
async function measureLag(target, token) {
  const address = `127.0.0.1:${await freePorts(25500, 1)}`;
  const status = async () => (await fetch(`http://${address}/status`)).json();
  target.configure({ options: `monitoring = ${address}` });
  target.start();
  await until('the exporter follows the chain', 600_000, async () => (await status()).phase === 'following');
  const waitForBlock = async number => { while ((await status()).exported_block < number) await sleep(2); };
  const count = option('seconds', 5) * 1000 / kSendIntervalMs;
  const samples = [];
  const start = performance.now();
  for (let i = 0; i < count; i++) {
    await sleep(Math.max(0, start + i * kSendIntervalMs - performance.now()));
    const { blockNumber } = await token.emit(i);
    if (i % 5 === 0) samples.push(secondsOf(() => waitForBlock(Number(blockNumber))));
  }
  const rate = Math.round(count * 1000 / (performance.now() - start));
  const lags = (await Promise.all(samples)).map(seconds => Math.round(seconds * 1000)).sort((a, b) => a - b);
  console.log(`lag at ${rate} tx/s: median ${lags[lags.length >> 1]} ms, maximum ${lags.at(-1)} ms`);
}

const context = new Context(['postgres']);
try {
  const { url, source } = await context.startDevChain();
  const token = await deployEmitter(url);
  const newExport = options => context.newExport('postgres', { source, mapping: token.mapping, options });
  const blockCount = Math.ceil(option('transfers', 200_000) / kTransfersPerBlock);
  for (let i = 0; i < blockCount; i++) await token.emit(i, kTransfersPerBlock);
  for (let round = 0; round < option('rounds', 3); round++)
    await measureBackfill(await newExport('indexes = never'), blockCount * kTransfersPerBlock * kLargeTables.length);
  await measureLag(await newExport(''), token);
} finally {
  await context.close();
}
