// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
import { createApp } from './app.ts';
import { client } from './chain.ts';
import { registerWithConsole } from './console.ts';

const app = await createApp();
if (process.env.HANSE_DEV_DIR) await registerWithConsole('Service account', client.account.address);
const url = await app.listen({ host: '127.0.0.1', port: Number(process.env.PORT ?? 3000) });
console.log(`application  ${url}`);
console.log(`REST API     ${url}/docs`);
if (process.env.HANSE_DEV_DIR) {
  console.log(`console      ${process.env.HANSE_CONSOLE_URL}`);
  console.log(`node         ${process.env.HANSE_WEB3_URL}`);
}
