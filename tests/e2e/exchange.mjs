#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The cross-group exchange and its relayer, between a PBFT group and a Raft group with native rules.
import assert from 'node:assert/strict';
import { execFile, spawn } from 'node:child_process';
import { generateKeyPairSync } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { signedHeader } from '../../verifiers/solidity/arguments.mjs';
import { accept, accounts, ethers, hanse, root, rpc, until } from './harness/chain.mjs';
import { requirePackages } from './harness/npm.mjs';

const contracts = join(root, 'contracts');
requirePackages(contracts);
const command = join(contracts, 'src/exchange/relayer/main.mjs');
const artifacts = join(root, 'build/contracts/exchange');
const run = promisify(execFile);
const [deployer, seller, buyer, payee] = accounts;
const kAmount = 10n;
const kPrice = 70n;
const kTimeoutMs = 60_000;
const kConsensus = '0x0000000000000000000000000000000000001003';

const sources = ['src/exchange', 'src/proofs/HanseGroup.sol', 'test/exchange/OddToken.sol'];
await run(hanse, ['contract', 'compile', ...sources, '--out', artifacts], { cwd: contracts });
const artifact = name => JSON.parse(readFileSync(join(artifacts, `${name}.json`), 'utf8'));
const errors = new ethers.Interface(['HanseGroup', 'ExchangeEscrow', 'ExchangePayment']
  .flatMap(name => artifact(name).abi)
  .filter(entry => entry.type === 'error'));

const newAddress = () => ethers.hexlify(ethers.randomBytes(20));
const inSeconds = seconds => Math.floor(Date.now() / 1000) + seconds;
const attach = (name, address, signer) => new ethers.Contract(address, artifact(name).abi, signer);
const mined = async sending => (await sending).wait(1, kTimeoutMs);

function connect(account, url) {
  const options = { staticNetwork: true, cacheTimeout: -1, pollingInterval: 50, batchMaxCount: 1 };
  return account.connect(new ethers.JsonRpcProvider(url, undefined, options));
}

function expectRevert(name, method, ...args) {
  return assert.rejects(method.staticCall(...args), error => {
    assert.equal(error.data ? errors.parseError(error.data)?.name : error.message, name);
    return true;
  });
}

async function deployToken(spender) {
  const owner = spender.runner;
  const receipt = await mined(owner.sendTransaction({ data: artifact('OddToken').bytecode }));
  const token = attach('OddToken', receipt.contractAddress, owner);
  await mined(token.mint(owner, 1000));
  await mined(token.approve(spender, 1000));
  return token;
}

async function proveOrder(contract, id, provider = contract.runner.provider) {
  const subject = { kind: 'account', address: contract.target, slots: [await contract.orderSlot(id)] };
  const { block, claim } = await provider.send('hanse_getProof', [subject]);
  return { signed: signedHeader(block), accountNodes: claim.nodes, slotNodes: claim.slots[0].nodes };
}

class Exchange {
  constructor(chain) {
    this.chain = chain;
    this.assetUrl = chain.web3(0);
    this.paymentUrl = `${chain.web3(0)}/groups/cash`;
    const keyFile = join(chain.dir, 'deployer.key');
    writeFileSync(keyFile, `${deployer.privateKey}\n`, { mode: 0o600 });
    this.options = ['--asset-rpc', this.assetUrl, '--payment-rpc', this.paymentUrl, '--key-file', keyFile];
  }

  runDeploy(...more) {
    const { groups } = this.chain.report('group', 'list', this.chain.dir);
    const fingerprint = id => groups.find(entry => entry.group === id).digest;
    const trust = ['--asset-fingerprint', fingerprint('group0'), '--payment-fingerprint', fingerprint('cash')];
    return run(command, ['deploy', ...this.options, ...trust, '--artifacts', artifacts, ...more], { timeout: kTimeoutMs });
  }

  async deploy() {
    const addresses = JSON.parse((await this.runDeploy()).stdout);
    this.escrow = attach('ExchangeEscrow', addresses.escrow, connect(seller, this.assetUrl));
    this.payment = attach('ExchangePayment', addresses.payment, connect(buyer, this.paymentUrl));
    this.escrowVerifier = attach('HanseGroup', addresses.escrowVerifier, this.escrow.runner);
    this.paymentVerifier = attach('HanseGroup', addresses.paymentVerifier, this.payment.runner);
    this.asset = await deployToken(this.escrow);
    this.currency = await deployToken(this.payment);
    // The relayer's account has no coins and no role in the contracts.
    const keyFile = join(this.chain.dir, 'relayer.pem');
    const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'secp256k1' });
    writeFileSync(keyFile, privateKey.export({ type: 'pkcs8', format: 'pem' }), { mode: 0o600 });
    this.relayArguments = ['relay', ...this.options, '--key-file', keyFile, '--escrow', addresses.escrow];
  }

  // Returns the steps of one pass.
  async relayOnce(...more) {
    const { stdout } = await run(command, [...this.relayArguments, '--once', ...more], { timeout: kTimeoutMs })
      .catch(error => assert.fail(`the relayer exited with ${error.code}: ${error.stdout}${error.stderr}`));
    return stdout.split('\n').filter(Boolean).map(line => JSON.parse(line).step);
  }

  // Runs a relayer until `body` ends, and then kills it.
  async withRelayer(body) {
    const options = { stdio: ['ignore', 'pipe', 'inherit'], timeout: 3 * kTimeoutMs };
    const child = spawn(command, [...this.relayArguments, '--interval-ms', '100'], options);
    const closed = once(child, 'close');
    let output = '';
    child.stdout.on('data', text => (output += text));
    const logged = text => until(text, kTimeoutMs, () => output.includes(text) || assert.fail(output));
    try {
      await body(logged);
    } finally {
      child.kill('SIGKILL');
      await closed;
    }
  }

  async open(deadline = inSeconds(3600)) {
    const receipt = await mined(this.escrow.open([this.asset, kAmount, this.currency, kPrice, payee, buyer, deadline]));
    const { id, order } = receipt.logs.find(log => log.eventName === 'Opened').args;
    return { id, order: order.toArray(true) };
  }

  async openAndList() {
    const { id, order } = await this.open();
    await mined(this.payment.list(order, await proveOrder(this.escrow, id)));
    return { id, order };
  }

  async openAndFill(recipient) {
    const { id } = await this.openAndList();
    await mined(this.payment.fill(id, recipient));
    return id;
  }
}

async function swapsAndRefunds(exchange) {
  const { asset, currency, payment } = exchange;
  await exchange.withRelayer(async logged => {
    const recipient = newAddress();
    const sold = await exchange.open();
    await logged('listed');
    await mined(payment.fill(sold.id, recipient));
    await logged('released');
    assert.equal(await asset.balanceOf(recipient), kAmount);
    assert.equal(await currency.balanceOf(payee), kPrice);

    // Both groups are idle when this order expires.
    const balance = await asset.balanceOf(seller);
    const expired = await exchange.open(inSeconds(3));
    await logged(`${expired.id}","step":"released`);
    assert.equal(await asset.balanceOf(seller), balance);
    await expectRevert('WrongStatus', payment.fill, expired.id, recipient);
  });
}

async function rejectsForgedAndReplayedProofs(exchange) {
  const { escrow, payment } = exchange;
  const { id, order } = await exchange.openAndList();
  const twin = await exchange.openAndList();
  const deposit = await proveOrder(escrow, id);
  const undecided = await proveOrder(payment, id);
  const recipient = newAddress();
  await mined(payment.fill(id, recipient));
  const proof = await proveOrder(payment, id);
  const signedBy = signatures => ({ ...proof, signed: { ...proof.signed, signatures } });
  const [signature] = proof.signed.signatures;
  const redirected = proof.slotNodes.map(node => node.replace(recipient.slice(2), seller.address.slice(2)));

  await expectRevert('WrongProvenStatus', escrow.settle, id, undecided);
  await expectRevert('WrongNode', escrow.settle, id, { ...proof, slotNodes: redirected });
  await expectRevert('WrongNode', escrow.settle, id, { ...proof, signed: undecided.signed });
  await expectRevert('NoQuorum', escrow.settle, id, signedBy([signature]));
  await expectRevert('SignedTwice', escrow.settle, id, signedBy([signature, signature]));
  await expectRevert('WrongSignature', escrow.settle, id, signedBy(undecided.signed.signatures));
  // The same nodes seal both groups, so only the group ID in the signatures distinguishes this proof.
  await expectRevert('WrongSignature', escrow.settle, id, await proveOrder(payment, id, escrow.runner.provider));
  // The error depends on where the two orders' trie paths diverge.
  await assert.rejects(escrow.settle.staticCall(twin.id, proof), { code: 'CALL_EXCEPTION' });
  const unfunded = order.with(2, 1000);
  await expectRevert('WrongProvenStatus', payment.list, unfunded, await proveOrder(escrow, await escrow.idOf(unfunded)));

  await mined(escrow.settle(id, proof));
  await mined(escrow.release(id));
  await expectRevert('WrongStatus', escrow.settle, id, proof);
  await expectRevert('AlreadyReleased', escrow.release, id);
  await expectRevert('WrongStatus', payment.list, order, deposit);
  await mined(payment.cancel(twin.order));
  assert.deepEqual(await exchange.relayOnce(), ['settled as cancelled', 'released']);
}

async function resumesAfterAKill(exchange) {
  const { asset, escrow } = exchange;
  const recipient = newAddress();
  for (let i = 0; i < 4; i++) await exchange.openAndFill(recipient);
  await exchange.withRelayer(logged => logged('settled'));
  assert.notEqual(await asset.balanceOf(escrow), 0n, 'the relayer finished before it was killed');
  await exchange.withRelayer(() => until('all releases', kTimeoutMs, async () => (await asset.balanceOf(escrow)) === 0n));
  assert.equal(await asset.balanceOf(recipient), 4n * kAmount);
}

async function continuesPastABlockedRecipient(exchange) {
  const { asset } = exchange;
  const blocked = newAddress();
  const other = newAddress();
  await mined(asset.setBlocked(blocked, true));
  await exchange.openAndFill(blocked);
  await exchange.openAndFill(other);
  await assert.rejects(exchange.relayOnce(), /exited with 1.*release\W+reverted/s);
  assert.equal(await asset.balanceOf(other), kAmount);
  await mined(asset.setBlocked(blocked, false));
  assert.deepEqual(await exchange.relayOnce('--asset', newAddress()), []);
  assert.deepEqual(await exchange.relayOnce('--asset', asset.target), ['released']);
  assert.equal(await asset.balanceOf(blocked), kAmount);
}

async function followsSealerChanges(exchange) {
  const { chain, asset, escrow, payment } = exchange;
  const recipient = newAddress();
  const id = await exchange.openAndFill(recipient);
  const oldProof = await proveOrder(payment, id);
  await escrow.settle.staticCall(id, oldProof);
  await exchange.open();
  for (const [group, { runner }] of [['group0', escrow], ['cash', payment]]) {
    const [kept, removed] = await rpc(chain.native(0), 'getSealerList', group, '');
    const consensus = new ethers.Contract(kConsensus, ['function setWeight(string,uint256)', 'function addObserver(string)'], runner);
    await mined(consensus.setWeight(kept.nodeID, 2));
    await mined(consensus.addObserver(removed.nodeID));
  }

  // The new epochs have no block yet, and this relayer has no order to handle.
  assert.deepEqual(await exchange.relayOnce('--asset', newAddress()), []);
  assert.equal(await exchange.escrowVerifier.epoch(), 2n);
  assert.equal(await exchange.paymentVerifier.epoch(), 2n);
  await expectRevert('OtherSealers', escrow.settle, id, oldProof);
  const heights = () => Promise.all([escrow, payment].map(({ runner }) => runner.provider.getBlockNumber()));
  const before = await heights();
  await exchange.relayOnce('--asset', newAddress());
  assert.deepEqual(await heights(), before, 'an idle relayer sent a transaction');
  assert.deepEqual(await exchange.relayOnce(), ['settled as filled', 'released', 'listed']);
  assert.equal(await asset.balanceOf(recipient), kAmount);
}

async function rejectsWrongOptions(exchange) {
  await assert.rejects(exchange.runDeploy('--payment-rpc', exchange.assetUrl), /does not have the fingerprint/);
  await assert.rejects(exchange.relayOnce('--payment-rpc', exchange.assetUrl), /not connected to this payment group/);
  const keyFile = join(exchange.chain.dir, 'invalid.key');
  writeFileSync(keyFile, 'f'.repeat(64));
  await assert.rejects(exchange.relayOnce('--key-file', keyFile), /or 64 hex digits\n$/);
}

await accept('cross-group exchange', { nodes: 2 }, async chain => {
  chain.start();
  chain.run('group', 'new', chain.dir, 'cash', '--web3', '--native', '--consensus', 'raft', '--fund-test-accounts', '--no-proposal');
  const exchange = new Exchange(chain);
  await exchange.deploy();
  for (const check of [
    swapsAndRefunds,
    rejectsForgedAndReplayedProofs,
    resumesAfterAKill,
    continuesPastABlockedRecipient,
    followsSealerChanges,
    rejectsWrongOptions,
  ]) {
    console.log(check.name);
    await check(exchange);
  }
});
