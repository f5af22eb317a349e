// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A chain of three organisations, of which bank-a runs two of the four sealers.
import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { freePorts } from '../e2e/harness/chain.mjs';
import { scratch, shell } from './nodes.mjs';

const kOrganisations = ['bank-a', 'bank-b', 'customs'];

export async function withConsortium(body) {
  const base = await freePorts(20500, 40), forEach = async line => { for (const name of kOrganisations) await shell(line(name)); };
  await forEach(name => `hanse org new ${name} --name ${name}`);
  for (const [i, name] of ['bank-a', ...kOrganisations].entries()) {
    const ports = ['console', 'web3', 'rpc', 'p2p'].map((kind, k) => `--${kind}-port ${base + 10 * i + 2 * k}`);
    await shell(`hanse node request ${name} --host 127.0.0.1 --remote-clients open ${ports.join(' ')}`);
  }
  await forEach(name => `hanse chain assemble ${name} */*.request`);
  appendFileSync(join(scratch, 'bank-a/node0/config.ini'), '\n[console]\nenabled = yes\nanonymous = admin\nindex = transactions\n');
  try {
    await forEach(name => `hanse chain start ${name}`);
    await body({ url: `http://127.0.0.1:${base}`, web3: `http://127.0.0.1:${base + 2}` });
  } finally { await forEach(name => `hanse chain stop ${name}`); }
}
