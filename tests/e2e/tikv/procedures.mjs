// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The procedures of docs/operate/tikv.md and its runbooks: moves, backups, archives, lost journals and lost regions.
import { cpSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { accounts, assert, rpc, setKey, sleep, until } from '../harness/chain.mjs';
import { attempt, said } from '../harness/commands.mjs';
import { editFile } from '../harness/site/heavy.mjs';
import { payer } from '../harness/site/max.mjs';
import { clusterKey } from '../harness/site/tikv.mjs';
import { answersOf, clusterOptions, databasesOf, expectAnswers, heightAt, journalOf, load, loseJournal, moveToTikv, nextNonce, nodeFolder, pay, prefixOf } from './ledger.mjs';

const kAccountsTag = 0x61, kKeptBlocks = 257;
const expectOutput = (words, ...args) => {
  const output = said(...args);
  assert(words.test(output), `hanse ${args.slice(0, 2).join(' ')}: ${output}`);
};
const kPruneRisks = '--accept=unseen-copy,data-loss';
const start = (chain, folder = chain.dir) => chain.jsonLater('chain', 'start', folder);
const stop = (chain, folder = chain.dir) => chain.jsonLater('chain', 'stop', folder);
const problemsOf = async (chain, i) => (await fetch(`${chain.console(i)}/problems`)).text();

async function loseAccounts(chain, folder, cluster) {
  const prefix = await prefixOf(chain, folder);
  await cluster.split([clusterKey(prefix, kAccountsTag), clusterKey(prefix, kAccountsTag + 1)]);
  await start(chain);
  await pay(chain.web3(0));
  await chain.agree(60_000);
  await stop(chain, folder);
  await cluster.command(`lose ${clusterKey(prefix, kAccountsTag)}`);
}

export async function move(chain, cluster) {
  const folder = nodeFolder(chain, 0), url = chain.web3(0), password = join(chain.dir, '../password');
  writeFileSync(password, 'a password for tests\n');
  chain.run('encryption', 'on', folder, '--password-file', password);
  chain.start();
  await load(chain, 0, 2000);
  await pay(url);
  expectOutput(/is running|stop/, 'storage', 'move', folder, '--to', 'tikv', ...clusterOptions(cluster));
  let top = await heightAt(url), answers = await answersOf(url, top);
  await stop(chain);
  expectOutput(/Connection refused/, 'storage', 'move', folder, '--to', 'tikv', '--tikv', `127.0.0.1:${chain.ports.p2p}`);
  const oldCopy = join(chain.dir, '../old-copy');
  cpSync(folder, oldCopy, { recursive: true });
  const there = await moveToTikv(chain, folder, cluster);
  expectOutput(/may be in use/, 'storage', 'prune', oldCopy, ...clusterOptions(cluster));
  for (const directory of there.leftovers) rmSync(directory, { recursive: true });
  const laterCopy = join(chain.dir, '../later-copy');
  cpSync(folder, laterCopy, { recursive: true });
  await chain.jsonLater('storage', 'move', laterCopy, '--to', 'rocksdb');
  expectOutput(/add --accept unseen-copy/, 'storage', 'prune', laterCopy, ...clusterOptions(cluster));
  await start(chain);
  await expectAnswers(url, top, answers);
  expectOutput(/a running node has it open/, 'storage', 'prune', laterCopy, kPruneRisks, ...clusterOptions(cluster));

  await load(chain, 0, 200);
  await chain.jsonLater('backup', folder, join(chain.dir, '../backup'));
  top = await heightAt(url);
  answers = await answersOf(url, top);
  await stop(chain);
  expectOutput(/writes that did not come/, 'storage', 'prune', laterCopy, ...clusterOptions(cluster));
  rmSync(journalOf(folder), { recursive: true });
  await chain.jsonLater('restore', join(chain.dir, '../backup'), folder, '--accept=data-loss');
  const back = await chain.jsonLater('storage', 'move', folder, '--to', 'rocksdb');
  expectOutput(/has blocks of group group0 that this directory lacks/, 'storage', 'move', oldCopy, '--to', 'tikv', ...clusterOptions(cluster));
  const prune = ['storage', 'prune', folder, '--accept=unseen-copy', ...clusterOptions(cluster)];
  // Earlier releases recorded only the prefix. The error says what to add.
  const record = join(folder, 'groups/group0/former-tikv-prefix');
  editFile(record, text => text.split(' ')[0]);
  writeFileSync(record, `${/with `(.*)`/.exec(said(...prune))[1]}\r\n`);
  const { deleted } = await chain.jsonLater(...prune);
  assert(deleted.length === 2, `pruning deleted ${deleted}`);
  await start(chain);
  await expectAnswers(url, top, answers);

  await stop(chain);
  rmSync(join(folder, 'groups/group0/data'), { recursive: true });
  await chain.jsonLater('restore', join(chain.dir, '../backup'), folder);
  await start(chain);
  await expectAnswers(url, top, answers);
  await pay(url);
  console.log(`an encrypted ledger moved to TiKV (${there.groups[0].entries} entries) and back (${back.groups[0].entries}), and its backup from TiKV ` +
    `was restored to both engines, with ${answers.length} equal answers`);
}

// The node is its group's only sealer, so no other member can give anything back.
export async function alone(chain, cluster) {
  const folder = nodeFolder(chain, 0), url = chain.web3(0), aside = name => join(chain.dir, '..', name);
  editFile(join(folder, 'groups/group0/genesis'), setKey('block_limit', 100));   // That many blocks cannot be archived.
  await moveToTikv(chain, folder, cluster);
  chain.start();
  await load(chain, 0, 500);
  const client = payer(url, await nextNonce(url));
  await until('a receipt', 60_000, () => client.receipts.length > 0);
  const before = await heightAt(url), [backedUp] = (await chain.jsonLater('backup', folder, aside('backup'))).groups;
  assert(backedUp.block_number >= before, `the backup ends at block ${backedUp.block_number}, before block ${before}`);
  await chain.jsonLater('storage', 'verify', folder);
  await client.end(url);
  const top = await heightAt(url), answers = await answersOf(url, top), backedUpAnswers = await answersOf(url, backedUp.block_number);

  await stop(chain);
  expectOutput(/no journal is missing/, 'storage', 'rebuild-journal', folder);
  const config = readFileSync(join(folder, 'config.ini'), 'utf8');
  editFile(join(folder, 'config.ini'), setKey('endpoints', `127.0.0.1:${chain.ports.p2p}`));
  expectOutput(/TiKV is unavailable[^]*#etcd-or-tikv-failure/, 'doctor', folder);
  writeFileSync(join(folder, 'config.ini'), config);
  assert(!/TiKV/.test(said('doctor', folder)), 'doctor reports a problem with a healthy cluster');
  rmSync(journalOf(folder), { recursive: true });
  expectOutput(/sites.md#lost-journal/, 'doctor', folder);
  expectOutput(/that directory is missing/, 'storage', 'status', folder);
  expectOutput(/rebuild-journal/, 'node', 'run', '--dir', folder);
  expectOutput(/cannot prune/, 'storage', 'prune', folder);
  rmSync(`${journalOf(folder)}.initialised`);   // The whole disk was lost, so only the cluster knows of the ledger.
  expectOutput(/TiKV has this node's ledger/, 'node', 'run', '--dir', folder);
  const [rebuilt] = (await chain.jsonLater('storage', 'rebuild-journal', folder)).groups;
  assert(rebuilt.block_number === top, `the node resumes from block ${rebuilt.block_number} instead of ${top}`);
  await start(chain);
  await expectAnswers(url, top, answers);
  while (await heightAt(url) < top + kKeptBlocks) await pay(url);

  await stop(chain);
  const archived = await chain.jsonLater('archive', 'make', folder, '--to', aside('archive'), '--keep', String(kKeptBlocks));
  assert(archived.transactions >= 500, `${archived.transactions} transactions were archived`);
  await start(chain);
  assert(await rpc(url, 'eth_getBlockReceipts', '0x1').then(() => false, error => /archived/.test(error.message)), 'an archived block is still served');
  await stop(chain);
  await chain.jsonLater('archive', 'restore', folder, '--from', aside('archive'));
  await chain.jsonLater('storage', 'verify', folder);
  await start(chain);
  await expectAnswers(url, top, answers);

  await stop(chain);
  if (cluster.command) {
    await loseAccounts(chain, folder, cluster);
    expectOutput(/group0 is damaged/, 'storage', 'verify', folder);
    // The first read of the region fails. That is the client's, unless the node has a block to execute as it starts.
    const started = attempt('chain', 'start', folder);
    const outcome = started.status === 0 ? await rpc(url, 'eth_getBalance', accounts[9].address, 'latest').catch(error => error.message) : started.output;
    assert(/a region has lost data/.test(outcome), `the loss of an account is not reported: ${outcome}`);
    await stop(chain);
  }
  rmSync(journalOf(folder), { recursive: true });
  if (cluster.command) expectOutput(/cannot rebuild the journal.*state/, 'storage', 'rebuild-journal', folder);
  expectOutput(/TiKV still has the ledger/, 'restore', aside('backup'), folder);
  await chain.jsonLater('restore', aside('backup'), folder, '--accept=data-loss');
  expectOutput(/add --accept data-loss/, 'storage', 'prune', folder, '--accept=unseen-copy');
  assert((await chain.jsonLater('storage', 'prune', folder, kPruneRisks)).deleted.length === 1, 'the replaced database was not deleted');
  await start(chain);
  await expectAnswers(url, backedUp.block_number, backedUpAnswers);
  await pay(url);
  console.log('an only sealer on TiKV was backed up under load, rebuilt its journal, archived its blocks, and was restored');
}

export async function members(chain, cluster) {
  const folders = [2, 3].map(i => nodeFolder(chain, i)), [, folder] = folders;
  const rejoins = async () => {
    await start(chain);
    await until('the node votes again', 120_000, async () => {
      await pay(chain.web3(0));
      return !/votes_lost|behind|disk_failing/.test(await problemsOf(chain, 3));
    });
    await chain.agree(60_000);
  };
  for (const one of folders) await moveToTikv(chain, one, cluster);
  chain.start();
  await load(chain, 0, 300);
  const prefix = await prefixOf(chain, folder), client = payer(chain.web3(0), await nextNonce(chain.web3(0)));
  await sleep(500);
  process.kill(chain.pids()[3], 'SIGKILL');
  await client.end(chain.web3(0));
  loseJournal(folder);
  await rejoins();
  assert(await prefixOf(chain, folder) === prefix, 'the node did not resume from its data in TiKV');

  await stop(chain);
  folders.forEach(loseJournal);
  await chain.jsonLater('recover', 'chain', chain.dir);
  await rejoins();

  if (cluster.command) {
    await stop(chain, folder);
    await loseAccounts(chain, folder, cluster);
    await rejoins();
    assert(await prefixOf(chain, folder) !== prefix, 'the node kept its damaged data');
  }
  await chain.jsonLater('storage', 'verify', folder);

  await stop(chain, folder);
  loseJournal(folder);
  writeFileSync(`${journalOf(folder)}.lost-tikv`, '');
  chain.configure(3, 'storage', 'join', 'snapshot');
  await rejoins();
  assert(/fetched the snapshot/.test(readFileSync(join(folder, 'log/node.log'), 'utf8')), 'the node did not join by snapshot');
  await stop(chain, folder);
  await chain.jsonLater('storage', 'prune', folder, kPruneRisks);
  assert((await databasesOf(chain, folder)).length === 1, 'unused databases are left');
  await chain.jsonLater('storage', 'verify', folder);
  console.log('members on TiKV recovered from lost journals and a lost quorum, and joined by snapshot');
}

export async function removal(chain, cluster) {
  const folder = nodeFolder(chain, 0), copy = join(chain.dir, '../copy'), pruneTrade = ['--removed-group', 'trade'];
  await moveToTikv(chain, folder, cluster);
  chain.start();
  await chain.jsonLater('group', 'new', chain.dir, 'trade', '--no-proposal', '--web3');
  await stop(chain);
  cpSync(folder, copy, { recursive: true });
  expectOutput(/no removed group trade/, 'storage', 'prune', folder, ...pruneTrade);
  await start(chain);
  const url = `${chain.web3(0)}/groups/trade`, fields = { chainId: await rpc(url, 'eth_chainId'), to: accounts[9].address, gasLimit: 21_000 };
  const hash = await rpc(url, 'eth_sendRawTransaction', await accounts[8].signTransaction(fields));
  await until('a receipt', 120_000, () => rpc(url, 'eth_getTransactionReceipt', hash));
  await stop(chain);
  const currentCopy = join(chain.dir, '../current-copy');
  cpSync(folder, currentCopy, { recursive: true });
  for (const one of [copy, currentCopy, folder]) await chain.jsonLater('group', 'remove', one, 'trade', '--accept=outage');
  expectOutput(/may be in use/, 'storage', 'prune', copy, kPruneRisks, ...pruneTrade);
  expectOutput(/trade: the .* \(through block 1\), which has blocks[^]*data-loss --accept unseen-copy/, 'storage', 'prune', folder, ...pruneTrade);
  const prune = async (...args) => (await chain.jsonLater('storage', 'prune', folder, ...args)).deleted.length;
  const counts = [await prune(), await prune(kPruneRisks, ...pruneTrade), await prune(...pruneTrade)];
  assert(counts.join() === '0,1,0', `pruning deleted ${counts} databases`);
  await chain.jsonLater('group', 'recover', folder, 'trade');
  expectOutput(/lost or was pruned/, 'group', 'start', folder, 'trade');
  await start(chain);
  await pay(chain.web3(0));
  expectOutput(/group0[^]*INCOMPLETE: group trade was not backed up/, 'backup', folder, join(chain.dir, '../backup'));

  // A copy must not take the ledger over from the running original.
  rmSync(journalOf(currentCopy), { recursive: true });
  await Promise.all([['restore', join(chain.dir, '../backup'), currentCopy, '--accept=data-loss'], ['storage', 'move', copy, '--to', 'rocksdb']]
    .map(async command => assert(/a running node has it open/.test(await chain.jsonLater(...command).catch(error => error.message)), `${command} ran`)));
  await stop(chain);

  // The node goes on in a copy. The retired directory created the database, but lacks the later blocks.
  const retired = join(chain.dir, '../retired');
  renameSync(folder, retired);
  cpSync(retired, folder, { recursive: true });
  await start(chain);
  await pay(chain.web3(0));
  await stop(chain);
  rmSync(journalOf(retired), { recursive: true });
  await chain.jsonLater('restore', join(chain.dir, '../backup'), retired, '--accept=data-loss');
  expectOutput(/add --accept data-loss/, 'storage', 'prune', retired, '--accept=unseen-copy');
  await chain.jsonLater('storage', 'verify', folder, '--group', 'group0');
  console.log("a removed group's ledger is deleted only on request, and a copy or a retired directory of the node takes no ledger over");
}

// Only the mock can interrupt a deletion on demand.
export async function copies(chain, cluster) {
  const folder = nodeFolder(chain, 0), url = chain.web3(0), [backup, trial] = ['backup', 'trial'].map(name => join(chain.dir, '..', name));
  await moveToTikv(chain, folder, cluster);
  chain.start();
  await chain.jsonLater('backup', folder, backup, '--with-keys');
  await pay(url);
  const top = await heightAt(url);
  await stop(chain);
  const prefix = await prefixOf(chain, folder);

  // After a trial restore, the ledger that was opened last lacks the later blocks.
  await chain.jsonLater('restore', backup, trial, '--accept=data-loss');
  const trialPrefix = await prefixOf(chain, trial);
  rmSync(journalOf(folder), { recursive: true });
  expectOutput(/several ledgers/, 'storage', 'rebuild-journal', folder);
  expectOutput(/no ledger under hanse\/0\//, 'storage', 'rebuild-journal', folder, '--prefix', 'hanse/0/');
  const [rebuilt] = (await chain.jsonLater('storage', 'rebuild-journal', folder, '--prefix', prefix)).groups;
  assert(rebuilt.block_number === top, `the node resumes from block ${rebuilt.block_number} instead of ${top}`);

  // The mock gives the announcements, the entries and the catalog a store each. The deletion stops at the entries.
  await cluster.split([clusterKey(trialPrefix), clusterKey('hanse/o')]);
  editFile(join(folder, 'config.ini'), setKey('timeout_ms', 3000));
  await cluster.command('store 2 busy');
  expectOutput(/busy/, 'storage', 'prune', folder, '--accept=unseen-copy');
  await cluster.command('store 2 ok');
  const { deleted } = await chain.jsonLater('storage', 'prune', folder, '--accept=unseen-copy');
  assert(deleted.join() === trialPrefix, `the resumed pruning deleted ${deleted}`);
  console.log('a lost journal is not rebuilt from a trial restore, and interrupted pruning resumes');
}

// Only the mock can be slow or full on demand.
export async function limits(chain, cluster) {
  const folder = nodeFolder(chain, 0), url = chain.web3(0);
  await moveToTikv(chain, folder, cluster);
  await cluster.command('store 1 available 10');
  chain.start();
  await until('the node warns of a full store', 60_000, async () => /disk_room.*TiKV store/.test(await problemsOf(chain, 0)));
  await pay(url);

  // A read that takes longer than the heartbeat timeout must not cut the RPC service off from its node.
  await stop(chain);
  await start(chain);
  await cluster.set('store', 0, 'hang');
  const [block] = await Promise.all([rpc(url, 'eth_getBlockReceipts', '0x1').then(() => rpc(url, 'eth_getBlockByNumber', '0x1', false)),
    sleep(2000).then(() => cluster.set('store', 0, 'up'))]);
  assert(block.transactions.length === 1, JSON.stringify(block));

  for (const store of [0, 1, 2]) await cluster.command(`store ${store} full`);
  await pay(url);
  await until('the node names the full disk', 60_000, async () => /has a full disk.*adding a store/.test(await problemsOf(chain, 0)));
  for (const store of [0, 1, 2]) await cluster.command(`store ${store} ok`);
  await until('the node recovers', 60_000, async () => !/disk_failing/.test(await problemsOf(chain, 0)));
  console.log('a slow read, a nearly full store and a full one are survived and reported');
}
