// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The line protocol of ../README.md for the Node.js SDK. The argument is the SDK's directory.
import { randomBytes } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { createInterface } from 'node:readline';

const { Configuration, Web3jService } = createRequire(import.meta.url)(join(process.argv[2], 'packages/api'));
const services = [];

function connect({ peer, certificates }) {
  const [ip, port] = peer.split(':');
  const [ca, cert, key] = ['ca.crt', 'sdk.crt', 'sdk.key'].map(name => join(certificates, name));
  const accounts = { user: { type: 'ecrandom', value: randomBytes(32).toString('hex') } };
  const settings = { encryptType: 'ECDSA', accounts, nodes: [{ ip, port }], authentication: { ca, cert, key }, groupID: 1, chainID: 1, timeout: 10_000 };
  writeFileSync('config.json', JSON.stringify(settings));
  return services.push(new Web3jService(new Configuration('config.json'))) - 1;
}

const kCommands = {
  connect,
  send: ({ connection, to, data, abi, args }) => (to ? services[connection].sendRawTransaction(to, abi, args) : services[connection].deploy([], data, [])),
  call: async ({ connection, to, abi, args }) => (await services[connection].call(to, abi, args)).result,
};

for await (const line of createInterface({ input: process.stdin })) {
  const request = JSON.parse(line);
  try {
    console.log(JSON.stringify({ result: await kCommands[request.command](request) }));
  } catch (error) {
    console.log(JSON.stringify({ error: error.message ?? JSON.stringify(error) }));
  }
}
