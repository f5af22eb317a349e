// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A project's own tests: contracts by name, signers, and the matchers that most projects use.
const { expect } = require('chai');
const { ethers, network, config } = require('hardhat');

describe('Hardhat', () => {
  let owner, other, probe, token;
  before(async () => {
    [owner, other] = await ethers.getSigners();
    probe = await ethers.deployContract('Probe', [7n], { value: 5n });
    token = await ethers.deployContract('Token', [1000n]);
    await Promise.all([probe.waitForDeployment(), token.waitForDeployment()]);
  });

  it('has the signers of the mnemonic', () =>
    expect(owner.address).to.equal('0xf39Fd6e51aad88F6F4ce6aB8827279cffFb92266'));
  it('knows the chain', async () =>
    expect((await ethers.provider.getNetwork()).chainId).to.equal(BigInt(await network.provider.send('eth_chainId'))));
  it('compiled with the compiler of the project', () =>
    expect(config.solidity.compilers[0].version).to.equal(require('solc/package.json').version));
  it('deploys by name, with value', async () => expect(await ethers.provider.getBalance(probe)).to.equal(5n));
  it('finds a contract again at its address', async () =>
    expect(await (await ethers.getContractAt('Probe', await probe.getAddress())).last()).to.equal(7n));
  it('sees an event with its fields', () =>
    expect(probe.store(1n, 2n, 'zwei'))
      .to.emit(probe, 'Stored')
      .withArgs(owner.address, 1n, 2n, 'zwei'));
  it('sees that there is no event', () => expect(token.approve(other, 0n)).not.to.emit(token, 'Transfer'));
  it('sees an error of the contract', () =>
    expect(probe.refuse(3n)).to.be.revertedWithCustomError(probe, 'Refused').withArgs(owner.address, 3n));
  it('sees an error in a transaction', () =>
    expect(probe.storeThenFail(3n)).to.be.revertedWithCustomError(probe, 'Refused'));
  it('sees a reason', () => expect(probe.refuseWithReason()).to.be.revertedWith('not today'));
  it('sees a panic', () => expect(probe.divide(1n, 0n)).to.be.revertedWithPanic(0x12));
  it('sees that there was no reason', () => expect(probe.refuseSilently()).to.be.revertedWithoutReason(ethers));
  it('sees that nothing failed', () => expect(probe.store(1n, 2n, '')).not.to.be.reverted);
  it('counts coins of a token before and after', () =>
    expect(token.transfer(other, 10n)).to.changeTokenBalances(token, [owner, other], [-10n, 10n]));
  it('counts coins of the chain before and after', () =>
    expect(owner.sendTransaction({ to: other, value: 9n })).to.changeEtherBalances([owner, other], [-9n, 9n]));
  it('sends from another signer', () =>
    expect(token.connect(other).transfer(owner, 1n))
      .to.emit(token, 'Transfer')
      .withArgs(other.address, owner.address, 1n));
  it('sends several at once, in order', async () => {
    const nonce = await owner.getNonce();
    const sent = await Promise.all(
      [0, 1, 2, 3].map(i => probe.store(9n, BigInt(i), '', { nonce: nonce + i, gasLimit: 100_000 })),
    );
    const blocks = await Promise.all(sent.map(async each => (await each.wait()).blockNumber));
    expect(await probe.last()).to.equal(3n);
    expect(blocks).to.deep.equal([...blocks].sort((a, b) => a - b));
  });
});
