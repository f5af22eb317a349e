// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// viem 2: its clients, typed contracts, simulation before writing, watching, and the actions that only it has.
import { until } from '../../../e2e/harness/chain.mjs';
import {
  BaseError,
  ContractFunctionRevertedError,
  createPublicClient,
  createWalletClient,
  defineChain,
  encodeFunctionData,
  erc20Abi,
  getContract,
  hashTypedData,
  http,
  parseEther,
  parseEventLogs,
  recoverTypedDataAddress,
  webSocket,
} from 'viem';
import { mnemonicToAccount } from 'viem/accounts';

const account = index =>
  mnemonicToAccount('test test test test test test test test test test test junk', { addressIndex: index });
const revertOf = error =>
  error instanceof BaseError && error.walk(each => each instanceof ContractFunctionRevertedError)?.data;

async function clientBasics(check, { client, wallet }) {
  check.equal('the chain id', await client.getChainId(), 20200);
  check.ok('the balance', (await client.getBalance({ address: wallet.account.address })) > parseEther('9000'));
  const block = await client.getBlock({ includeTransactions: true });
  check.equal('the latest block', block.number, await client.getBlockNumber({ cacheTime: 0 }));
  check.equal('a price of zero', await client.getGasPrice(), 0n);
  const fees = await client.estimateFeesPerGas();
  check.equal('the highest fee is the tip, since the base fee is zero', fees.maxFeePerGas, fees.maxPriorityFeePerGas);
  const history = await client.getFeeHistory({ blockCount: 3, rewardPercentiles: [25, 75] });
  check.equal(
    'the fee history ends with the next block',
    history.baseFeePerGas.length,
    history.gasUsedRatio.length + 1,
  );
  check.equal(
    'a block of the future is an error that is named',
    await client.getBlock({ blockNumber: 10n ** 9n }).catch(error => error.name),
    'BlockNotFoundError',
  );
  check.equal(
    'a transaction that nobody sent',
    await client.getTransaction({ hash: `0x${'12'.repeat(32)}` }).catch(error => error.name),
    'TransactionNotFoundError',
  );
  check.equal(
    'its receipt',
    await client.getTransactionReceipt({ hash: `0x${'12'.repeat(32)}` }).catch(error => error.name),
    'TransactionReceiptNotFoundError',
  );
}

async function transfers(check, { client, wallet }) {
  const to = '0x00000000000000000000000000000000000a11ce',
    before = await client.getBalance({ address: to });
  for (const fields of [
    { type: 'legacy', gasPrice: 0n },
    { type: 'eip2930', gasPrice: 0n, accessList: [{ address: to, storageKeys: [] }] },
    { type: 'eip1559', maxFeePerGas: 0n, maxPriorityFeePerGas: 0n },
  ]) {
    const receipt = await client.waitForTransactionReceipt({
      hash: await wallet.sendTransaction({ to, value: 1n, ...fields }),
    });
    check.equal(`${fields.type}: status and type`, [receipt.status, receipt.type], ['success', fields.type]);
  }
  check.equal('they arrived', (await client.getBalance({ address: to })) - before, 3n);
  const request = await wallet.prepareTransactionRequest({ to, value: 1n });
  check.equal(
    'what viem fills in by itself',
    [request.type, request.gas, request.nonce],
    ['eip1559', 21_000n, await client.getTransactionCount({ address: wallet.account.address })],
  );
  const hash = await wallet.sendRawTransaction({ serializedTransaction: await wallet.signTransaction(request) });
  check.equal(
    'and it is taken',
    (await client.waitForTransactionReceipt({ hash, confirmations: 1 })).status,
    'success',
  );
  check.equal('confirmations are counted', await client.getTransactionConfirmations({ hash }), 1n);
}

async function contractOf(check, place) {
  const {
      client,
      wallet,
      contracts: { Probe },
    } = place,
    { abi } = Probe;
  const receipt = await client.waitForTransactionReceipt({
    hash: await wallet.deployContract({ ...Probe, args: [5n] }),
  });
  const address = receipt.contractAddress,
    probe = (place.probe = getContract({ address, abi, client: { public: client, wallet } }));
  check.equal('a deployed one is read', await probe.read.last(), 5n);
  const { request, result } = await client.simulateContract({
    address,
    abi,
    functionName: 'store',
    args: [3n, 4n, 'vier'],
    account: wallet.account,
  });
  check.equal('a simulation answers and writes nothing', [result, await probe.read.last()], [0n, 5n]);
  const stored = await client.waitForTransactionReceipt({ hash: await wallet.writeContract(request) });
  check.equal('what was simulated runs', await probe.read.values([3n]), 4n);
  const [event] = parseEventLogs({ abi, logs: stored.logs });
  check.equal(
    'its event',
    [event.eventName, event.args],
    ['Stored', { by: wallet.account.address, key: 3n, value: 4n, note: 'vier' }],
  );
  check.equal(
    'found by its indexed field',
    (
      await client.getContractEvents({
        address,
        abi,
        eventName: 'Stored',
        args: { key: 3n },
        fromBlock: stored.blockNumber,
      })
    ).length,
    1,
  );
  check.equal(
    'not found by another',
    (
      await client.getContractEvents({
        address,
        abi,
        eventName: 'Stored',
        args: { key: 4n },
        fromBlock: stored.blockNumber,
      })
    ).length,
    0,
  );
  check.equal('storage', BigInt(await client.getStorageAt({ address, slot: '0x0' })), 4n);
  const refused = revertOf(await probe.read.refuse([9n], { account: wallet.account }).catch(error => error));
  check.equal('its error is decoded', [refused?.errorName, refused?.args], ['Refused', [wallet.account.address, 9n]]);
  check.equal('a reason', revertOf(await probe.read.refuseWithReason().catch(error => error))?.args, ['not today']);
  check.equal('a panic', revertOf(await probe.read.divide([1n, 0n]).catch(error => error))?.args, [0x12n]);
  check.equal(
    'an estimate of what fails',
    revertOf(await probe.estimateGas.refuse([9n], { account: wallet.account }).catch(error => error))?.errorName,
    'Refused',
  );
  check.ok(
    'an estimate of what works',
    (await probe.estimateGas.store([3n, 5n, ''], { account: wallet.account })) > 21_000n,
  );
}

async function calls(check, { client, wallet, probe }) {
  const { address, abi } = probe,
    nobody = '0x00000000000000000000000000000000000000bb';
  check.equal(
    "with an account's balance set",
    (await client.call({ account: nobody, to: address, value: 5n, stateOverride: [{ address: nobody, balance: 5n }] }))
      .data,
    undefined,
  );
  check.equal(
    'with code that is set',
    BigInt(
      (await client.call({ to: nobody, stateOverride: [{ address: nobody, code: '0x602a60005260206000f3' }] })).data,
    ),
    42n,
  );
  check.equal(
    'of code that is deployed nowhere',
    BigInt((await client.call({ code: '0x69602a60005260206000f3600052600a6016f3', data: '0x' })).data),
    42n,
  );
  const blocks = await client.simulateBlocks({
    blocks: [
      {
        calls: [
          { account: wallet.account, to: address, abi, functionName: 'store', args: [1n, 8n, ''] },
          { to: address, abi, functionName: 'last' },
        ],
      },
    ],
  });
  check.equal('two in a simulated block', [blocks[0].calls[0].status, blocks[0].calls[1].result], ['success', 8n]);
  const { accessList } = await client.createAccessList({
    account: wallet.account,
    to: address,
    data: encodeFunctionData({ abi, functionName: 'store', args: [1n, 8n, ''] }),
  });
  check.equal('an access list', accessList[0].storageKeys.length, 2);
}

async function filters(check, { client, wallet, probe }) {
  const blocks = await client.createBlockFilter(),
    events = await client.createContractEventFilter({ address: probe.address, abi: probe.abi, eventName: 'Stored' });
  const receipt = await client.waitForTransactionReceipt({ hash: await probe.write.store([6n, 7n, '']) });
  check.equal('a block', await client.getFilterChanges({ filter: blocks }), [receipt.blockHash]);
  check.equal(
    'an event',
    (await client.getFilterChanges({ filter: events })).map(each => each.args.value),
    [7n],
  );
  check.equal('all its logs', (await client.getFilterLogs({ filter: events })).length >= 1, true);
  check.equal('removed', await client.uninstallFilter({ filter: blocks }), true);
}

async function watching(check, { ws, chain, probe }) {
  const client = createPublicClient({
    chain,
    transport: webSocket(ws, { reconnect: false, retryCount: 0, timeout: 3000 }),
  });
  const blocks = [],
    events = [],
    stops = [];
  try {
    check.equal('a request', await client.getChainId(), 20200);
    stops.push(
      client.watchBlocks({ onBlock: block => blocks.push(block.number), onError: () => {} }),
      client.watchContractEvent({
        address: probe.address,
        abi: probe.abi,
        eventName: 'Stored',
        onLogs: logs => events.push(...logs.map(each => each.args.value)),
        onError: () => {},
      }),
    );
    await client.getChainId();
    await new Promise(done => setTimeout(done, 200));
    await probe.write.store([6n, 88n, '']);
    await until('both tell', 5000, () => blocks.length && events.length).catch(() => {});
    check.ok('new blocks', blocks.length > 0);
    check.equal('events', events, [88n]);
  } finally {
    for (const stop of stops) stop();
    await client.transport
      .getRpcClient()
      .then(socket => socket.close())
      .catch(() => {});
  }
}

async function typedData(check, { client, wallet, contracts: { Token } }) {
  const { contractAddress: address } = await client.waitForTransactionReceipt({
    hash: await wallet.deployContract({ ...Token, args: [1000n] }),
  });
  const owner = wallet.account,
    spender = account(6),
    abi = Token.abi;
  const message = { owner: owner.address, spender: spender.address, value: 300n, nonce: 0n, deadline: 2n ** 40n };
  const permit = {
    domain: { name: 'Hanse Thaler', version: '1', chainId: 20200, verifyingContract: address },
    primaryType: 'Permit',
    message,
    types: {
      Permit: [
        ['owner', 'address'],
        ['spender', 'address'],
        ['value', 'uint256'],
        ['nonce', 'uint256'],
        ['deadline', 'uint256'],
      ].map(([name, type]) => ({ name, type })),
    },
  };
  const signature = await owner.signTypedData(permit);
  check.equal('the signer is recovered', await recoverTypedDataAddress({ ...permit, signature }), owner.address);
  check.ok(
    'the chain verifies it',
    await client.verifyTypedData({ ...permit, address: owner.address, signature }),
    hashTypedData(permit),
  );
  const [r, s, v] = [signature.slice(0, 66), `0x${signature.slice(66, 130)}`, parseInt(signature.slice(130), 16)];
  await client.waitForTransactionReceipt({
    hash: await wallet.writeContract({
      address,
      abi,
      functionName: 'permit',
      args: [message.owner, message.spender, 300n, message.deadline, v, r, s],
    }),
  });
  check.equal(
    'a permit allows what it says',
    await client.readContract({
      address,
      abi: erc20Abi,
      functionName: 'allowance',
      args: [owner.address, spender.address],
    }),
    300n,
  );
}

export const sources = ['Probe.sol', 'Token.sol'];

export async function run(check, target) {
  const chain = defineChain({
    id: target.chainId,
    name: target.name,
    nativeCurrency: { name: 'Coin', symbol: 'HC', decimals: 18 },
    rpcUrls: { default: { http: [target.url] } },
  });
  const options = { chain, transport: http(target.url, { retryCount: 0 }), pollingInterval: 50, cacheTime: 0 };
  const place = {
    ...target,
    chain,
    client: createPublicClient(options),
    wallet: createWalletClient({ ...options, account: account(5) }),
  };
  const steps = {
    client: clientBasics,
    'a transfer': transfers,
    'a contract': contractOf,
    'typed data': typedData,
    'a call': calls,
    'a filter tells': filters,
    'a WebSocket tells': watching,
  };
  for (const [name, step] of Object.entries(steps)) await check.step(name, () => step(check, place));
}
