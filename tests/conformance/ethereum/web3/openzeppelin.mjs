// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// OpenZeppelin's contracts as they are used: tokens, roles, permits, an upgraded proxy, and a council that decides.
import { accounts, ethers, sleep, until } from '../../../e2e/harness/chain.mjs';

const { Contract, ContractFactory, JsonRpcProvider, ZeroAddress } = ethers;
const fails = name => error => (error.revert?.name ?? error.name) === name;

async function deploy(place, name, ...args) {
  const { abi, bytecode } = place.contracts[name],
    contract = await new ContractFactory(abi, bytecode, place.owner).deploy(...args);
  await done(contract.deploymentTransaction());
  return contract;
}
const gas = []; // of each transaction of a step: the same to the unit on every chain
async function done(sending) {
  const receipt = await (await sending).wait();
  gas.push(receipt.gasUsed);
  return receipt;
}
const named = (receipt, contract) =>
  receipt.logs
    .map(log => contract.interface.parseLog(log))
    .filter(Boolean)
    .map(({ name, args }) => [name, ...args]);

async function coins(check, place) {
  const { owner, other } = place,
    token = (place.token = await deploy(place, 'Token', 10_000n));
  check.equal(
    'its name and supply',
    [await token.name(), await token.symbol(), await token.totalSupply()],
    ['Hanse Thaler', 'HTH', 10_000n],
  );
  const sent = await done(token.transfer(other.address, 500n));
  check.equal(
    'a transfer and its event',
    [await token.balanceOf(other), named(sent, token)[0]],
    [500n, ['Transfer', owner.address, other.address, 500n]],
  );
  await check.fails(
    'more than there is',
    token.connect(other).transfer.staticCall(owner.address, 501n),
    error => error.revert?.name === 'ERC20InsufficientBalance' && error.revert.args.needed === 501n,
  );
  await done(token.approve(other.address, 70n));
  await done(token.connect(other).transferFrom(owner.address, other.address, 30n));
  check.equal('an allowance is used up', await token.allowance(owner, other), 40n);
  await check.fails(
    'more than allowed',
    token.connect(other).transferFrom.staticCall(owner.address, other.address, 41n),
    fails('ERC20InsufficientAllowance'),
  );
}

async function permits(check, { owner, other, token, chainId }) {
  const domain = { name: 'Hanse Thaler', version: '1', chainId, verifyingContract: await token.getAddress() };
  check.equal('the domain of EIP-712', await token.DOMAIN_SEPARATOR(), ethers.TypedDataEncoder.hashDomain(domain));
  const types = {
    Permit: [
      ['owner', 'address'],
      ['spender', 'address'],
      ['value', 'uint256'],
      ['nonce', 'uint256'],
      ['deadline', 'uint256'],
    ].map(([name, type]) => ({ name, type })),
  };
  const sign = async deadline => {
    const message = {
      owner: owner.address,
      spender: other.address,
      value: 99n,
      nonce: await token.nonces(owner),
      deadline,
    };
    const { v, r, s } = ethers.Signature.from(await owner.signTypedData(domain, types, message));
    return [owner.address, other.address, 99n, deadline, v, r, s];
  };
  const good = await sign(2n ** 40n);
  await done(token.connect(other).permit(...good));
  check.equal(
    'another one hands in the signature',
    [await token.allowance(owner, other), await token.nonces(owner)],
    [99n, 1n],
  );
  await check.fails('once more', token.permit.staticCall(...good), fails('ERC2612InvalidSigner'));
  await check.fails('too late', token.permit.staticCall(...(await sign(1n))), fails('ERC2612ExpiredSignature'));
}

async function roles(check, { owner, other, token }) {
  const minter = await token.MINTER();
  await check.fails(
    'who lacks the role',
    token.connect(other).mint.staticCall(other.address, 1n),
    error => error.revert?.name === 'AccessControlUnauthorizedAccount' && error.revert.args[1] === minter,
  );
  const granted = await done(token.grantRole(minter, other.address));
  check.equal(
    'granted, and told',
    [await token.hasRole(minter, other), named(granted, token)],
    [true, [['RoleGranted', minter, other.address, owner.address]]],
  );
  await done(token.connect(other).mint(other.address, 1n));
  await done(token.revokeRole(minter, other.address));
  await check.fails(
    'revoked',
    token.connect(other).mint.staticCall(other.address, 1n),
    fails('AccessControlUnauthorizedAccount'),
  );
}

async function several(check, { owner, token }) {
  const call = (name, ...args) => token.interface.encodeFunctionData(name, args),
    someone = '0x00000000000000000000000000000000000000cc';
  const receipt = await done(
    token.multicall([call('transfer', someone, 1n), call('transfer', someone, 2n), call('approve', someone, 5n)]),
  );
  check.equal(
    'three calls, three events',
    named(receipt, token).map(([name]) => name),
    ['Transfer', 'Transfer', 'Approval'],
  );
  const answers = await token.multicall.staticCall([
    call('balanceOf', someone),
    call('allowance', owner.address, someone),
  ]);
  check.equal('their answers', answers.map(BigInt), [3n, 5n]);
  await check.fails(
    'one that fails undoes all',
    token.multicall.staticCall([call('transfer', someone, 1n), call('transfer', ZeroAddress, 1n)]),
    fails('ERC20InvalidReceiver'),
  );
}

async function ships(check, place) {
  const { owner, other } = place,
    ship = await deploy(place, 'Ship');
  await done(ship.build(owner.address, 7n, 'ship/7.json'));
  check.equal('owner and text', [await ship.ownerOf(7n), await ship.tokenURI(7n)], [owner.address, 'ship/7.json']);
  await done(ship['safeTransferFrom(address,address,uint256)'](owner.address, other.address, 7n));
  check.equal('handed over', [await ship.ownerOf(7n), await ship.balanceOf(owner)], [other.address, 0n]);
  await check.fails(
    'by who does not own it',
    ship.transferFrom.staticCall(other.address, owner.address, 7n),
    fails('ERC721InsufficientApproval'),
  );
  await check.fails(
    'to a contract that takes none',
    ship
      .connect(other)
      ['safeTransferFrom(address,address,uint256)'].staticCall(other.address, await place.token.getAddress(), 7n),
    fails('ERC721InvalidReceiver'),
  );
  check.equal(
    'it says what it is (ERC-165)',
    [await ship.supportsInterface('0x80ac58cd'), await ship.supportsInterface('0xffffffff')],
    [true, false],
  );
}

async function cargo(check, place) {
  const { owner, other } = place,
    cargo = await deploy(place, 'Cargo');
  await done(cargo.load(owner.address, [1n, 2n, 3n], [10n, 20n, 30n]));
  const receipt = await done(cargo.safeBatchTransferFrom(owner.address, other.address, [1n, 3n], [4n, 5n], '0x'));
  check.equal(
    'balances of both',
    await cargo.balanceOfBatch([owner, owner, owner, other, other], [1n, 2n, 3n, 1n, 3n]),
    [6n, 20n, 25n, 4n, 5n],
  );
  check.equal('one event for all', named(receipt, cargo), [
    ['TransferBatch', owner.address, owner.address, other.address, [1n, 3n], [4n, 5n]],
  ]);
  await check.fails(
    'without consent',
    cargo.connect(other).safeTransferFrom.staticCall(owner.address, other.address, 1n, 1n, '0x'),
    fails('ERC1155MissingApprovalForAll'),
  );
}

async function proxies(check, place) {
  const { provider, owner, other, contracts } = place,
    first = await deploy(place, 'Box'),
    box = new ethers.Interface(contracts.Box.abi);
  const proxy = await deploy(
    place,
    'BoxProxy',
    await first.getAddress(),
    box.encodeFunctionData('initialize', [owner.address]),
  );
  const behind = new Contract(proxy, contracts.Box.abi, owner),
    slot = '0x360894a13ba1a3210667c828492db98dca3e2076cc3735a920a3ca505d382bbc';
  const target = async () => ethers.getAddress(`0x${(await provider.getStorage(proxy, slot)).slice(26)}`);
  await done(behind.set(41n));
  check.equal(
    'the first version',
    [await behind.version(), await behind.value(), await target()],
    [1n, 41n, await first.getAddress()],
  );
  await check.fails(
    'initialised once only',
    behind.initialize.staticCall(other.address),
    fails('InvalidInitialization'),
  );
  const next = await deploy(place, 'BoxNext');
  await check.fails(
    'upgraded by its owner only',
    behind.connect(other).upgradeToAndCall.staticCall(await next.getAddress(), '0x'),
    fails('NotOwner'),
  );
  await check.fails(
    'to a proper version only',
    behind.upgradeToAndCall.staticCall(await place.token.getAddress(), '0x'),
    fails('ERC1967InvalidImplementation'),
  );
  await done(
    behind.upgradeToAndCall(
      await next.getAddress(),
      new ethers.Interface(contracts.BoxNext.abi).encodeFunctionData('raise'),
    ),
  );
  const upgraded = new Contract(proxy, contracts.BoxNext.abi, owner);
  check.equal(
    'the next version keeps what the first stored',
    [await upgraded.version(), await upgraded.value(), await upgraded.raised(), await target()],
    [2n, 41n, 42n, await next.getAddress()],
  );
}

// Blocks are made only for transactions, so voting goes on by sending some; the timelock's second passes by itself.
async function council(check, place) {
  const { provider, owner, other, token } = place,
    nextBlock = () => done(other.sendTransaction({ to: other.address }));
  const timelock = await deploy(place, 'Timelock', 2n, []),
    council = await deploy(place, 'Council', await token.getAddress(), await timelock.getAddress());
  for (const role of ['PROPOSER_ROLE', 'CANCELLER_ROLE', 'EXECUTOR_ROLE'])
    await done(timelock.grantRole(await timelock[role](), await council.getAddress()));
  await done(token.grantRole(await token.MINTER(), await timelock.getAddress()));
  await done(token.delegate(owner.address));
  // The next block has another number, so that the transfer notes the votes anew: an estimate must count on that.
  const paid = await (await token.transfer(other.address, 1n)).wait().catch(error => error.receipt);
  check.equal('delegates and pays at once', paid.status, 1);
  check.equal('votes are as many as coins', await token.getVotes(owner), await token.balanceOf(owner));
  const reward = '0x00000000000000000000000000000000000000dd',
    text = 'reward the pilots';
  const proposal = [[await token.getAddress()], [0n], [token.interface.encodeFunctionData('mint', [reward, 1234n])]];
  const proposed = await done(council.propose(...proposal, text)),
    [, id] = named(proposed, council)[0],
    hash = ethers.id(text),
    states = [];
  const state = async () => {
    states.push(Number(await council.state(id)));
    return states.at(-1);
  };
  await state();
  await check.fails('too early to vote', council.castVote.staticCall(id, 1n), fails('GovernorUnexpectedProposalState'));
  for (let i = 0; i < 2; i++) await nextBlock();
  await state();
  const vote = await done(council.castVoteWithReason(id, 1n, 'they earned it'));
  check.equal('a vote with its reason', named(vote, council)[0].slice(0, 4), ['VoteCast', owner.address, id, 1n]);
  check.equal(
    'votes are counted',
    (await council.proposalVotes(id))[1],
    await token.getPastVotes(owner, await council.proposalSnapshot(id)),
  );
  for (let i = 0; i < 4; i++) await nextBlock();
  await state();
  await done(council.queue(...proposal, hash));
  await state();
  await check.fails(
    'too early to execute',
    council.execute.staticCall(...proposal, hash),
    error => timelock.interface.parseError(error.data)?.name === 'TimelockUnexpectedOperationState',
  );
  await until('the delay is all but over', 15_000, async () => {
    await sleep(400);
    await (await other.sendTransaction({ to: other.address })).wait();
    return (await provider.getBlock('latest')).timestamp >= Number(await council.proposalEta(id)) - 1;
  });
  await sleep(1500); // its last second passes without a block, which an estimate of gas must know
  const executed = await done(council.execute(...proposal, hash));
  await state();
  check.equal('pending, active, succeeded, queued, executed', states, [0, 1, 4, 5, 7]);
  check.ok(
    'the execution is told',
    named(executed, council).some(([name]) => name === 'ProposalExecuted'),
  );
  check.equal('what was decided is done', await token.balanceOf(reward), 1234n);
}

export const sources = ['Token.sol', 'Goods.sol', 'Box.sol', 'Council.sol'];

export async function run(check, target) {
  const provider = new JsonRpcProvider(target.url, undefined, { cacheTimeout: -1, pollingInterval: 50 });
  const place = { ...target, provider, owner: accounts[0].connect(provider), other: accounts[1].connect(provider) };
  const steps = {
    'ERC-20': coins,
    permit: permits,
    'access control': roles,
    multicall: several,
    'ERC-721': ships,
    'ERC-1155': cargo,
    'UUPS proxy': proxies,
    'governor and timelock': council,
  };
  try {
    for (const [name, step] of Object.entries(steps))
      await check.step(name, async () => {
        gas.length = 0;
        await step(check, place);
        check.note('gas', true, gas.join(' '));
      });
  } finally {
    provider.destroy();
  }
}
