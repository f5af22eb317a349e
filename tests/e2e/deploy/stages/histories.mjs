// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Applies random histories to two banks on real hosts. Whenever `apply` has exited with status 0 at both, it tries what
// that promises: it stops a sealer, uses every revoked key, and rebuilds a wiped host. The same test runs on a model in
// src/apps/deploy/plan/histories_test.cpp.
//   --seed N        the first history; default: random
//   --histories 2 --events 3
//   --changes NAME,...   the events of each history, instead of random ones; see kChanges
import assert from 'node:assert/strict';
import { createHash, randomInt } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { connect } from 'node:tls';
import { postJson, requestFor } from '../../harness/access.mjs';
import { option, rpc, until } from '../../harness/chain.mjs';
import { scenario } from '../../harness/runner.mjs';
import { startEtcd } from '../../harness/site/servers.mjs';
import { withHosts } from '../hosts.mjs';
import { assertReceiptsAt, commitTransfer } from '../load.mjs';
import { Operator, nodeOf, runLocally } from '../operator.mjs';
import { currentRelease, nextRelease } from '../releases.mjs';

const kSpareHosts = 3, kRoundsMax = 12;

class History {
  retired = []; // TLS keys and certificates, with their bank
  revokedApiKeys = [];
  receipts = [];
  #draws = 0;

  constructor(seed, banks, spares, etcd) {
    this.seed = seed;
    this.banks = banks;
    this.spares = spares;
    this.etcd = etcd;
  }

  pick(list) { return list[createHash('sha256').update(`${this.seed} ${this.#draws++}`).digest().readUInt32BE() % list.length]; }
  other(bank) { return this.banks.find(one => one !== bank); }
  get hosts() { return this.banks.flatMap(bank => bank.hosts); }

  async commit(hosts = this.hosts) { this.receipts.push(await commitTransfer(await hosts[0].url(8545))); }

  // Keeps what a thief of the process's directory would have.
  async retire(bank, host, name) {
    const [key, cert] = await Promise.all(['key', 'crt'].map(kind => host.run(`cat /var/lib/hanse/${name}/conf/tls.${kind}`)));
    this.retired.push({ bank, name, key, cert });
  }

  exchangeRequests() {
    for (const bank of this.banks) bank.send(`${bank.name}.request`, this.other(bank));
  }

  // The banks apply and vote in turns. They send their request files only once they have nothing else to try.
  async settle() {
    for (let round = 0; round < kRoundsMax; round++) {
      const results = [];
      let hasVoted = false;
      for (const bank of this.banks) {
        results.push(await bank.expect([0, 1, 3], 'apply'));
        for (const [, number] of results.at(-1).text.matchAll(/proposal (\d+) .* needs more votes/g)) {
          await this.other(bank).expect(0, 'vote', number);
          hasVoted = true;
        }
      }
      if (results.every(({ status }) => status === 0)) return;
      if (hasVoted) continue;
      this.exchangeRequests();
      if (this.receipts.length > 0) for (let i = 0; i < 5; i++) await this.commit(); // A restored sealer needs blocks.
    }
    assert.fail(`the banks do not converge:\n${await this.banks[0].text([0, 3], 'status')}${await this.banks[1].text([0, 3], 'status')}`);
  }
}

function addNode(history, bank) {
  if (history.spares.length > 0) bank.addNode(history.spares.pop());
}

// Deleting the sections of a member must not pass for its removal.
async function replaceHost(history, bank) {
  if (history.spares.length === 0) return;
  const host = history.pick(bank.hosts), headers = [`host ${host.name}`, `node ${nodeOf(host)}`];
  const sections = headers.map(header => bank.sections[header]);
  bank.remove(...headers);
  assert.match(await bank.text(1, 'apply'), /is still a member, but the file does not list it|is not defined/);
  headers.forEach((header, index) => bank.set(header, sections[index]));
  await history.retire(bank, host, nodeOf(host));
  bank.set(headers[1], { role: 'removed' });
  bank.hosts = bank.hosts.filter(one => one !== host);
  addNode(history, bank);
  await history.settle();
  bank.remove(...headers, `gateway gateway-${host.name}`);
}

async function addAndDeleteStandby(history, bank) {
  if (history.spares.length === 0) return;
  const host = history.pick(bank.hosts), spare = history.spares.at(-1);
  const name = `standby${history.retired.length}`;
  bank.set(`host ${spare.name}`, { ssh: `admin@${spare.address}` });
  bank.set(`gateway gateway-${host.name}`, { node: nodeOf(host), host: host.name });
  bank.set(`standby ${name}`, { node: nodeOf(host), host: spare.name, etcd: history.etcd.address, etcd_ca: '' });
  await history.settle();
  await history.retire(bank, spare, name);
  bank.remove(`standby ${name}`);
  await history.settle();
  await wipe(spare);
  bank.remove(`host ${spare.name}`);
}

async function replaceApiKey(history, bank) {
  const name = `client${history.revokedApiKeys.length}`;
  await runLocally(bank, 'client', 'add', '.', name, '--role', 'app', '--key-file', `${name}.key`);
  await history.settle();
  const key = readFileSync(join(bank.directory, `${name}.key`), 'utf8').trim();
  assert.equal(await statusWith(bank.hosts[0], key), 200);
  await runLocally(bank, 'client', 'revoke', '.', name);
  history.revokedApiKeys.push({ bank, key });
}

async function upgradeAndRollBack(history, bank) {
  const { release } = bank.sections.deployment;
  bank.set('deployment', { release: release === currentRelease() ? nextRelease() : currentRelease() });
  await bank.expect(0, 'upgrade');
  if (history.pick([true, false])) return;
  await bank.expect(0, 'rollback');
  bank.set('deployment', { release });
}

const kChanges = {
  'add': addNode,
  'add-at-both': history => history.banks.forEach(bank => addNode(history, bank)),
  'replace': replaceHost,
  'standby': addAndDeleteStandby,
  'api-key': replaceApiKey,
  'upgrade': upgradeAndRollBack,
};

const statusWith = async (host, key) =>
  (await postJson(await host.url(8545), requestFor('eth_blockNumber'), { headers: { authorization: `Bearer ${key}` } })).status;

// The host of a deleted standby has no unit left.
const wipe = host => host.run(`find /etc/systemd/system -maxdepth 1 -name 'hanse@*' -printf '%f\\n' | xargs -r systemctl disable --now 2>&1
  rm -rf /opt/hanse /var/lib/hanse /etc/systemd/system/hanse@*; systemctl daemon-reload`);

async function stopSealer(history) {
  const host = history.pick(history.hosts), others = history.hosts.filter(one => one !== host);
  assert.equal((await rpc(await others[0].url(20200), 'getSealerList', 'group0', '')).length, history.hosts.length);
  await host.run(`systemctl stop hanse@${nodeOf(host)}`);
  await history.commit(others);
  await assertReceiptsAt(await history.banks[0].urls(others), history.receipts.slice(-1));
  await host.run(`systemctl start hanse@${nodeOf(host)}`);
  await history.settle();
}

// The other bank learns of a revocation from the request file.
async function useRevokedKeys(history) {
  for (const { bank, key } of history.revokedApiKeys) {
    for (const host of bank.hosts) assert.equal(await statusWith(host, key), 401, `${host.name} accepts a revoked API key`);
  }
  const tryCertificates = async isJudge => {
    for (const { bank, name, key, cert } of history.retired) {
      for (const host of history.hosts.filter(one => isJudge(bank, one))) {
        const socket = connect({ host: host.address, port: 30300, key, cert, rejectUnauthorized: false }).resume();
        const outcome = await once(socket, 'close').then(() => 'no alert', error => error.message);
        assert.match(outcome, /certificate revoked/, `${host.name} accepts the certificate of ${name}`);
      }
    }
  };
  await tryCertificates((bank, host) => bank.hosts.includes(host));
  history.exchangeRequests();
  await history.settle();
  await tryCertificates(() => true);
}

async function rebuildHost(history) {
  const bank = history.pick(history.banks), host = history.pick(bank.hosts);
  await history.retire(bank, host, nodeOf(host));
  await wipe(host);
  await bank.expect(3, 'status');
  const rebuilt = bank.expect([0, 3], 'rebuild', '--host', host.name);
  let isDone = false;
  const finish = () => { isDone = true; };
  rebuilt.then(finish, finish);
  await until('the host is rebuilt', 600_000, async () => {
    await history.commit(history.hosts.filter(one => one !== host));
    return isDone;
  });
  await rebuilt;
  await history.settle();
  await assertReceiptsAt([await host.url(8545)], history.receipts.slice(-1));
}

async function createBank(hosts, name, own) {
  const bank = await Operator.create(hosts, { name, own });
  bank.set('chain', { founders: 'bank-a, bank-b' });
  await runLocally(bank, 'client', 'init', '.');
  const policy = join(bank.directory, 'access.ini');
  writeFileSync(policy, readFileSync(policy, 'utf8').replace('# anonymous = reader', 'anonymous = app'));
  return bank;
}

function runHistory(seed) {
  return withHosts({ count: 4 + kSpareHosts }, async hosts => {
    const banks = [await createBank(hosts, 'bank-a', hosts.all.slice(0, 2)), await createBank(hosts, 'bank-b', hosts.all.slice(2, 4))];
    const etcd = await startEtcd(join(hosts.directory, 'etcd'), ['--heartbeat-interval', '100', '--election-timeout', '500'], '10.77.0.254');
    const history = new History(seed, banks, hosts.all.slice(4), etcd);
    const random = Array.from({ length: option('events', 3) }, () => history.pick(Object.keys(kChanges)));
    try {
      await history.settle();
      await history.commit();
      for (const name of option('changes', random.join(',')).split(',')) {
        const bank = history.pick(banks);
        console.log(`seed ${seed}: ${name} at ${bank.name}`);
        await kChanges[name](history, bank);
        await history.settle();
        await stopSealer(history);
        await rebuildHost(history);
        await useRevokedKeys(history);
      }
    } finally {
      await etcd.kill();
    }
  });
}

export default async function () {
  const first = option('seed', randomInt(1e6));
  for (let seed = first; seed < first + option('histories', 2); seed++) {
    await scenario(`the history with seed ${seed} keeps what each success promises`, () => runHistory(seed));
  }
}
