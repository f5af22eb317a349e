// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Exports Solidity contracts: a proxy, factories of factories, overloads, tokens, and ABIs that are added later.
import { deepStrictEqual } from 'node:assert';
import { scenario } from '../harness/runner.mjs';
import { artifacts, contractAt, deploy, orderedRows, sender, viem } from './mapped.mjs';

async function populate(url) {
  const first = await deploy(url, 'Bank');
  const second = await deploy(url, 'BankV2');
  const bank = contractAt(url, 'BankV2', (await deploy(url, 'BankProxy', first.address)).address);
  const { logs } = await bank.call('open', 10n);
  const vault = contractAt(url, 'Vault', logs[0].address);
  await first.call('open', 666n); // This factory is not configured.
  await vault.call('deposit', 11n);
  await vault.call('deposit', 0n);
  await bank.call('upgrade', second.address);
  await bank.call('pay', 2n);
  await bank.call('pay', 3n, 'rent');
  await deploy(url, 'Coin');
  await deploy(url, 'Deed');
  await deploy(url, 'Items', [1n, 2n], [10n, 20n]);
  return { first, second, bank, vault, branch: logs[1].address };
}

async function assertRows(exported, table, columns, expected) {
  const rows = (await orderedRows(exported, table)).map(row => columns.map(column => String(row[column])).join(' '));
  deepStrictEqual({ table, rows }, { table, rows: expected });
}

async function checkFixedTables(exported, { first, second, bank, vault, branch }) {
  await assertRows(exported, 'proxy_upgrades', ['proxy_address', 'kind', 'new_address'],
    [first, second].map(({ address }) => `${bank.address} implementation ${address}`));
  await assertRows(exported, 'token_transfers', ['standard', 'token_id', 'amount', 'from_address', 'to_address'],
    [`erc20 null ${viem.maxUint256}`, 'erc721 7 1', 'erc1155 8 80', 'erc1155 1 10', 'erc1155 2 20']
      .map(row => `${row} ${viem.zeroAddress} ${sender}`));
  const contracts = await orderedRows(exported, 'contracts');
  deepStrictEqual(contracts.map(row => row.factory_address),
    [null, null, null, branch, bank.address, null, null, null]);
  deepStrictEqual(contracts[3].contract_address, vault.address);
  const failures = (await exported.rows('receipts')).filter(row => row.success === 'false');
  deepStrictEqual(failures.map(row => row.revert_reason), ['no amount']);
}

async function checkSink(context, sink, chain) {
  const contracts = await populate(chain.url);
  const { bank, vault } = contracts;
  const section = ['[contract.bank]', `address = ${bank.address}`];
  const exported = await context.newExport(sink, {
    source: chain.source,
    mapping: ['[tables]', 'token_transfers = false', ...section, 'abi = Bank.json'],
  });
  for (const [name, artifact] of Object.entries(artifacts)) exported.write(`${name}.json`, JSON.stringify(artifact));
  await exported.catchUp();

  exported.configure({
    mapping: [
      ...section, 'abi = BankV2.json, Bank.json',
      '[contract.branch]', 'signatures = event VaultOpened(address vault)', 'factory = bank.BranchOpened.branch',
      '[contract.vault]', 'abi = Vault.json', 'factory = branch.VaultOpened.vault',
      '[contract.coin]', 'abi = Coin.json', 'address = any', 'events = Transfer', 'methods = none',
    ],
  });
  await exported.json('run', '--to-block', '5'); // The backfill stops after it has found the children.
  await bank.call('pay', 4n);
  await vault.call('deposit', 12n);
  await exported.catchUp();

  const suffix = signature => viem.toFunctionSelector(signature).slice(2);
  await assertRows(exported, 'bank_evt_paid', ['amount'], ['1', '2', '4']);
  await assertRows(exported, `bank_evt_paid_${suffix('Paid(uint256,string)')}`, ['cents', 'memo'], ['3 rent']);
  await assertRows(exported, `bank_call_pay_${suffix('pay(uint256,string)')}`, ['_sender', 'memo'], [`${sender} rent`]);
  await assertRows(exported, 'vault_evt_deposited', ['amount'], ['10', '11', '12']);
  await assertRows(exported, 'vault_call_deposit', ['amount', '_success', 'output_doubled'],
    ['11 true 22', '0 false null', '12 true 24']);
  await assertRows(exported, 'coin_evt_transfer', ['to', 'value'], [`${sender} ${viem.maxUint256}`]);
  await checkFixedTables(exported, contracts);
  if (sink !== 'kafka' && sink !== 'webhook') await exported.json('verify');
}

export default async function (context) {
  // The mapping does not depend on the sink, so the other sinks run only if --sinks names them.
  for (const sink of process.argv.includes('--sinks') ? context.sinks : ['sqlite']) {
    await scenario(`${sink}: proxies, factories, overloads and later ABIs are exported once`, async () => {
      const chain = await context.startDevChain();
      await checkSink(context, sink, chain);
      await chain.stop();
    });
  }
}
