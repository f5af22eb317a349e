// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { openMarket } from './market.ts';
import { createMarketServer } from './server.ts';

const market = await openMarket();
const server = createMarketServer(market).listen(Number(process.env.PORT ?? 0), '127.0.0.1');
await once(server, 'listening');

const { HANSE_CONSOLE_URL, HANSE_DEV_DIR, HANSE_WEB3_URL } = process.env;
console.log(`Page:    http://127.0.0.1:${(server.address() as AddressInfo).port}`);
if (HANSE_CONSOLE_URL) console.log(`Console: ${HANSE_CONSOLE_URL}`);
console.log(`Node:    ${HANSE_WEB3_URL}`);
console.log(`Token:   ${market.connection.token}`);
if (HANSE_DEV_DIR) console.log(`Genesis: ${HANSE_DEV_DIR}/node0/groups/group0/genesis`);
console.log('Press Ctrl-C to stop.');

for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => process.exit());
