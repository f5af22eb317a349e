// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What tests of contracts do with a development node, by Hardhat's own helpers.
/* global describe, it */
const { expect } = require('chai');
const { ethers, network } = require('hardhat');
const helpers = require('@nomicfoundation/hardhat-network-helpers');

describe('Helpers', () => {
  const deployed = async () => {
    const probe = await ethers.deployContract('Probe', [7n]);
    await probe.waitForDeployment();
    return { probe };
  };

  it('load a fixture again, as it was', async () => {
    const { probe } = await helpers.loadFixture(deployed);
    await (await probe.store(1n, 2n, '')).wait();
    const again = await helpers.loadFixture(deployed);
    expect(await again.probe.last()).to.equal(7n);
    expect(await again.probe.getAddress()).to.equal(await probe.getAddress());
  });
  it('move time', async () => {
    const before = await helpers.time.latest();
    await helpers.time.increase(3600);
    expect(await helpers.time.latest()).to.be.at.least(before + 3600);
    await helpers.time.increaseTo(before + 7200);
    expect(await helpers.time.latest()).to.equal(before + 7200);
    await helpers.time.setNextBlockTimestamp(before + 9000);
    await helpers.mine();
    expect(await helpers.time.latest()).to.equal(before + 9000);
  });
  it('make blocks', async () => {
    const before = await helpers.time.latestBlock();
    await helpers.mine(1000, { interval: 12 });
    await helpers.mineUpTo(before + 1010);
    expect(await helpers.time.latestBlock()).to.equal(before + 1010);
  });
  it('act as a contract', async () => {
    const { probe } = await helpers.loadFixture(deployed);
    const address = await probe.getAddress();
    await helpers.setBalance(address, 10n ** 18n);
    await helpers.impersonateAccount(address);
    const sender = await ethers.getSigner(address);
    const receipt = await (await sender.sendTransaction({ to: ethers.ZeroAddress, value: 5n, gasPrice: 0 })).wait();
    expect([receipt.from, receipt.status]).to.deep.equal([address, 1]);
    await helpers.stopImpersonatingAccount(address);
  });
  it('write the state', async () => {
    const { probe } = await helpers.loadFixture(deployed);
    await helpers.setStorageAt(await probe.getAddress(), 0, 77n);
    expect(await probe.last()).to.equal(77n);
    await helpers.setCode('0x00000000000000000000000000000000000f00d5', '0x00');
    await helpers.setNonce('0x00000000000000000000000000000000000f00d6', 9);
    expect(await ethers.provider.getTransactionCount('0x00000000000000000000000000000000000f00d6')).to.equal(9);
  });
  it('take a snapshot', async () => {
    const snapshot = await helpers.takeSnapshot(),
      before = await helpers.time.latestBlock();
    await helpers.mine(3);
    await snapshot.restore();
    expect(await helpers.time.latestBlock()).to.equal(before);
  });
  it('find the name of a development node', async () =>
    expect(await network.provider.send('web3_clientVersion')).to.match(/^anvil\//));
});
