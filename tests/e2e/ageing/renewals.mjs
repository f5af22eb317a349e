// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Everything that expires. Each item must be announced while it is valid, and is then renewed as the manual says.
import assert from 'node:assert/strict';
import { X509Certificate } from 'node:crypto';
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { get, until } from '../harness/chain.mjs';
import { said } from '../harness/commands.mjs';
import { listCertificateFiles, renewFabric } from './fabric-renewal.mjs';

export const kCertificateDays = 1900, kKeyDays = 2500;

// A command rejects the clock until the nodes have compared their clocks again after a step.
const runWhenAccepted = (chain, ...args) => until(`hanse ${args.slice(0, 2).join(' ')}`, 30_000, () => chain.jsonLater(...args));
const readProblems = chain => chain.all(async i => (await get(`${chain.console(i)}/problems`)).text);
const waitForProblem = (chain, pattern) => until(`all nodes report ${pattern}`, 30_000, async () => (await readProblems(chain)).every(text => pattern.test(text)));

export const checkNothingExpires = chain => until('no certificate problem remains', 30_000, async () => {
  for (const text of await readProblems(chain)) assert.doesNotMatch(text, /"certificate"/);
  return true;
});

const renewNodes = chain => runWhenAccepted(chain, 'certificate', 'renew', chain.dir, '--days', String(kCertificateDays));

async function replaceAuthority(chain) {
  const old = chain.json('certificate', 'show', join(chain.dir, 'node0')).certificates[0].issuer;
  await runWhenAccepted(chain, 'certificate', 'new-authority', chain.dir);
  await renewNodes(chain);
  chain.run('client', 'renew', chain.dir, 'sdk');
  await runWhenAccepted(chain, 'certificate', 'distrust', chain.dir, old);
}

// Each item has the day on which it is due, a check of its announcement, and the procedure that renews it.
export function listRenewals({ chain, clock, descriptor, keyFile }) {
  const lastDayOf = file => clock.dayOf(new X509Certificate(readFileSync(file)).validTo);
  let keyDay = kKeyDays;
  return [{
    name: 'the chain\'s CA',
    dueDay: () => lastDayOf(join(chain.dir, 'ca/ca.crt')) - 28,
    checkAnnounced: () => waitForProblem(chain, /CA \S+ in \S+ expires in/),
    renew: () => replaceAuthority(chain),
  }, {
    name: 'the node certificates',
    dueDay: () => lastDayOf(join(chain.dir, 'node0/conf/tls.crt')) - 27,
    checkAnnounced: () => waitForProblem(chain, /tls\.crt expires in/),
    renew: () => renewNodes(chain),
  }, {
    name: 'the Fabric certificates',
    dueDay: () => lastDayOf(listCertificateFiles(chain)[0]) - 26,
    checkAnnounced: () => waitForProblem(chain, /Fabric certificate \S+cacerts\S+ expires on/),
    renew: () => renewFabric(chain, descriptor),
  }, {
    name: 'the API key',
    dueDay: () => keyDay - 12,
    checkAnnounced: () => assert.match(said('doctor', join(chain.dir, 'node0')), /API keys expire within/),
    renew() {
      rmSync(keyFile);
      chain.run('client', 'rotate', chain.dir, 'application', '--days', String(kKeyDays), '--key-file', keyFile);
      keyDay = clock.day + kKeyDays;
    },
  }];
}

// Moves the clock to `day`, and stops on the way wherever a renewal is due. Returns the names of the renewed items.
export async function advanceAndRenew(clock, renewals, day) {
  const names = [];
  for (;;) {
    const [next] = [...renewals].sort((a, b) => a.dueDay() - b.dueDay());
    // Nodes warn for 30 days, so an item that is due just after `day` would already be a problem on that day.
    if (next.dueDay() > day + 5) break;
    clock.advanceTo(next.dueDay());
    await next.checkAnnounced();
    await next.renew();
    assert(next.dueDay() > clock.day, `${next.name}: the renewal had no effect`);
    console.log(`day ${clock.day}: renewed ${next.name} (${Math.round(performance.now() / 1000)} s)`);
    names.push(next.name);
  }
  clock.advanceTo(day);
  return names;
}
