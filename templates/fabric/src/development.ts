// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs the chaincode on the network of `hanse dev --fabric -- COMMAND`, and connects as its two organisations.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { openGateway, type Settings } from './gateway.js';
import { chaincodeName, Orders } from './orders.js';

function requireEnv(name: string): string {
  const value = process.env[name];
  if (!value) throw new Error(`${name} is not set; use npm start or npm test`);
  return value;
}

function readSettings(organisation: number): Settings {
  const { channel, organizations, peers } = JSON.parse(requireEnv('HANSE_DEV_JSON')).fabric;
  const { address, mspId } = peers[organisation - 1];
  const domain = `org${organisation}.example.com`;
  const readPem = (name: string): string => {
    const directory = join(organizations, 'peerOrganizations', domain, `users/User1@${domain}/msp`, name);
    return readFileSync(join(directory, readdirSync(directory)[0]), 'utf8');
  };
  return { peer: address, tlsRoot: readPem('tlscacerts'), channel, mspId, certificate: readPem('signcerts'), privateKey: readPem('keystore') };
}

/** Resolves, once every peer can call the chaincode, to a function that stops it. */
async function runChaincode(): Promise<() => Promise<void>> {
  const child = spawn('hanse', ['chaincode', 'run', 'chaincode', '--name', chaincodeName, '--dir', requireEnv('HANSE_DEV_DIR')], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const exited = once(child, 'exit');
  await new Promise<void>((resolve, reject) => {
    exited.then(() => reject(new Error('the chaincode did not start; see the output above')), reject);
    createInterface(child.stdout).on('line', line => {
      if (line.startsWith(`${chaincodeName} is running`)) resolve();
      else if (!child.killed) console.log(line);
    });
  });
  return async () => {
    child.kill();
    await exited;
  };
}

/** The buyer is Org1MSP and the supplier is Org2MSP. */
export async function startDevelopment(): Promise<{ buyer: Orders; supplier: Orders; stop(): Promise<void> }> {
  const buyer = openGateway(readSettings(1));
  const supplier = openGateway(readSettings(2));
  const stopChaincode = await runChaincode();
  return {
    buyer: new Orders(buyer.network),
    supplier: new Orders(supplier.network),
    async stop() {
      buyer.close();
      supplier.close();
      await stopChaincode();
    },
  };
}
