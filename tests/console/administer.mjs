// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs administrative tasks against real nodes, from the page and through the API.
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { readdirSync, readFileSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { hanse, root, until } from '../e2e/harness/chain.mjs';
import { choose, go, look, press, see, shownFor, type, withBrowser } from './browser.mjs';
import { api, ask, saved, scratch, withChain } from './nodes.mjs';

const PASSWORD = 'rye and salt', EXIT_FAILED = 1, EXIT_USAGE = 2;
const SAMPLES = { name: `0x${'11'.repeat(20)}`, text: 'a=b:1', node: 'node1', service: 'rpc1', number: 2, flag: true };
const follow = (within, name) => within.getByRole('link', { name, exact: true }).first().click();

async function waitForJob(url, started) {
  await until('the job ends', 60_000, async () => (await api(url, 'task-jobs')).find(job => job.id === started.id).state !== 'running');
  return api(url, 'task-job', started);
}

async function runTask(url, name, given = {}, state = 'succeeded') {
  const job = await waitForJob(url, await api(url, 'start-task', { name, confirm: true, ...given }));
  assert.equal(job.state, state, `${name}: ${job.error}\n${job.output}`);
  assert.equal(job.verdict, state === 'succeeded' ? 'passed' : 'failed');
  return job;
}

async function submit(page, button = 'Run') {
  await press(page, button);
  await press(page.getByRole('dialog'), 'Confirm');
  const state = await page.locator('[data-job=succeeded], [data-job=failed]').getAttribute('data-job');
  const output = await shownFor(page, 'output');
  assert.equal(state, 'succeeded', output);
  return output;
}

// Returns requests with only the required parameters, with all parameters, and with each choice.
function sampleRequests({ name, parameters }) {
  const sampleOf = one => Array(one.is_list ? 2 : 1).fill(one.choices[0] ?? (one.name === 'expiry' ? '2h' : SAMPLES[one.type]));
  const request = (some, values = {}) => ({
    name,
    values: { ...Object.fromEntries(some.filter(one => !['upload', 'password'].includes(one.type)).map(one => [one.name, sampleOf(one)])), ...values },
    file: some.filter(one => one.type === 'upload').map(one => [one.name, '']),
  });
  const required = parameters.filter(one => one.is_required);
  const exclusive = [['voting_group', 'expiry'], ['no_proposal', 'expiry_blocks']];
  return [request(required), ...exclusive.map(omitted => request(parameters.filter(one => !omitted.includes(one.name)))),
    ...parameters.flatMap(one => one.choices.map(choice => request(required, { [one.name]: choice })))];
}

// The directory is replaced by one that cannot exist, so that each command fails after it has parsed its arguments.
async function checkTable(chain) {
  const url = chain.console(0), tasks = await api(url, 'tasks'), nowhere = join(saved('not-a-directory', ''), 'chain');
  const runNowhere = args => spawnSync(hanse, args.map(arg => arg.replace(chain.dir, nowhere)), { cwd: scratch, encoding: 'utf8' });
  const [titles, labels] = ['catalogue', 'labels'].map(name => readFileSync(join(root, `web/src/administration/${name}.ts`), 'utf8'));
  assert.equal(runNowhere(['doctor', chain.dir, '--unknown']).status, EXIT_USAGE);
  assert(tasks.length > 0);
  for (const task of tasks) {
    assert(titles.includes(`'${task.name}': {`), `${task.name} has no title`);
    for (const { name } of task.parameters) assert(labels.includes(` ${name}: {`), `${name} has no label`);
    for (const request of new Set(sampleRequests(task).map(one => JSON.stringify(one)))) {
      const { arguments: args } = await api(url, 'task-command', JSON.parse(request));
      if (task.parameters.some(one => one.type === 'password')) args.push('--password-file=/dev/stdin');
      const { status, stderr } = runNowhere(args);
      assert.equal(status, EXIT_FAILED, `hanse ${args.join(' ')}: ${stderr}`);
    }
  }
}

async function changeMembers(page, chain) {
  await page.goto(`${chain.console(0)}/#/group0/nodes`);
  await follow(page, 'Add a node');
  await submit(page);
  await go(page, 'group0/nodes');
  await follow(page, 'Promote');
  await submit(page);
  const members = async () => (await api(chain.console(0), 'status')).members;
  await until('three nodes seal', 30_000, async () => (await members()).filter(one => one.role === 'sealer').length === 3);
  await runTask(chain.console(0), 'node-remove', { values: { node: 'node2' } });
  await until('two nodes remain', 30_000, async () => (await members()).length === 2);
}

async function createGroup(page, chain) {
  await go(page, 'group0/groups');
  await type(page, 'Group ID (required)', '../trade');
  await see(page, 'Group ID: use only letters');
  await type(page, 'Group ID (required)', 'trade');
  await type(page, 'Local nodes', 'node0');
  await choose(page, 'Consensus', 'raft');
  await see(page, `hanse group new ${chain.dir} trade --consensus=raft --node=node0`);
  await submit(page, 'Create group');
  await see(page.locator('[data-group=trade]'), 'running');
  const [download] = await Promise.all([page.waitForEvent('download'), press(page, 'Download trade.genesis')]);
  await page.getByText('More options').click();
  await look(page, 'new-group');

  await follow(page, 'Join a group');
  await page.getByLabel('Genesis file (required)').setInputFiles(await download.path());
  await page.getByRole('button', { name: 'Remove', exact: true }).waitFor();
  await type(page, 'Local nodes', 'node1');
  await submit(page);
  assert((await api(chain.console(1), 'session')).groups.some(one => one.id === 'trade'));
  await follow(page, '← All tasks');
  await look(page, 'administration');
  await go(page, 'group0/governance');
  await see(page.locator('[data-effect]'), 'Create the group trade');
  await go(page, 'trade/administration?task=proposal-new');
  await see(page, '--group=trade');
}

async function withoutOptIn(page, chain) {
  const url = chain.console(1);
  await page.goto(`${url}/#/group0/administration?task=node-demote&node=node0`);
  await see(page, 'organisation = DIR');
  await see(page, 'hanse node demote DIR node0');
  await look(page, 'administration-disabled');
  assert.equal((await ask(url, 'start-task', { name: 'client-init', confirm: true })).status, 403);
  // This node is not a member of the new group, so it cannot tell whether its copy is current.
  const backup = await waitForJob(url, await api(url, 'start-task', { name: 'backup', confirm: true }));
  assert.deepEqual([backup.state, backup.verdict], ['failed', 'incomplete'], backup.output);
  assert.match(backup.output, /^INCOMPLETE: node1 trade: /m);
  await go(page, 'group0/administration');
  await see(page.locator('td .tag.warning'), 'Incomplete');
  assert.equal(readdirSync(join(chain.node(1), 'backups')).length, 1);
  assert.match((await runTask(url, 'group-usage', { values: { group: 'group0' } })).output, /group0/);
}

async function checkGuards(chain) {
  const url = chain.console(0), rejection = async given => (await ask(url, 'start-task', given)).answer.error.text;
  assert.match(await rejection({ name: 'chain-stop' }), /unknown task/);
  assert.match(await rejection({ name: 'node-add' }), /requires confirmation/);
  assert.match(await rejection({ name: 'node-remove', values: { node: 'node0' }, confirm: true }), /would stop this console/);

  // A proposal cannot be committed while the second sealer is stopped.
  chain.run('chain', 'stop', chain.node(1));
  const proposal = { name: 'proposal-new', values: { change: 'setting', arguments: ['tx_count_limit', 2000], force: true }, confirm: true };
  const started = await api(url, 'start-task', proposal);
  assert.match(await rejection(proposal), /still running/);
  await api(url, 'cancel-task', started);
  assert.match((await waitForJob(url, started)).error, /interrupted/);

  const { id } = await api(url, 'start-task', proposal);
  chain.run('chain', 'stop', chain.node(0));
  assert.match(chain.run('audit', 'search', chain.node(0), '--text', String(id)), /finish-task/, 'a shutdown records the outcome');
}

async function checkSecrets(chain) {
  const url = chain.console(0), caKey = join(chain.dir, 'ca/ca.key');
  await runTask(url, 'client-init');
  const added = await api(url, 'start-task', { name: 'client-add', values: { client: 'payments', role: 'app' }, confirm: true });
  await until('the job ends', 60_000, async () => (await api(url, 'task-jobs'))[0].state === 'succeeded');
  assert.equal(chain.json('console', chain.node(0), 'task-job', `id=${added.id}`).output, null, 'another administrator');
  const [apiKey] = /[\w-]{40,}/.exec((await api(url, 'task-job', added)).output);
  assert.equal((await api(url, 'task-job', added)).output, null, 'a second request');

  execFileSync('openssl', ['pkey', '-in', caKey, '-out', `${caKey}.new`, '-aes256', '-passout', `pass:${PASSWORD}`]);
  renameSync(`${caKey}.new`, caKey);
  const file = [['signing_request', (await runTask(url, 'certificate-request')).files['node.csr']]];
  await runTask(url, 'certificate-issue', { file }, 'failed');
  assert.equal((await ask(url, 'start-task', { name: 'certificate-renew', values: { password: PASSWORD }, confirm: true })).status, 400);
  const issued = await runTask(url, 'certificate-issue', { file, password: PASSWORD });
  await runTask(url, 'certificate-install', { file: [['certificate', issued.files['node.crt']]] });
  assert.deepEqual(readdirSync(join(chain.node(0), 'console/tasks')), []);

  const search = async () => (await api(url, 'audit-search', { count: 1000 })).items;
  const outcomes = async () => (await search()).filter(one => one.action === 'finish-task' && one.target === 'certificate-issue').map(one => one.outcome);
  await until('both outcomes are audited', 10_000, async () => (await outcomes()).join() === 'ok,failed');
  const audit = JSON.stringify([await search(), await api(url, 'audit', { count: 1000 })]);
  for (const secret of [apiKey, PASSWORD]) assert(!audit.includes(secret));
}

export async function run() {
  await withChain({ nodes: 2, room: 1, funded: false, args: ['--console', 'admin', '--console-organisation'] }, async chain => {
    chain.edit(1, text => text.replace(/^organisation = .*$/m, ''));
    chain.start();
    await checkTable(chain);
    await withBrowser(async newTab => {
      const page = await newTab();
      await changeMembers(page, chain);
      await createGroup(page, chain);
      await withoutOptIn(await newTab(), chain);
    });
    await checkSecrets(chain);
    await checkGuards(chain);
  });
}
