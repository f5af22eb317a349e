// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The console's sessions, saved and verified contracts, receivers and exporters, and its index of calls and token balances.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { createHmac } from 'node:crypto';
import { accounts, post, rpc, until } from '../../e2e/harness/chain.mjs';
import { json, kConsole, kTimeoutMs, kWeb3, read, run, start, withReceiver, write } from './workspace.mjs';

const kLogin = { name: 'bob', password: 'herring and salt' }, kReceiverPort = 9001, kReceiverSecret = 'SEC-herring';
const kPayee = `0x${'cd'.repeat(20)}`, kSaved = `0x${'ef'.repeat(20)}`;
const call = command => json(`console chain/node0 ${command}`);

function waitForIndex() {
  return until('the index has caught up', kTimeoutMs, async () => call('tokens').last_block === Number(await rpc(kWeb3, 'eth_blockNumber')));
}

async function createSession() {
  run(`console chain/node0 save-user name=${kLogin.name} role=developer password=-`, { input: `${kLogin.password}\n`.repeat(2) });
  write('session.token', JSON.parse((await post(`${kConsole}/api/v1/login`, JSON.stringify(kLogin), kTimeoutMs)).text).token);
  // A session lasts at most a year, and the archive must last longer.
  execFileSync('sqlite3', ['-cmd', '.timeout 10000', 'chain/node0/console/console.db', `UPDATE sessions SET until_ms = ${Date.UTC(2100)}`]);
}

// The internal call ends up outside the node's state history, so an index that was rebuilt instead of opened lacks it.
async function createInternalCall() {
  run(`contract send Points forward ${kPayee} --value 3 --from test0`);
  await waitForIndex();
  for (let i = 0; i < 40; i++) run('transfer test8 1 --from test7');
  await waitForIndex();
  assert.equal(call(`transactions address=${kPayee}`).items.length, 1);
}

async function checkReceiverSecret(requests) {
  const test = start('console chain/node0 test-receiver name=chat');
  assert.equal(await test.ended, 0, test.output);
  await until('the receiver gets a message', kTimeoutMs, () => requests.length > 0);
  const query = new URL(requests[0].url, kConsole).searchParams;
  assert.equal(query.get('sign'), createHmac('sha256', kReceiverSecret).update(`${query.get('timestamp')}\n${kReceiverSecret}`).digest('base64'));
}

export const webConsole = {
  async create() {
    await createSession();
    call(`verify-contract address=${read('points.address')} name=Points compiler=${call('compilers')[0]} input=@artifacts/verification/input.json`);
    call(`save-contract address=${kSaved} abi=@artifacts/Points.abi label=Saved`);
    call(`save-receiver name=chat kind=dingtalk level=error url=http://127.0.0.1:${kReceiverPort}/robot secret=${kReceiverSecret}`);
    call('save-exporter name=reports url=http://127.0.0.1:9002');
    await createInternalCall();
  },
  async read() {
    await waitForIndex();
    const points = read('points.address'), session = await fetch(`${kConsole}/api/v1/session`, { headers: { authorization: `Bearer ${read('session.token')}` } });
    const { name, role } = await session.json();
    assert.equal(name, kLogin.name, 'the session is not valid');
    return {
      role,
      verified: call(`verified-source address=${points}`),
      saved: call(`contract address=${kSaved}`),
      receivers: call('receivers').map(one => [one.name, one.kind, one.url, one.level]),
      exporters: call('exporters').map(one => [one.name, one.url]),
      internalCalls: call(`transactions address=${kPayee}`),
      tokens: call('tokens'),
      holders: call(`holders address=${points}`),
    };
  },
  async resume() {
    await withReceiver(kReceiverPort, 200, checkReceiverSecret);
    run(`contract send Points mint ${accounts[1].address} 289 --from test0`);
    await waitForIndex();
    assert.equal(call(`holdings address=${accounts[1].address}`).items[0].amount, '5000');
  },
};
