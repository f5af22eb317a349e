// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
import { mkdirSync, mkdtempSync } from 'node:fs';
import { startService } from './service.ts';

// Each start deploys new contracts, so it needs its own export and statements.
mkdirSync('data', { recursive: true });
const directory = mkdtempSync('data/run-');
const service = await startService(directory, Number(process.env.PORT ?? 0));

console.log(`Page:    ${service.url}`);
if (process.env.HANSE_CONSOLE_URL) console.log(`Console: ${process.env.HANSE_CONSOLE_URL}`);
console.log(`Data:    ${directory}`);
console.log('Press Ctrl-C to stop.');

await new Promise(resolve => process.on('SIGINT', resolve).on('SIGTERM', resolve).on('SIGHUP', resolve));
await service.stop();
