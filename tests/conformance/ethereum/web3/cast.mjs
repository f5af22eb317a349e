// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// cast: what one types by hand to look at a chain and to send something.
import { accounts, ethers } from '../../../e2e/harness/chain.mjs';
import { foundry } from './programs.mjs';

export const sources = ['Probe.sol'];

const [me, other] = accounts,
  someone = '0x0000000000000000000000000000000000c0ffee';

export async function run(check, { url, contracts }) {
  // Its output without colours, or what it says when it fails.
  const cast = async (...args) => {
    const { code, out, err } = await foundry('cast', args, { env: { ETH_RPC_URL: url } });
    if (code !== 0) throw new Error(err.replaceAll('\n', ' '));
    return out;
  };
  const send = async (...args) => JSON.parse(await cast('send', '--private-key', me.privateKey, '--json', ...args));
  const is = async (fact, expected, ...args) =>
    check.equal(fact, await cast(...args).catch(error => error.message), expected);
  let probe, stored;

  await check.step('the chain', async () => {
    await is('its id', '20200', 'chain-id');
    const number = await cast('block-number');
    await is('the latest block', number, 'block', 'latest', '--field', 'number');
    check.ok('its age is a date', !Number.isNaN(Date.parse((await cast('age')).replace(/ UTC.*/, ''))));
    check.ok('who answers', /\d/.test(await cast('client')));
    await is('the base fee', '0', 'base-fee');
    await is('an account without code', '0x', 'code', someone);
    check.equal('a balance in coins', Math.round(Number(await cast('balance', '--ether', other.address)) / 1000), 10);
  });
  await check.step('sending', async () => {
    const created = await send('--create', contracts.Probe.bytecode, 'constructor(uint256)', '3');
    probe = created.contractAddress;
    check.equal(
      'a contract',
      [created.status, probe.toLowerCase()],
      [
        '0x1',
        ethers
          .getCreateAddress({ from: me.address, nonce: Number(await cast('tx', created.transactionHash, 'nonce')) })
          .toLowerCase(),
      ],
    );
    stored = await send(probe, 'store(uint256,uint256,string)', '5', '21', 'cast');
    check.equal('a call', [stored.status, stored.logs.length], ['0x1', 1]);
    check.equal('a coin', (await send(probe, '--value', '7')).status, '0x1');
    check.equal('a legacy transaction', (await send(someone, '--value', '1', '--legacy')).type, '0x0');
    check.equal(
      'one with an access list',
      (await send(probe, 'store(uint256,uint256,string)', '5', '21', '', '--access-list')).status,
      '0x1',
    );
    check.equal(
      'a signed one',
      JSON.parse(await cast('publish', await cast('mktx', '--private-key', me.privateKey, someone, '--value', '1')))
        .status,
      '0x1',
    );
    await check.fails('one that would fail', send(probe, 'refuse(uint256)', '1'), /revert/);
  });
  await check.step('reading', async () => {
    await is('a value', '21', 'call', probe, 'last()(uint256)');
    await is('a slot', `0x${'15'.padStart(64, '0')}`, 'storage', probe, '0');
    await is('a balance', '7', 'balance', probe);
    check.ok('the size of its code', Number(await cast('codesize', probe)) > 1000);
    check.equal(
      'a receipt',
      JSON.parse(await cast('receipt', stored.transactionHash, '--json')).blockHash,
      stored.blockHash,
    );
    check.equal(
      'logs by event and field',
      JSON.parse(
        await cast(
          'logs',
          '--json',
          '--from-block',
          String(Number(stored.blockNumber)),
          '--to-block',
          String(Number(stored.blockNumber)),
          '--address',
          probe,
          'Stored(address indexed by, uint256 indexed key, uint256 value, string note)',
          me.address,
          '5',
        ),
      ).length,
      1,
    );
    check.equal(
      'the nonce',
      Number(await cast('nonce', me.address)),
      Number(await cast('rpc', 'eth_getTransactionCount', me.address, 'latest').then(JSON.parse)),
    );
    await check.fails('an error, by name', cast('call', probe, 'refuse(uint256)', '4'), /revert/);
    check.ok(
      'an estimate',
      Number(await cast('estimate', '--from', me.address, probe, 'store(uint256,uint256,string)', '6', '1', '')) >
        40_000,
    );
    await is('a block by its hash', String(Number(stored.blockNumber)), 'block', stored.blockHash, '--field', 'number');
  });
  await check.step('at an old block', async () => {
    await is('a value', '3', 'call', '--block', String(Number(stored.blockNumber) - 1), probe, 'last()(uint256)');
    await is('a balance', '0', 'balance', '--block', String(Number(stored.blockNumber)), probe);
  });
  await check.step('a closer look', async () => {
    check.ok(
      'a transaction runs again, traced', // an event has its name where cast met it before
      /emit (Stored|topic 0: 0x)[^]*successfully/.test(await cast('run', '--quick', '--no-rate-limit', stored.transactionHash)),
    );
    check.ok(
      'an access list',
      /storageKeys|keys/i.test(
        await cast('access-list', '--from', me.address, probe, 'store(uint256,uint256,string)', '6', '1', ''),
      ),
    );
    check.ok('the pool', /pending/.test(await cast('tx-pool', 'status')));
  });
}
