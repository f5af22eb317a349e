#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Decades of certificates in a minute, while clients send: one expires and is renewed, the authority is replaced node by node, a
// client and a node are revoked and the node comes back. No node is started again for it, and nothing is lost that a client was told.
//   --rounds 3    how often all of it happens
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { connectTls, served } from './harness/tls-client.mjs';
import { skip } from './harness/runner.mjs';
const { accept, assert, get, hanse, option, rpc, until } = await import('./harness/chain.mjs');
const { Clients } = await import('./harness/load.mjs');

const run = (program, ...args) => {
  const { status, stdout, stderr, error } = spawnSync(program, args, { encoding: 'utf8', timeout: 60_000 });
  if (error) throw error;
  return { status, text: stdout + stderr };
};
const page = async (chain, i, name) => (await get(`${chain.console(i)}/${name}`)).text;
const refused = async (chain, i, reason) =>
  Number((await page(chain, i, 'metrics')).match(new RegExp(`hanse_gateway_refused_total\\{reason="${reason}"\\} (\\d+)`))?.[1] ?? 0);
const peers = (chain, ...counts) => until(`the nodes have ${counts} peers`, 30_000, () =>
  chain.status().every((node, i) => node.peers === counts[i]));

async function expiresAndIsRenewed(chain, load) {
  const before = await refused(chain, 0, 'certificate');
  const folder = join(chain.dir, 'node3'), conf = name => join(folder, 'conf', name), ca = name => join(chain.dir, 'ca', name);
  const asked = run('openssl', 'req', '-new', '-key', conf('tls.key'), '-subj', '/CN=node3', '-out', conf('late.csr'));
  const late = run('faketime', '2020-01-01', 'openssl', 'x509', '-req', '-in', conf('late.csr'), '-CA', ca('ca.crt'), '-CAkey', ca('ca.key'), '-days', '30', '-out', conf('tls.crt'));
  assert(asked.status === 0 && late.status === 0, `a certificate of the past: ${asked.text}${late.text}`);
  process.kill(chain.pids()[3], 'SIGHUP');
  await until('the node says that its certificate has expired', 20_000, async () => /tls\.crt expired on/.test(await page(chain, 3, 'problems')));
  await load.advance(5, 30_000);
  assert(chain.status()[3].peers === 3, 'open sessions ended because a certificate expired');
  process.kill(chain.pids()[3]);
  await until('node3 stops', 20_000, () => !chain.status()[3].running);
  chain.run('chain', 'start', chain.dir);
  await until('the others refuse it', 20_000, async () => await refused(chain, 0, 'certificate') > before);
  const ofPeer = run(hanse, 'doctor', join(chain.dir, 'node0')).text;
  assert(/member_away: group0: .* not voting/.test(ofPeer), `hanse doctor on a peer: ${ofPeer}`);
  const doctor = run(hanse, 'doctor', folder), command = doctor.text.match(/fix: hanse (certificate renew \S+)/);
  assert(doctor.status === 1 && command, `hanse doctor: ${doctor.text}`);
  chain.run(...command[1].split(' '));
  await peers(chain, 3, 3, 3, 3);
  await load.advance(5, 30_000);
  assert(!/"certificate"/.test(await page(chain, 3, 'problems')), 'the problem stays');
  console.log(`expired: refused, and back after \`hanse ${command[1].replace(folder, 'node3')}\``);
}

async function authorityIsReplaced(chain, load) {
  const lost = () => [0, 1, 2, 3].reduce((sum, i) => sum + readFileSync(join(chain.dir, `node${i}/log/node.log`), 'utf8').split(' lost connection to CN=').length, 0);
  const old = chain.json('certificate', 'show', join(chain.dir, 'node0')).certificates[0].issuer, before = lost();
  chain.run('certificate', 'new-authority', chain.dir);
  const early = run(hanse, 'certificate', 'distrust', chain.dir, old);
  assert(early.status === 1 && /renew that certificate first/.test(early.text), `taken out too early: ${early.text}`);
  for (let i = 0; i < chain.count; i++) {
    chain.run('certificate', 'renew', join(chain.dir, `node${i}`));
    await load.advance(2, 30_000);
  }
  assert(lost() === before, 'a session ended though both authorities are trusted');
  const distrusted = chain.run('certificate', 'distrust', chain.dir, old);
  assert(/hanse client renew \S+ sdk/.test(distrusted), `the client with an old certificate is not named: ${distrusted}`);
  chain.run('client', 'renew', chain.dir, 'sdk');
  await until('sessions under the old one are replaced', 20_000, () => lost() > before);
  await peers(chain, 3, 3, 3, 3);
  await load.advance(5, 30_000);
  const left = chain.json('certificate', 'show', chain.dir).certificates;
  assert(left.every(one => one.issuer !== old && one.name !== old), `${old} is still there`);
  const problems = await Promise.all([0, 1, 2, 3].map(i => page(chain, i, 'problems')));
  assert(!problems.some(text => /duplicate_key|"certificate"/.test(text)), `problems: ${problems}`);
  console.log(`authority: ${old} replaced by ${left[0].issuer} node by node`);
}

async function clientIsRevoked(chain, name) {
  chain.run('client', 'new', chain.dir, name);
  const folder = join(chain.dir, 'clients', name), connect = folder => connectTls('127.0.0.1', chain.ports.rpc, folder);
  const revoked = connect(folder), other = connect(join(chain.dir, 'sdk'));
  await served(revoked);
  await served(other);
  chain.run('certificate', 'revoke', chain.dir, name);
  await until('its connection ends', 10_000, () => revoked.ended);
  await served(other);
  other.close();
  const again = connect(folder);
  await until('it is told why', 10_000, () => /revoked/.test(again.ended ?? ''));
  console.log(`client: ${again.ended.match(/[^:]*revoked[^:]*/)[0].trim()}`);
}

async function nodeIsRevoked(chain, load) {
  const before = await refused(chain, 0, 'revoked');
  chain.run('certificate', 'revoke', chain.dir, 'node2');
  await peers(chain, 2, 2, 0, 2);
  await until('it is refused, and counted', 20_000, async () => await refused(chain, 0, 'revoked') > before);
  await load.advance(6, 30_000); // The other three nodes continue.
  assert(/"no_peers"/.test(await page(chain, 2, 'problems')), 'the revoked node does not notice');
  chain.run('certificate', 'renew', join(chain.dir, 'node2'), '--new-key');
  await peers(chain, 3, 3, 3, 3);
  await load.advance(5, 30_000);
  console.log('node: revoked, refused, and back with another key');
}

// A preloaded library puts the commands' clock a year ahead. Debian 12's libfaketime cannot run hanse.
function clockIsAhead(chain) {
  const [dir, source, library, password] = ['ahead', 'clock.c', 'clock.so', 'password'].map(name => join(chain.dir, '..', name));
  writeFileSync(source, `#include <sys/syscall.h>
    #include <time.h>
    #include <unistd.h>
    int clock_gettime(clockid_t id, struct timespec* t) {
      long failed = syscall(SYS_clock_gettime, id, t);
      if (!failed && id == CLOCK_REALTIME) t->tv_sec += 365 * 86400;
      return failed;
    }`);
  const built = run('cc', '-shared', '-fPIC', '-o', library, source);
  assert(built.status === 0, built.text);
  writeFileSync(password, 'a long enough password', { mode: 0o600 });
  const ahead = (...args) => run('env', `LD_PRELOAD=${library}`, ...args);
  const newOrganisation = ['org', 'new', dir, '--name', 'bank'];
  for (const command of [['chain', 'new', dir], newOrganisation, ['deploy', 'init', dir],
    ['channel', 'new', 'mychannel', '--dir', dir], ['ca', 'new', dir, '--password-file', password]]) {
    const { status, text } = ahead(hanse, ...command);
    assert(status === 1 && /clock is 365 days ahead/.test(text) && !existsSync(dir), `${command.join(' ')}: ${text}`);
  }
  const faked = ahead('FAKETIME=+1y', hanse, ...newOrganisation);
  assert(faked.status === 0, `with a deliberate date: ${faked.text}`);
  const revoked = ahead(hanse, 'certificate', 'revoke', dir, 'sdk');
  assert(revoked.status === 0 && /dates may be wrong/.test(revoked.text), `revocation: ${revoked.text}`);
  console.log('clock: one that is ahead creates no CA, and delays no revocation');
}

await accept('certificates', {}, async chain => {
  clockIsAhead(chain);
  chain.start();
  await peers(chain, 3, 3, 3, 3);
  const load = new Clients([0, 1, 2, 3].map(i => chain.web3(i))), clock = run('sh', '-c', 'command -v faketime').status === 0;
  if (!clock) skip('an expired certificate', 'faketime is not installed');
  for (let round = 0; round < option('rounds', 3); round++) {
    if (clock) await expiresAndIsRenewed(chain, load);
    await authorityIsReplaced(chain, load);
    await clientIsRevoked(chain, `payments${round}`);
    await nodeIsRevoked(chain, load);
  }
  await load.stop();
  await chain.agree(30_000);
  for (const { transactionHash: hash, blockHash: block } of load.receipts)
    for (let i = 0; i < chain.count; i++)
      assert((await rpc(chain.web3(i), 'eth_getTransactionReceipt', hash))?.blockHash === block, `node${i} lost ${hash}`);
  assert(existsSync(join(chain.dir, 'ca/issued')), 'no copies of what was issued');
  console.log(`${load.receipts.length} transfers that clients were told of: all there, on all nodes`);
});
