// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Exports with their positions and manifests, and the state and reports of a reconciliation.
import assert from 'node:assert/strict';
import { accounts, rpc, sleep, until } from '../../e2e/harness/chain.mjs';
import { digestsOf, json, kTimeoutMs, kWeb3, read, run, start, verifyExport, withReceiver, write } from './workspace.mjs';

const kSinks = { csv: 'csv', parquet: 'parquet', sqlite: 'export.db' }, kWebhookPort = 9003;
const kTablesFromState = ['coin_transfers', 'tokens']; // Their rows cannot be verified once the node has pruned a block's state.
const payee = accounts[5].address;
const mint = amount => json(`contract send Points mint ${payee} ${amount} --from test0`);

// Each export has the tables of a contract, and a mirror of the user tables.
export const fileExports = {
  create() {
    write('exported.abi', read('artifacts/Points.abi'));
    for (const [type, path] of Object.entries(kSinks)) {
      write(`${type}.ini`, `[sink]\ntype = ${type}\npath = ${path}\n[tables]\nuser_tables = all\n`
        + `[contract.points]\nabi = exported.abi\naddress = ${read('points.address')}\n`);
      run(`export run ${type}.ini --to-block latest`);
    }
  },
  read: () => Object.keys(kSinks).map(type => verifyExport(`${type}.ini`).rows),
  resume(rowCounts) {
    const tableFilesOf = directory => Object.entries(digestsOf(directory)).filter(([name]) => !name.startsWith('.hanse'));
    const stored = ['csv', 'parquet'].map(directory => ({ directory, files: tableFilesOf(directory) }));
    mint(1);
    run(['sql', "update stock set name = 'black tea' where id = 1", '--from', 'test0']);
    for (const [i, type] of Object.keys(kSinks).entries()) {
      run(`export run ${type}.ini --to-block latest`);
      const { rows, unchecked_tables: unchecked } = verifyExport(`${type}.ini`);
      assert(rows > rowCounts[i], `the ${type} export did not resume`);
      if (type === 'sqlite') assert.deepEqual(unchecked.filter(({ table }) => !kTablesFromState.includes(table)), []); // Only an SQL sink's mirror can be verified.
    }
    for (const { directory, files } of stored) {
      const digests = digestsOf(directory);
      assert.deepEqual(files.map(([name]) => [name, digests[name]]), files);
    }
  },
};

const messageOf = ({ headers, body }) => ({ id: headers['webhook-id'], body });
const deliverAll = () => withReceiver(kWebhookPort, 200, async requests => {
  const exporter = start('export run webhook.ini --to-block latest');
  assert.equal(await exporter.ended, 0, exporter.output);
  return requests.map(messageOf);
});

// The state directory has a request that the receiver rejected. It must be repeated with the same ID and body.
export const webhookExport = {
  async create() {
    write('webhook.secret', `whsec_${Buffer.alloc(32, 7).toString('base64')}\n`);
    write('webhook.ini', `[sink]\ntype = webhook\nurl = http://127.0.0.1:${kWebhookPort}/\nsecret_file = webhook.secret\n`);
    await deliverAll();
    run('transfer test8 1 --from test7');
    await withReceiver(kWebhookPort, 503, async requests => {
      const exporter = start('export run webhook.ini');
      await until('the exporter sends a request', kTimeoutMs, () => requests.length > 0);
      exporter.child.kill('SIGKILL');
      await exporter.ended;
      write('rejected.json', JSON.stringify(messageOf(requests[0])));
    });
  },
  async resume() {
    const messages = await deliverAll();
    assert.deepEqual(messages[0], JSON.parse(read('rejected.json')));
    const blocks = messages.flatMap(({ body }) => JSON.parse(body).data.changes).filter(({ table }) => table === 'blocks').map(({ key }) => key.block_number);
    const last = Number(await rpc(kWeb3, 'eth_blockNumber'));
    assert.deepEqual(blocks, Array.from({ length: last - blocks[0] + 1 }, (_, i) => blocks[0] + i));
  },
};

const kRules = `[reconcile]\ntime_zone = Europe/Berlin\nstate = bank.state\n[chain.only]\nto_address = ${payee}
[field.payee]\nfile = Wallet\nchain = to_address\n[amount]\nfile = Amount\nchain = amount\n[match.same_amount]\nkeys = payee, amount\n`;
const kReports = ['report.csv', 'report.xlsx', 'report.jsonl'];

// Reconciles a statement with these amounts, for the period from `from` so far.
async function reconcile(from, amounts, options, status) {
  write('statement.csv', `Wallet,Amount\n${amounts.map(amount => `${payee},${amount}\n`).join('')}`);
  await sleep(1000 - Date.now() % 1000); // The period ends at a whole second.
  const to = new Date().toISOString().replace(/\.\d+/, '');
  write('period-end', to);
  return json([...`reconcile rules.ini statement.csv --from ${from} --to ${to}`.split(' '), ...options], { status });
}

// The first period leaves 20 open on the chain and 30 open in the file. The second period has their counterparts.
export const reconciliation = {
  async create() {
    write('rules.ini', kRules);
    [10, 20].forEach(mint);
    const { differences } = await reconcile('2020-01-01', [10, 30], kReports.flatMap(name => ['--report', name]), 3);
    assert.equal(differences, 2);
  },
  read: () => kReports.map(name => json(`reconcile --preview ${name}`)),
  async resume() {
    mint(30);
    write('rules.ini', `${kRules}[amount]\ncurrency = none\n`); // The upgrade step for a file without a currency.
    const { carried, classes } = await reconcile(read('period-end'), [20], [], 0);
    assert.deepEqual([carried.file.sum, carried.chain.sum], ['30', '20']);
    assert.equal(classes.find(one => one.class === 'matched').file.sum, '50');
  },
};
