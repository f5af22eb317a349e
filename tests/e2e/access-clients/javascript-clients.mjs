// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Sends a transaction with ethers and viem in each way of passing a key, and prints what happened as JSON. It is a
// process of its own, because Node.js reads NODE_EXTRA_CA_CERTS only when it starts.
import { createRequire } from 'node:module';

// The built-in WebSocket does not report the status of a failed handshake. Without it, viem uses the package ws.
if (process.argv.includes('--without-built-in-websocket')) Reflect.deleteProperty(globalThis, 'WebSocket');

const require = createRequire(new URL('../../conformance/ethereum/web3/package.json', import.meta.url));
const { FetchRequest, JsonRpcProvider, Wallet, WebSocketProvider } = require('ethers');
const { createWalletClient, http, publicActions, webSocket } = require('viem');
const { privateKeyToAccount } = require('viem/accounts');
const WebSocket = require('ws');

const { RPC_URL: url = '', RPC_KEY: key = '', PRIVATE_KEY: privateKey } = process.env;
const socketUrl = url.replace('https', 'wss');
const headers = { Authorization: `Bearer ${key}` };
const order = { to: `0x${'7'.repeat(40)}`, value: 1n };

/** @param {any} provider */
async function sendWithEthers(provider) {
  // A provider whose handshake fails only emits an error on its socket.
  const socketFailure = new Promise((_, reject) => provider.websocket?.on('error', reject));
  const send = async () => (await new Wallet(privateKey, provider).sendTransaction(order)).hash;
  const hash = await Promise.race([send(), socketFailure]);
  let receipt = null;
  while (!receipt) receipt = await provider.send('eth_getTransactionReceipt', [hash]);
  return receipt.status === '0x1';
}

/** @param {any} transport */
async function sendWithViem(transport) {
  const client = createWalletClient({ account: privateKeyToAccount(privateKey), transport, pollingInterval: 100 })
    .extend(publicActions);
  const hash = await client.sendTransaction({ ...order, chain: null });
  return (await client.waitForTransactionReceipt({ hash })).status === 'success';
}

function requestWithHeader() {
  const request = new FetchRequest(url);
  request.setHeader('Authorization', `Bearer ${key}`);
  return request;
}

// With a fixed network, ethers fails on a rejection instead of retrying forever.
const network = [20200, { staticNetwork: true }];
const kWays = {
  'ethers, header': () => sendWithEthers(new JsonRpcProvider(requestWithHeader(), ...network)),
  'ethers, path': () => sendWithEthers(new JsonRpcProvider(`${url}/key/${key}`, ...network)),
  'ethers, WebSocket header': () => sendWithEthers(new WebSocketProvider(new WebSocket(socketUrl, { headers }), ...network)),
  'ethers, WebSocket path': () => sendWithEthers(new WebSocketProvider(`${socketUrl}/key/${key}`, ...network)),
  'viem, header': () => sendWithViem(http(url, { fetchOptions: { headers } })),
  'viem, path': () => sendWithViem(http(`${url}/key/${key}`)),
  'viem, password': () => sendWithViem(http(url.replace('//', `//app:${key}@`))),
  'viem, WebSocket path': () => sendWithViem(webSocket(`${socketUrl}/key/${key}`, { reconnect: false, retryCount: 0 })),
  'viem, WebSocket password': () =>
    sendWithViem(webSocket(socketUrl.replace('//', `//app:${key}@`), { reconnect: false, retryCount: 0 })),
};

/** @type {Record<string, boolean | string>} */
const outcomes = {};
for (const [name, send] of Object.entries(kWays))
  outcomes[name] = await send().catch(error => String(error.details ?? error.message));
console.log(JSON.stringify(outcomes));
process.exit(0); // The WebSockets are still open.
