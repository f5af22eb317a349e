// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// ethers 6: accounts, every type of transaction, contracts, events, failures, fees, subscriptions.
import { accounts, ethers, rpc, until } from '../../../e2e/harness/chain.mjs';
import { show } from './checks.mjs';

const { Contract, ContractFactory, JsonRpcProvider, WebSocketProvider, ZeroAddress } = ethers;
const refused =
  (name, ...args) =>
  error =>
    error.code === 'CALL_EXCEPTION' &&
    error.revert?.name === name &&
    args.every((arg, i) => error.revert.args[i] === arg);

async function chainAndAccounts(check, { provider, chainId }) {
  check.equal('the chain id', (await provider.getNetwork()).chainId, BigInt(chainId));
  const number = await provider.getBlockNumber();
  check.ok('a block number', Number.isInteger(number), number);
  check.ok(
    'an account of the test mnemonic is funded',
    (await provider.getBalance(accounts[0].address)) > 9_000n * 10n ** 18n,
  );
  check.equal('nobody owns nothing', await provider.getBalance('0x00000000000000000000000000000000000000aa'), 0n);
  check.equal('an account has no code', await provider.getCode(accounts[0].address), '0x');
  const block = await provider.getBlock('latest');
  check.equal('the latest block has the number that was told', block.number, number);
  check.ok('its time is in seconds', Math.abs(block.timestamp - Date.now() / 1000) < 24 * 3600, block.timestamp);
  check.equal('a block is found by its hash', (await provider.getBlock(block.hash)).number, number);
  check.equal('a block of the future is none', await provider.getBlock(number + 1_000_000), null);
  check.equal('the first block', (await provider.getBlock(0)).number, 0);
  for (const tag of ['safe', 'finalized', 'pending'])
    check.ok(`a block that is ${tag}`, (await provider.getBlock(tag))?.number >= 0);
  const fees = await provider.getFeeData();
  check.equal(
    'gas is free, and ethers then signs legacy transactions',
    [fees.gasPrice, fees.maxPriorityFeePerGas, fees.maxFeePerGas],
    [0n, null, null],
  );
}

async function transactionsOfEveryType(check, { provider, wallet }) {
  const to = '0x00000000000000000000000000000000005ea1ed';
  const accessList = [{ address: to, storageKeys: [ethers.ZeroHash] }];
  const kinds = {
    legacy: { type: 0, gasPrice: 0n },
    'EIP-2930': { type: 1, gasPrice: 0n, accessList },
    'EIP-1559': { type: 2, maxFeePerGas: 0n, maxPriorityFeePerGas: 0n, accessList },
  };
  for (const [kind, fields] of Object.entries(kinds)) {
    const nonce = await wallet.getNonce(),
      before = await provider.getBalance(to);
    const sent = await wallet.sendTransaction({ to, value: 5n, ...fields });
    const receipt = await sent.wait();
    check.equal(`${kind}: succeeds`, receipt.status, 1);
    check.equal(
      `${kind}: its type in receipt and transaction`,
      [receipt.type, (await provider.getTransaction(sent.hash)).type],
      [fields.type, fields.type],
    );
    check.equal(`${kind}: gas used`, receipt.gasUsed, fields.accessList ? 25_300n : 21_000n);
    check.equal(`${kind}: price paid`, receipt.gasPrice, 0n);
    check.equal(`${kind}: the value moved`, (await provider.getBalance(to)) - before, 5n);
    check.equal(`${kind}: the nonce counts`, await wallet.getNonce(), nonce + 1);
    const read = await provider.getTransaction(sent.hash);
    check.equal(
      `${kind}: it is read as it was signed`,
      [ethers.Transaction.from(read).hash, read.from, read.nonce, read.value],
      [sent.hash, wallet.address, nonce, 5n],
    );
    check.ok(
      `${kind}: its block names it`,
      (await provider.getBlock(receipt.blockHash)).transactions.includes(sent.hash),
    );
  }
}

async function aContract(check, { provider, wallet, contracts, state }) {
  const factory = new ContractFactory(contracts.Probe.abi, contracts.Probe.bytecode, wallet);
  const nonce = await wallet.getNonce();
  const probe = (state.probe = await factory.deploy(7n, { value: 3n }));
  const receipt = await probe.deploymentTransaction().wait();
  check.equal(
    'its address is that of CREATE',
    receipt.contractAddress,
    ethers.getCreateAddress({ from: wallet.address, nonce }),
  );
  check.equal('the receipt names no receiver', receipt.to, null);
  check.ok('its code is there', (await provider.getCode(probe)).length > 1000);
  check.equal('it holds what came with it', await provider.getBalance(probe), 3n);
  check.equal('its first value', await probe.last(), 7n);
  check.equal('the block of its birth', await probe.born(), BigInt(receipt.blockNumber));
  check.equal('its storage', BigInt(await provider.getStorage(probe, 0)), 7n);
  check.equal(
    'gas of the deployment',
    receipt.gasUsed,
    await provider.estimateGas({ ...(await factory.getDeployTransaction(7n)), from: wallet.address, value: 3n }),
  );
  check.equal('a call that returns while it would write', await probe.store.staticCall(1n, 2n, ''), 0n);
  const seen = await probe.sees();
  check.equal(
    'what a call sees: chain and sender',
    [seen.chain, seen.sender],
    [(await provider.getNetwork()).chainId, wallet.address],
  );
  check.equal('what a call sees: the base fee', seen.baseFee, 0n);
  check.ok(
    'what a call sees: a time in seconds',
    Math.abs(Number(seen.time) - Date.now() / 1000) < 24 * 3600,
    seen.time,
  );
}

async function delegation(check, { provider, state }) {
  const account = accounts[4].connect(provider),
    { probe } = state,
    target = await probe.getAddress();
  const authorized = await account.authorize({ address: target, nonce: (await account.getNonce()) + 1 });
  const receipt = await (
    await account.sendTransaction({
      type: 4,
      to: account.address,
      data: probe.interface.encodeFunctionData('store', [1n, 42n, '']),
      authorizationList: [authorized],
      gasLimit: 200_000n,
      maxFeePerGas: 0n,
      maxPriorityFeePerGas: 0n,
    })
  ).wait();
  check.equal('its type', receipt.type, 4);
  check.equal(
    'its code names the contract',
    await provider.getCode(account),
    `0xef0100${target.slice(2).toLowerCase()}`,
  );
  check.equal('it stores as the contract does', await probe.attach(account).last(), 42n);
  check.equal('the event is its own', receipt.logs[0].address, account.address);
  const [entry] = (await provider.send('eth_getTransactionByHash', [receipt.hash])).authorizationList;
  check.equal(
    'the authorization is shown',
    [entry.address, Number(entry.nonce), Number(entry.chainId)],
    [target.toLowerCase(), Number(authorized.nonce), state.chainId],
  );
}

async function events(check, { provider, wallet, state }) {
  const { probe } = state;
  const first = await (await probe.store(1n, 11n, 'eleven')).wait();
  const second = await (await probe.store(2n, 22n, 'Zwölf ≠ 12 🚢')).wait();
  const [log] = second.logs;
  check.equal(
    'a log is decoded',
    [log.fragment.name, ...log.args],
    ['Stored', wallet.address, 2n, 22n, 'Zwölf ≠ 12 🚢'],
  );
  check.equal(
    'a log names its place',
    [log.blockNumber, log.blockHash, log.transactionHash, log.index, log.address],
    [second.blockNumber, second.blockHash, second.hash, 0, await probe.getAddress()],
  );
  const found = async (filter, from = first.blockNumber, to = 'latest') =>
    (await probe.queryFilter(filter, from, to)).map(each => each.args[1]);
  check.equal('all events', await found('Stored'), [1n, 2n]);
  check.equal('by an indexed field', await found(probe.filters.Stored(null, 2n)), [2n]);
  check.equal('by one of several', await found(probe.filters.Stored(null, [1n, 9n])), [1n]);
  check.equal('by a sender without any', await found(probe.filters.Stored(ZeroAddress)), []);
  check.equal('of one block', await found('Stored', second.blockNumber, second.blockNumber), [2n]);
  check.equal('by the hash of a block', (await provider.getLogs({ blockHash: first.blockHash })).length, 1);
  check.ok(
    'the blooms know the event',
    await Promise.all(
      [first, second].map(
        async ({ logsBloom, blockHash }) =>
          BigInt(logsBloom) !== 0n &&
          (await provider.send('eth_getBlockByHash', [blockHash, false])).logsBloom === logsBloom,
      ),
    ).then(all => all.every(Boolean)),
  );
  const paid = await (await wallet.sendTransaction({ to: probe, value: 9n })).wait();
  check.equal('a payment is taken', probe.interface.parseLog(paid.logs[0]).args.amount, 9n);
}

async function failures(check, { provider, wallet, state }) {
  const { probe } = state;
  const estimated = error => probe.interface.parseError(error.data)?.args[1] === 6n;
  await check.fails('an error of the contract in a call', probe.refuse(5n), refused('Refused', wallet.address, 5n));
  await check.fails('a reason in a call', probe.refuseWithReason(), error => error.reason === 'not today');
  await check.fails(
    'no reason in a call',
    probe.refuseSilently(),
    error => error.code === 'CALL_EXCEPTION' && error.data === '0x',
  );
  await check.fails('a division by zero', probe.divide(1n, 0n), /DIVIDE_BY_ZERO/);
  await check.fails('a failed assert', probe.check(1n), /ASSERT_FALSE/);
  await check.fails('an invalid instruction', probe.burn(), error => error.code === 'CALL_EXCEPTION');
  await check.fails('an estimate of what would fail', probe.storeThenFail.estimateGas(6n), estimated);
  await check.fails('a transaction that fails is not sent', probe.storeThenFail(6n), estimated);
  const before = await probe.last(),
    nonce = await wallet.getNonce();
  const forced = await probe.storeThenFail(6n, { gasLimit: 100_000n });
  await check.fails(
    'one that is sent all the same has a receipt that says so',
    forced.wait(),
    error => error.code === 'CALL_EXCEPTION' && error.receipt.status === 0,
  );
  check.equal('it changed nothing but the nonce', [await probe.last(), await wallet.getNonce()], [before, nonce + 1]);
  const send = fields =>
    wallet
      .signTransaction({
        type: 2,
        chainId: state.chainId,
        to: wallet.address,
        gasLimit: 21_000n,
        maxFeePerGas: 0n,
        maxPriorityFeePerGas: 0n,
        ...fields,
      })
      .then(raw => provider.broadcastTransaction(raw));
  await check.fails('a nonce that was used', send({ nonce }), error => error.code === 'NONCE_EXPIRED');
  await check.fails(
    'more value than there is',
    send({ nonce: nonce + 1, value: 10n ** 30n }),
    error => error.code === 'INSUFFICIENT_FUNDS',
  );
  await check.fails('too little gas', send({ nonce: nonce + 1, gasLimit: 20_000n }), /intrinsic gas too low/);
  await check.fails('another chain', send({ nonce: nonce + 1, chainId: 1 }), /invalid chain id/);
}

async function nonces(check, { provider, state }) {
  const wallet = accounts[3].connect(provider),
    nonce = await wallet.getNonce();
  const common = {
    type: 2,
    chainId: state.chainId,
    to: wallet.address,
    gasLimit: 21_000n,
    maxFeePerGas: 0n,
    maxPriorityFeePerGas: 0n,
  };
  const later = await provider.broadcastTransaction(await wallet.signTransaction({ ...common, nonce: nonce + 1 }));
  check.equal('one with a gap before it waits', await provider.getTransactionReceipt(later.hash), null);
  check.equal('one that waits is shown without a block', (await provider.getTransaction(later.hash)).blockNumber, null);
  check.equal(
    'the pending count ends before the gap',
    await provider.getTransactionCount(wallet.address, 'pending'),
    nonce,
  );
  const again = provider.broadcastTransaction(await wallet.signTransaction({ ...common, nonce: nonce + 1 }));
  check.equal('the same once more', await again.then(({ hash }) => hash).catch(({ code }) => code), later.hash);
  const free = provider.broadcastTransaction(await wallet.signTransaction({ ...common, nonce: nonce + 1, value: 7n }));
  check.equal('another call with the same fee', await free.catch(({ code }) => code), 'REPLACEMENT_UNDERPRICED');
  const dearer = await provider.broadcastTransaction(
    await wallet.signTransaction({
      ...common,
      nonce: nonce + 1,
      value: 1n,
      maxFeePerGas: 10n,
      maxPriorityFeePerGas: 10n,
    }),
  );
  await provider.broadcastTransaction(await wallet.signTransaction({ ...common, nonce }));
  // Not waitForTransaction: it wants one more block when this one is decided while it asks.
  let receipt;
  await until('the dearer one runs', 10_000, async () => (receipt = await provider.getTransactionReceipt(dearer.hash)));
  check.equal(
    'both run when the gap is filled, the dearer of two with one nonce',
    [receipt.status, await wallet.getNonce()],
    [1, nonce + 2],
  );
  check.equal('the replaced one is gone', await provider.getTransactionReceipt(later.hash), null);
}

// Sixty transactions of one sender, sent at once and in no order, to whichever node: they run by their nonces.
async function manyAtOnce(check, { provider, urls, state }) {
  const wallet = accounts[6],
    nonce = await provider.getTransactionCount(wallet.address);
  const to = await state.probe.getAddress(),
    abi = state.probe.interface;
  const raws = await Promise.all(
    Array.from({ length: 60 }, (_, i) =>
      wallet.signTransaction({
        type: 2,
        chainId: state.chainId,
        nonce: nonce + i,
        to,
        data: abi.encodeFunctionData('storeMany', [1000 + i, 1 + (i % 3)]),
        gasLimit: 200_000n,
        maxFeePerGas: 0n,
        maxPriorityFeePerGas: 0n,
      }),
    ),
  );
  const shuffled = raws.map((raw, i) => ({ raw, place: (i * 37) % 60 })).sort((a, b) => a.place - b.place);
  await Promise.all(shuffled.map(({ raw }, i) => rpc(urls[i % urls.length], 'eth_sendRawTransaction', raw)));
  const hashes = raws.map(raw => ethers.keccak256(raw)),
    other = urls.at(-1);
  await until('all are decided', 20_000, async () => await rpc(other, 'eth_getTransactionReceipt', hashes.at(-1)));
  const receipts = await Promise.all(hashes.map(hash => rpc(other, 'eth_getTransactionReceipt', hash)));
  check.equal('all succeed', new Set(receipts.map(each => each?.status)).size, 1);
  const places = receipts.map(each => Number(each.blockNumber) * 1000 + Number(each.transactionIndex));
  check.ok(
    'in the order of their nonces',
    places.every((place, i) => i === 0 || place > places[i - 1]),
    places,
  );
  let [sums, indices, told] = [true, true, true];
  for (const number of new Set(receipts.map(each => each.blockNumber))) {
    const inBlock = await rpc(other, 'eth_getBlockReceipts', number),
      logs = inBlock.flatMap(each => each.logs);
    const gas = inBlock.map(each => Number(each.gasUsed));
    sums &&= inBlock.every((each, i) => Number(each.cumulativeGasUsed) === gas.slice(0, i + 1).reduce((a, b) => a + b));
    indices &&= logs.every((log, i) => Number(log.logIndex) === i);
    const range = { fromBlock: number, toBlock: number };
    told &&= show(await rpc(other, 'eth_getLogs', range)) === show(logs);
  }
  check.ok('gas adds up within each block', sums);
  check.ok('logs are numbered through each block', indices);
  check.ok('a log query tells the same logs as the receipts', told);
}

async function oldBlocks(check, { provider, wallet, state }) {
  const { probe } = state;
  const first = await (await probe.store(50n, 1n, '')).wait(),
    second = await (await probe.store(50n, 2n, '')).wait();
  for (const tag of ['safe', 'finalized'])
    check.equal(`the newest block is ${tag}`, (await provider.getBlock(tag)).number, second.blockNumber);
  check.equal('a call', await probe.values(50n, { blockTag: first.blockNumber }), 1n);
  check.equal('a call at the newer one', await probe.values(50n, { blockTag: second.blockNumber }), 2n);
  check.equal('storage', BigInt(await provider.getStorage(probe, 0, first.blockNumber)), 1n);
  check.equal(
    'a nonce',
    (await provider.getTransactionCount(wallet.address, first.blockNumber)) + 1,
    await wallet.getNonce(),
  );
  check.equal('code before it was deployed', await provider.getCode(probe, Number(await probe.born()) - 1), '0x');
  check.equal(
    'what a call sees of it',
    (await probe.sees({ blockTag: first.blockNumber })).number,
    BigInt(first.blockNumber),
  );
  await check.fails('a block of the future', provider.getBalance(wallet.address, second.blockNumber + 1_000_000));
}

async function subscriptions(check, { ws, wallet, state }) {
  const socket = new WebSocketProvider(ws);
  socket.websocket.onerror = () => {};
  const seen = { blocks: [], pending: [], logs: [] };
  try {
    const probe = state.probe.connect(socket);
    await until('the socket opens', 3000, () => socket.websocket.readyState === 1);
    await socket.on('block', number => seen.blocks.push(number));
    await socket.on('pending', hash => seen.pending.push(hash));
    await probe.on(probe.filters.Stored(null, 77n), (...args) => seen.logs.push(args.at(-1).args.value));
    await socket.getBlockNumber(); // answered after the subscriptions before it
    await (await state.probe.store(76n, 1n, '')).wait();
    const { blockNumber, hash } = await (await state.probe.store(77n, 5n, '')).wait();
    await until(
      'all three tell',
      5000,
      () => seen.blocks.includes(blockNumber) && seen.pending.includes(hash) && seen.logs.length,
    ).catch(() => {});
    check.ok('a new block', seen.blocks.includes(blockNumber), seen.blocks);
    check.ok('a pending transaction', seen.pending.includes(hash), seen.pending);
    check.equal('the log that was asked for, and no other', seen.logs, [5n]);
  } finally {
    await socket.destroy().catch(() => {});
  }
}

export const sources = ['Probe.sol'];

export async function run(check, target) {
  const provider = new JsonRpcProvider(target.url, undefined, { cacheTimeout: -1, pollingInterval: 50 });
  const wallet = accounts[0].connect(provider);
  const place = { ...target, provider, wallet, state: { chainId: target.chainId } };
  const steps = {
    'the chain': chainAndAccounts,
    'a transfer': transactionsOfEveryType,
    'a contract': aContract,
    'an account with code (EIP-7702)': delegation,
    events,
    'a failure': failures,
    'a nonce': nonces,
    'many at once': manyAtOnce,
    'at an old block': oldBlocks,
    'a subscription tells': subscriptions,
  };
  try {
    for (const [name, step] of Object.entries(steps)) await check.step(name, () => step(check, place));
  } finally {
    provider.destroy();
  }
}
