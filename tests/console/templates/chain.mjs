// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a story does with the development chain. The node signs, and a transaction is in a block when its hash is answered.
import assert from 'node:assert/strict';
import { accounts, ethers } from '../../e2e/harness/chain.mjs';

// Ann deploys every contract.
export const [ann, bob, cai, dan, eve] = accounts.map(account => account.address);
export const hour = 3600;
export const { ZeroAddress: nobody, id: hashOf } = ethers;
export const { equal } = assert;

export function connect(url, contracts) {
  const options = { staticNetwork: true, pollingInterval: 10, cacheTimeout: -1, batchMaxCount: 1 };
  const provider = new ethers.JsonRpcProvider(url, 20200, options);
  const errors = Object.values(contracts).flatMap(({ abi }) => abi.filter(entry => entry.type === 'error'));
  const allErrors = new ethers.Interface(errors);

  async function transact(from, request) {
    await provider.call({ ...request, from });   // A refusal shows here, with its data.
    const hash = await provider.send('eth_sendTransaction', [provider.getRpcTransaction({ ...request, from })]);
    const receipt = await provider.getTransactionReceipt(hash);
    equal(receipt.status, 1);
    return receipt;
  }

  const chain = {
    provider,
    deployed: new Set(),
    refusals: 0,
    at: (name, address) => new ethers.Contract(address, contracts[name].abi, provider),
    pay: (from, to, value) => transact(from, { to, value }),
    now: async () => (await provider.getBlock('latest')).timestamp,

    async deploy(name, ...args) {
      const factory = new ethers.ContractFactory(contracts[name].abi, contracts[name].evm.bytecode.object);
      const receipt = await transact(ann, await factory.getDeployTransaction(...args));
      chain.deployed.add(name);
      return chain.at(name, receipt.contractAddress);
    },
    // Answers the arguments of the events by their names.
    async send(from, method, ...args) {
      const { logs } = await transact(from, await method.populateTransaction(...args));
      const events = logs.map(log => method._contract.interface.parseLog(log)).filter(Boolean);
      return Object.fromEntries(events.map(event => [event.name, event.args.toArray(true)]));
    },
    // `reason` is the name of a custom error or the text of a `require`.
    async fails(reason, attempt) {
      await assert.rejects(attempt, error => {
        const parsed = error.data?.length >= 10 && allErrors.parseError(error.data);
        if (!parsed) throw error;
        equal(parsed.name === 'Error' ? parsed.args[0] : parsed.name, reason);
        return true;
      }, reason);
      chain.refusals++;
    },
    refuses: (reason, from, method, ...args) => chain.fails(reason, chain.send(from, method, ...args)),
    // The coins that the sender gains by a transaction; gas is free.
    async gain(from, method, ...args) {
      const before = await provider.getBalance(from);
      await chain.send(from, method, ...args);
      return await provider.getBalance(from) - before;
    },
    async wait(seconds) {
      await provider.send('evm_increaseTime', [seconds]);
      await provider.send('evm_mine', []);
    },
  };
  return chain;
}
