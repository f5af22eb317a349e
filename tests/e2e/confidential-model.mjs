#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Random operations on a ConfidentialToken, with real proofs, compared with a plaintext model. The owners and the
// auditor must decrypt the model's balances, and balances plus holds must equal the pool. Owners and auditors replace
// and lose their keys while holds are open. The last operations use a node that joined by snapshot.
//   --operations 300   how many; the first ones are one of each kind
//   --seed 1           selects the operations and amounts
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { client } from '../confidential/client.mjs';
import { accept, accounts, ethers, option, root, rpc, until } from './harness/chain.mjs';

const kOperations = option('operations', 300), kSeed = option('seed', 1);
const kNever = 2n ** 64n - 1n, kFunds = 2n ** 62n;

let draws = 0;
const draw = () => ethers.id(`${kSeed} ${draws++}`);
/** @type {(bound: bigint) => bigint} */
const below = bound => BigInt(draw()) % bound;
/** @type {<Item>(items: Item[]) => Item} */
const oneOf = items => items[Number(below(BigInt(items.length)))];
/** @type {(available: bigint) => bigint} Includes zero, the whole balance and amounts of every length. */
const partOf = available => oneOf([0n, available, below(available + 1n), below(available + 1n) >> below(62n), available / 3n]);
const newKey = () => new client.SecretKey(ethers.getBytes(draw()));

/** The client's link to the node. Every transaction's gas limit is exactly the node's estimate. */
class Connection {
  /** @type {(() => Promise<void>) | undefined} Runs once, after the next spend is proven and its gas is estimated. */
  beforeSpend;

  /** @param {string} url @param {(typeof accounts)[0]} signer @param {string} token */
  constructor(url, signer, token) {
    this.url = url;
    this.signer = signer;
    this.token = token;
  }

  /** @param {string} method @param {unknown[]} params */
  request(method, params) { return rpc(this.url, method, ...params); }
  /** @param {string} signature */
  topicOf(signature) { return ethers.id(signature); }

  /** @param {string} signature @param {unknown[]} values @param {string} block */
  async call(signature, values, block = 'latest') {
    const abi = new ethers.Interface([`function ${signature}`]);
    const output = await rpc(this.url, 'eth_call', { to: this.token, data: abi.encodeFunctionData(abi.fragments[0], values) }, block);
    return abi.decodeFunctionResult(abi.fragments[0], output).toArray(true);
  }

  /** @param {string} signature @param {unknown[]} values */
  send(signature, values, to = this.token) {
    const abi = new ethers.Interface([`function ${signature}`]);
    return this.submit(to, abi.encodeFunctionData(abi.fragments[0], values), signature.includes('uint64[]'));
  }

  /** @param {string | null} to @param {string} data */
  async submit(to, data, isSpend = false) {
    const from = this.signer.address, gasLimit = await rpc(this.url, 'eth_estimateGas', { from, to, data });
    if (isSpend) {
      const { beforeSpend } = this;
      this.beforeSpend = undefined;
      await beforeSpend?.();
    }
    const nonce = Number(await rpc(this.url, 'eth_getTransactionCount', from, 'latest'));
    const signed = await this.signer.signTransaction({ type: 0, chainId: 20200, gasPrice: 0, gasLimit, nonce, to, data });
    const hash = await rpc(this.url, 'eth_sendRawTransaction', signed);
    await until('a receipt', 30_000, () => rpc(this.url, 'eth_getTransactionReceipt', hash));
    const receipt = await rpc(this.url, 'eth_getTransactionReceipt', hash);
    if (receipt.status !== '0x1') throw Object.assign(new Error(`${data.slice(0, 10)} failed in ${hash}`), { code: 'failed_in_block' });
    return { hash, ...receipt };
  }
}

/** @typedef {{address: string, connection: Connection, keys: any[], wallet: any, hidden: bigint, open: bigint}} Holder */

/** Runs each operation on the chain and in the model. `admin` has all roles and is the settler of every hold. */
class Model {
  /** @type {Holder[]} */ holders = [];
  /** @type {{id: bigint, from: Holder, to: Holder, amount: bigint, keys: Record<'from' | 'to' | 'auditor', any>}[]} */ holds = [];
  auditorKeys = [];

  /** @param {Connection} admin */
  constructor(admin) {
    this.admin = admin;
    this.auditor = new client.Auditor(admin, this.auditorKeys);
  }

  /** @param {(typeof accounts)[0]} signer */
  async addHolder(signer) {
    const connection = new Connection(this.admin.url, signer, this.admin.token);
    const keys = [newKey()], wallet = new client.Wallet(connection, signer.address, keys[0], new Map());
    const holder = { address: wallet.account, connection, keys, wallet, hidden: 0n, open: kFunds };
    await this.admin.send('mint(address, uint256, string)', [holder.address, kFunds, '']);
    await wallet.register();
    await this.deposit(holder, kFunds / 2n);
    this.holders.push(holder);
  }

  async appointAuditor() {
    this.auditorKeys.push(newKey());
    await this.admin.send('setAuditor(bytes32, bytes)', await this.auditor.proveAppointment(this.auditorKeys.at(-1)));
  }

  /** @param {Holder} holder */
  async deposit(holder, amount = partOf(holder.open)) {
    await holder.connection.send('deposit(uint64)', [amount]);
    holder.open -= amount;
    holder.hidden += amount;
  }

  /** @param {Holder} from @param {Holder} to */
  async transfer(from, to, amount = partOf(from.hidden)) {
    await from.wallet.transfer(to.address, amount, 'INV-1');
    from.hidden -= amount;
    to.hidden += amount;
  }

  /** @param {Holder} holder */
  async withdraw(holder) {
    const amount = partOf(holder.hidden);
    await holder.wallet.withdraw(amount);
    holder.hidden -= amount;
    holder.open += amount;
  }

  /** @param {Holder} from @param {Holder} to */
  async hold(from, to) {
    const amount = partOf(from.hidden);
    const id = await from.wallet.hold(amount, { to: to.address, settler: this.admin.signer.address, deadline: kNever });
    from.hidden -= amount;
    this.holds.push({ id, from, to, amount, keys: { from: from.keys[0], to: to.keys[0], auditor: this.auditorKeys.at(-1) } });
  }

  /** @param {'release' | 'cancel'} verb @param {Holder} [from] @param {Holder} [to] For a new hold, if none is open. */
  async endHold(verb, from, to) {
    if (this.holds.length === 0) await this.hold(from, to);
    const held = oneOf(this.holds);
    await this.admin.send(`${verb}(uint256)`, [held.id]);
    const side = verb === 'release' ? 'to' : 'from', owner = held[side], key = held.keys[side];
    const isLost = !owner.keys.includes(key), isOld = key !== owner.keys[0];
    const readable = owner.hidden + (isLost ? 0n : held.amount);
    const funds = { total: isLost ? undefined : readable, readable, spendable: owner.hidden + (isOld ? 0n : held.amount), unreadable: Number(isLost) };
    assert.deepEqual(await owner.wallet.funds(), funds);
    owner.hidden += held.amount;
    this.holds = this.holds.filter(other => other !== held);
    if (isLost) await this.recover(owner, owner);
    else if (isOld) await owner.wallet.replaceKey();
    else if (!this.auditorKeys.includes(held.keys.auditor)) await owner.wallet.withdraw(0n);
  }

  /** @param {Holder} holder @param {any[]} earlierKeys */
  useNewKey(holder, earlierKeys) {
    holder.keys = [newKey(), ...earlierKeys];
    holder.wallet = new client.Wallet(holder.connection, holder.address, holder.keys[0], new Map(), earlierKeys);
  }

  /** A thief with the old encryption key reads nothing that arrives afterwards. @param {Holder} holder @param {Holder} other */
  async replaceKey(holder, other) {
    await this.hold(other, holder);
    const thief = holder.wallet;
    this.useNewKey(holder, holder.keys);
    await holder.wallet.replaceKey();
    await this.transfer(other, holder);
    const [payment] = await (await client.TokenState.latest(this.admin)).latestPayments(1, holder.address);
    assert.equal(thief.tryDecrypt(payment).amount, undefined);
    await assert.rejects(thief.withdraw(0n), { code: 'wrong_key' });
  }

  /** The signing key alone cannot choose the key for future payments. @param {Holder} holder @param {Holder} other */
  async loseKey(holder, other) {
    await this.hold(holder, other);
    await this.endHoldsWithoutAuditor();
    this.useNewKey(holder, []);
    await assert.rejects(holder.wallet.replaceKey(), /revert/);
    await this.admin.send('approveKey(address, bytes32)', [holder.address, ethers.hexlify(holder.keys[0].publicKey)]);
    await holder.wallet.replaceKey();
    await assert.rejects(holder.wallet.balance(), { code: 'wrong_key' });
    await this.recover(holder, holder);
  }

  /** A hold is lost if both a party's and the auditor's key are, so the model never loses the second one. */
  async endHoldsWithoutAuditor() {
    while (this.holds.some(held => !this.auditorKeys.includes(held.keys.auditor))) await this.endHold('cancel');
  }

  /** The new auditor reads what it can, and everything once the owners have refreshed. @param {Holder} from @param {Holder} to */
  async loseAuditorKeys(from, to) {
    while (this.holds.some(held => ['from', 'to'].some(side => !held[side].keys.includes(held.keys[side])))) await this.endHold('release');
    await this.hold(from, to);
    this.auditorKeys.length = 0;
    await this.appointAuditor();
    const audit = await this.auditor.partialAudit(await client.TokenState.latest(this.admin));
    assert.deepEqual([audit.total, audit.readable], [undefined, 0n]);
    for (const holder of this.holders) await holder.wallet.withdraw(0n);
    await this.check();
  }

  /** @param {Holder} holder @param {Holder} to */
  async recover(holder, to) {
    for (const { bucketIds, payload, zeroProof } of await this.auditor.proveRecovery(holder.address, to.address, 'lost')) {
      const send = proof => this.admin.send('recover(address, address, uint64[], bytes, bytes, string)', [holder.address, to.address, bucketIds, payload, proof, 'lost']);
      await assert.rejects(send(ethers.dataSlice(payload, ethers.dataLength(payload) - 96)), /does not match/);
      await send(zeroProof);
    }
  }

  /** The signing key is lost, so the hidden balance moves to another account. @param {Holder} holder @param {Holder} to */
  async recoverElsewhere(holder, to) {
    await this.admin.send('setFrozen(address, bool, string)', [holder.address, true, 'lost']);
    await this.admin.send('sealFrozen(address)', [holder.address]);
    await this.recover(holder, to);
    to.hidden += holder.hidden;
    holder.hidden = 0n;
    await this.admin.send('setFrozen(address, bool, string)', [holder.address, false, '']);
    await this.deposit(holder);
  }

  /** With more open holds than a wallet reads one by one. @param {import('./harness/chain.mjs').Chain} chain */
  async moveToSnapshotNode(chain) {
    const [from, to] = this.holders;
    while (this.holds.length <= 16) await this.hold(from, to);
    chain.run('node', 'add', chain.dir, '--snapshot');
    chain.count++;
    await chain.agree(60_000);
    for (const connection of [this.admin, ...this.holders.map(holder => holder.connection)]) connection.url = chain.web3(1);
    await this.transfer(from, to);
    const state = await client.TokenState.latest(this.admin);
    assert(await state.oldestBlock() > 1, 'the node has all blocks');
    assert.equal((await state.latestPayments(10, to.address)).length, 1);
  }

  /** The pending transfer fails and is proven again. The hold keeps its epoch. @param {Holder} from @param {Holder} to */
  async rotate(from, to) {
    await this.hold(from, to);
    from.connection.beforeSpend = () => this.appointAuditor();
    await assert.rejects(this.transfer(from, to), { code: 'failed_in_block' });
    await this.transfer(from, to);
  }

  /**
   * A transfer succeeds with its earlier proof and gas estimate, although the sender has received payments and gained
   * more buckets than one spend can name, and the recipient no longer has an open bucket.
   * @param {Holder} from @param {Holder} to
   */
  async flood(from, to) {
    await this.deposit(to);
    from.connection.beforeSpend = async () => {
      for (const payer of this.holders.filter(holder => holder !== from)) await this.transfer(payer, from);
      for (let i = 0; i < client.BUCKETS_PER_SPEND; i++) {
        await this.deposit(from, from.open >> 8n);
        await from.connection.send('seal()', []);
      }
      await to.connection.send('seal()', []);
    };
    await this.transfer(from, to);
    await this.withdraw(from);
  }

  /** @param {Holder} holder @param {Holder} to */
  async seize(holder, to) {
    await this.admin.send('setFrozen(address, bool, string)', [holder.address, true, 'order']);
    await this.admin.send('sealFrozen(address)', [holder.address]);
    for (let seizure; (seizure = await this.auditor.proveSeizure(holder.address, to.address, 'order'));) {
      const values = [holder.address, to.address, seizure.amount, seizure.bucketIds, seizure.proof, 'order'];
      await this.admin.send('seize(address, address, uint64, uint64[], bytes, string)', values);
    }
    to.open += holder.hidden;
    holder.hidden = 0n;
    await this.admin.send('setFrozen(address, bool, string)', [holder.address, false, '']);
    await this.deposit(holder);
  }

  async check() {
    const state = await client.TokenState.latest(this.admin), audit = await this.auditor.partialAudit(state);
    const amountsOf = (holds, isReadable = () => true) => new Map(holds.map(held => [held.id, isReadable(held) ? held.amount : undefined]));
    for (const [i, { address, keys, wallet, hidden, open }] of this.holders.entries()) {
      assert.equal(await wallet.balance(state), hidden);
      assert.equal(audit.accounts[i].balance, hidden);
      assert.equal(await state.publicBalance(address), open);
      const own = this.holds.filter(held => [held.from.address, held.to.address].includes(address));
      assert.deepEqual(amountsOf(await wallet.holds(state)), amountsOf(own, held => keys.includes(held.keys[held.from.address === address ? 'from' : 'to'])));
    }
    const isAudited = held => this.auditorKeys.includes(held.keys.auditor);
    assert.deepEqual(amountsOf(audit.holds), amountsOf(this.holds, isAudited));
    if (this.holds.every(isAudited)) assert.equal((await this.auditor.audit(state)).total, audit.pool);
    else await assert.rejects(this.auditor.audit(state), { code: 'wrong_key' });
    assert.equal(audit.readable + client.sum(this.holds.filter(held => !isAudited(held)).map(held => held.amount)), audit.pool);
  }
}

/** Compiles with the command's defaults, so the node also checks the code size. @param {import('./harness/chain.mjs').Chain} chain */
async function deploy(chain) {
  const out = join(chain.dir, '../artifacts'), admin = new Connection(chain.web3(0), accounts[0], '');
  chain.run('contract', 'compile', ...['HolderList', 'ConfidentialToken'].map(name => join(root, `contracts/src/finance/${name}.sol`)), '--out', out);
  const create = async (name, ...values) => {
    const { abi, bytecode } = JSON.parse(readFileSync(join(out, `${name}.json`), 'utf8'));
    return (await admin.submit(null, ethers.concat([bytecode, new ethers.Interface(abi).encodeDeploy(values)]))).contractAddress;
  };
  const { address } = admin.signer, list = await create('HolderList', address), signers = accounts.slice(1, 4);
  admin.token = await create('ConfidentialToken', 'Cash', 'CASH', 2, address, list);
  for (const role of ['ISSUER_ROLE', 'COMPLIANCE_ROLE']) await admin.send('grantRole(bytes32, address)', [ethers.id(role), address]);
  await admin.send('setAdmitted(address[], bool)', [signers.map(signer => signer.address), true], list);
  const model = new Model(admin);
  await model.appointAuditor();
  for (const signer of signers) await model.addHolder(signer);
  return model;
}

await accept(`${kOperations} confidential operations with seed ${kSeed} match the model`, { nodes: 1, room: 1 }, async chain => {
  chain.start();
  const model = await deploy(chain);
  /** @type {Record<string, (from: Holder, to: Holder) => Promise<void>>} */
  const operations = {
    deposit: from => model.deposit(from),
    transfer: (from, to) => model.transfer(from, to),
    selfTransfer: from => model.transfer(from, from),
    hold: (from, to) => model.hold(from, to),
    rotate: (from, to) => model.rotate(from, to),
    release: (from, to) => model.endHold('release', from, to),
    cancel: (from, to) => model.endHold('cancel', from, to),
    seize: (from, to) => model.seize(from, to),
    flood: (from, to) => model.flood(from, to),
    withdraw: from => model.withdraw(from),
    replaceKey: (from, to) => model.replaceKey(from, to),
    loseKey: (from, to) => model.loseKey(from, to),
    recover: (from, to) => model.recoverElsewhere(from, to),
    loseAuditorKeys: (from, to) => model.loseAuditorKeys(from, to),
  };
  const kinds = Object.keys(operations), common = ['deposit', 'transfer', 'transfer', 'hold', 'release', 'cancel', 'withdraw'];
  const counts = Object.fromEntries(kinds.map(kind => [kind, 0]));
  for (let i = 0; i < kOperations; i++) {
    if (i === Math.floor(0.8 * kOperations)) await model.moveToSnapshotNode(chain);
    const kind = kinds[i] ?? oneOf(below(5n) === 0n ? kinds : common), from = oneOf(model.holders);
    await operations[kind](from, oneOf(model.holders.filter(holder => holder !== from)));
    counts[kind]++;
    if (i % 8 === 7) await model.check();
  }
  await model.check();
  console.log(counts);
});
