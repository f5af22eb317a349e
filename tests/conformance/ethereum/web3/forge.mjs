// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// forge: deploys, runs a script that sends transactions, and runs tests over the state of the chain.
import { accounts, ethers, rpc } from '../../../e2e/harness/chain.mjs';
import { foundry } from './programs.mjs';

export const sources = ['Probe.sol'];

export async function run(check, { url, contracts, chainId }) {
  const me = accounts[0],
    key = ['--rpc-url', url, '--private-key', me.privateKey, '--broadcast'],
    abi = new ethers.Interface(contracts.Probe.abi);
  const forge = async (...args) => {
    const { code, out, err } = await foundry('forge', args, { ms: 300_000 });
    if (code !== 0)
      throw new Error(
        `${err}\n${out}`
          .trim()
          .split('\n')
          .filter(line => /rror|FAIL/.test(line))
          .join(' '),
      );
    return out;
  };
  const read = async (to, name, ...args) =>
    abi.decodeFunctionResult(
      name,
      await rpc(url, 'eth_call', { to, data: abi.encodeFunctionData(name, args) }, 'latest'),
    )[0];
  const call = async (to, name, ...args) => {
    const { code, out, err } = await foundry('cast', [
      'send',
      '--json',
      '--rpc-url',
      url,
      '--private-key',
      me.privateKey,
      to,
      ...args,
    ]);
    if (code !== 0) throw new Error(err);
    return JSON.parse(out)[name];
  };

  let probe;
  await check.step('create', async () => {
    const created = JSON.parse(
      await forge('create', 'contracts/Probe.sol:Probe', ...key, '--json', '--constructor-args', '5'),
    );
    probe = created.deployedTo;
    check.equal(
      'the contract is there, with its argument',
      [created.deployer, await read(probe, 'last')],
      [me.address, 5n],
    );
  });
  await check.step('script', async () => {
    const out = await forge('script', 'foundry/Deploy.s.sol', ...key);
    check.ok('all its transactions are done', /ONCHAIN EXECUTION COMPLETE & SUCCESSFUL/.test(out), out.slice(-300));
    const [, first] = out.match(/0: address (0x\w{40})/);
    check.equal('what it did is there', [await read(first, 'last'), await read(first, 'values', 1)], [77n, 77n]);
  });
  await check.step('test --fork-url', async () => {
    await call(probe, 'status', 'store(uint256,uint256,string)', '5', '21', '');
    await call(probe, 'status', '--value', '7');
    const { out } = await foundry('forge', ['test', '--fork-url', url, '--json', '--no-storage-caching'], {
      ms: 300_000,
      env: { PROBE: probe, CHAIN: String(chainId) },
    });
    const suites = JSON.parse(out.split('\n').findLast(line => line.startsWith('{')));
    const results = Object.values(suites).flatMap(suite => Object.entries(suite.test_results));
    if (results.length === 0) throw new Error('forge ran no test');
    for (const [name, { status, reason }] of results) check.note(name, status === 'Success', reason ?? undefined);
  });
}
