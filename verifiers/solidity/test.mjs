// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// HanseGroup on `hanse dev`, against the shared vectors, mutations of them, and proofs of that chain itself.
import { deepStrictEqual, throws } from 'node:assert';
import { spawn } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { accounts, assert, ethers, freePorts, hanse, post, root, until } from '../../tests/e2e/harness/chain.mjs';
import { keylessDeployment } from '../../tests/e2e/harness/keyless.mjs';
import { compiled } from '../../tests/conformance/ethereum/web3/contracts.mjs';
import { genesisArguments, rowClaim, signedHeader } from './arguments.mjs';

const kCodeSizeMax = 24_576; // EIP-170
// The bad vectors whose fault the contract's arguments cannot carry.
const inexpressible = {
  'unknown kind': 'the function that is called is the kind',
  'unknown member of the claim': 'the ABI has no place for it',
  'unknown member of the file': 'the ABI has no place for it',
  'member missing': 'the ABI cannot leave an argument out',
  'unknown format': 'the format is no argument',
  'index as text': 'the ABI has one form of a number',
  'short address': 'the ABI has one size of an address',
  'genesis of another chain in the file': 'the genesis in the file is no argument',
};

const { geneses, good: allGood, bad: allBad } = JSON.parse(readFileSync(join(root, 'tests/proofs/vectors.json'), 'utf8'));
const isStandard = vector => geneses[vector.genesis].includes('sm_crypto = false');
const good = allGood.filter(isStandard), bad = allBad.filter(isStandard);
const named = (name, vectors = good) => structuredClone(vectors.find(vector => vector.name === name));

const sources = join(root, 'verifiers/solidity/contracts');
const { HanseGroup } = compiled(readdirSync(sources), sources).contracts, abi = new ethers.Interface(HanseGroup.abi);
let url;

class Reverted extends Error {}

async function rpc(method, ...params) {
  const { result, error } = JSON.parse((await post(url, JSON.stringify({ jsonrpc: '2.0', id: 1, method, params }), 120_000)).text);
  if (error && /revert/.test(error.message)) throw new Reverted((error.data?.length >= 10 && abi.parseError(error.data)?.name) || '');
  assert(!error, `${method}: ${error?.message}`);
  return result;
}

// The name of the contract's error: empty for a revert without one, undefined where nothing reverted.
const refusal = promise => promise.then(() => undefined, error => (error instanceof Reverted ? error.message : Promise.reject(error)));
const callData = (to, data) => rpc('eth_call', { to, data }, 'latest');
const call = async (to, name, args) => abi.decodeFunctionResult(name, await callData(to, abi.encodeFunctionData(name, args)));

async function receiptOf(hash) {
  let receipt;
  await until('a receipt', 120_000, async () => (receipt = await rpc('eth_getTransactionReceipt', hash)));
  assert(receipt.status === '0x1', 'a transaction failed');
  return receipt;
}

async function send(to, data) {
  await callData(to, data); // A receipt does not name the error.
  return receiptOf(await rpc('eth_sendTransaction', { from: accounts[0].address, to, data, gas: '0x800000' }));
}

const deployWith = async args => (await send(undefined, HanseGroup.bytecode + abi.encodeDeploy(args).slice(2))).contractAddress;
const followData = end => abi.encodeFunctionData('follow', [signedHeader(end), end.nextConfig]);

// A contract that has followed these epochs. Vectors with the same ones share it.
const followed = new Map();
function groupOf(genesis, epochs) {
  const key = JSON.stringify([genesis, epochs]);
  if (!followed.has(key))
    followed.set(key, deployWith(genesisArguments(genesis)).then(async group => {
      for (const end of epochs) await send(group, followData(end));
      return group;
    }));
  return followed.get(key);
}

// The calls that check a claim, each as a function's name and its arguments.
function callsOf({ epochs, block, claim }) {
  const { address, nodes, slots, index, receiptNodes, log } = claim;
  const transaction = ['transaction', index, nodes], receipt = ['receipt', index, receiptNodes];
  return {
    block: [['header']],
    account: [['account', address, nodes, slots]],
    row: [['row', rowClaim(claim)]],
    transaction: [transaction],
    receipt: [transaction, receipt],
    event: [transaction, receipt, ['log', index, receiptNodes, log]],
  }[claim.kind].map(([name, ...rest]) => [name, [epochs.length, signedHeader(block), ...rest]]);
}

const logOf = ({ emitter, topics, data }) => ({ address: emitter.toLowerCase(), topics: [...topics], data });

// What the contract answers, in the form of the vectors' facts.
async function factsOf(genesis, proof) {
  const group = await groupOf(genesis, proof.epochs), { claim } = proof, fact = { kind: claim.kind };
  let header;
  for (const [name, args] of callsOf(proof)) {
    const [proven, found, words] = await call(group, name, args);
    header = proven;
    if (name === 'row') Object.assign(fact, { table: claim.table, row: claim.row, value: claim.value });
    if (name === 'account')
      Object.assign(fact, { address: claim.address, exists: found.exists, balance: String(found.balance), nonce: Number(found.nonce),
        code_hash: found.codeHash, storage_root: found.storageRoot, slots: claim.slots.map(({ slot }, i) => ({ slot, value: words[i] })) });
    if (name === 'transaction')
      Object.assign(fact, { index: claim.index, hash: found.hash, from: found.from.toLowerCase(),
        to: found.creates ? null : found.to.toLowerCase(), value: String(found.value), input: found.input });
    if (name === 'receipt')
      Object.assign(fact, { succeeded: found.succeeded, cumulative_gas_used: Number(found.cumulativeGasUsed), logs: [...found.logs].map(logOf) });
    if (name === 'log') deepStrictEqual(logOf(found), fact.logs[(fact.log = claim.log)]);
  }
  const block = { number: Number(header.number), hash: header.hash, time_ms: Number(header.timeMs), state_root: header.stateRoot,
    ethereum_hash: header.ethereumHash === ethers.ZeroHash ? null : header.ethereumHash };
  return { epoch: Number(header.epoch), block, fact };
}

async function checkVectors() {
  for (const { name, genesis, proof, facts: { epoch, fact, block } } of good) {
    delete block.signers;  // the contract does not name them
    const found = await factsOf(geneses[genesis], proof).catch(error => assert(false, `"${name}": ${error.stack}`));
    deepStrictEqual({ name, ...found }, { name, epoch, block, fact });
  }
  for (const name of Object.keys(inexpressible)) assert(named(name, bad), `there is no vector "${name}"`);
  const expressible = bad.filter(vector => !inexpressible[vector.name]);
  for (const { name, genesis, proof } of expressible) {
    const error = await refusal(factsOf(geneses[genesis], proof));
    assert(error && error !== 'Panic', `"${name}" is ${error === undefined ? 'accepted' : 'refused without an error of the contract'}`);
  }
  for (const vector of allGood.filter(one => !isStandard(one))) throws(() => genesisArguments(geneses[vector.genesis]), /standard suite/);
  console.log(`solidity: ${good.length} good vectors give their facts, ${expressible.length} bad ones revert, ` +
    `${bad.length - expressible.length} cannot be expressed`);
}

async function checkSignatures() {
  const { genesis, proof: { block } } = named('block'), group = await groupOf(geneses[genesis], []);
  const [r, s, parity] = [[0, 32], [32, 64], [64, 65]].map(range => ethers.dataSlice(block.signatures[0].signature, ...range));
  const byte = value => ethers.toBeHex(value, 1), zero = ethers.ZeroHash;
  for (const parts of [[r, ethers.toBeHex(ethers.N - BigInt(s), 32), byte(parity ^ 1)], [zero, zero, parity], [r, s, byte(Number(parity) + 27)]]) {
    const signed = signedHeader({ ...block, signatures: [{ sealer: 0, signature: ethers.concat(parts) }] });
    deepStrictEqual(await refusal(call(group, 'header', [0, signed])), 'WrongSignature');
  }
}

async function checkEpochs() {
  const { genesis, proof } = named('a sealer removed'), group = await groupOf(geneses[genesis], proof.epochs);
  const header = (epoch, vector) => refusal(call(group, 'header', [epoch, signedHeader(vector.proof.block)]));
  deepStrictEqual(await header(1, named('a weight changed')), undefined);
  deepStrictEqual(await header(1, named('header of the old members after the change', bad)), 'OtherEpoch');
  deepStrictEqual(await header(3, { proof }), 'EpochNotFollowed');
  const [chain, id, [sealer]] = genesisArguments(geneses[genesis]);
  for (const sealers of [[], [sealer, sealer], [{ ...sealer, weight: 0 }], [{ ...sealer, node: '0x01' }]])
    deepStrictEqual(await refusal(deployWith([chain, id, sealers, false])), 'MalformedSealers');
  for (const edited of [['node.1 = ', 'node.1='], ['node.1', 'node.2'], ['node.0', 'consensus_type=raft\nnode.0']])
    throws(() => genesisArguments(geneses[genesis].replace(...edited)), /canonical/);
}

// The vectors have neither of these two forms of a transaction.
async function checkOwnChain() {
  const price = await rpc('eth_gasPrice'), authorization = await accounts[3].authorize({ address: accounts[2].address, chainId: 20200, nonce: 0 });
  const fields = { type: 4, chainId: 20200, nonce: 0, maxFeePerGas: price, authorizationList: [authorization], data: '0x0102', gasLimit: 200_000 };
  const funding = await accounts[1].signTransaction({ ...fields, to: keylessDeployment.sender, value: keylessDeployment.cost });
  for (const raw of [funding, keylessDeployment.raw]) {
    // The deployment fails, because a development chain has that contract already. Its receipt can still be proved.
    const hash = await rpc('eth_sendRawTransaction', raw), sent = ethers.Transaction.from(raw);
    await until('a receipt', 120_000, () => rpc('eth_getTransactionReceipt', hash));
    const proof = await rpc('hanse_getProof', { kind: 'receipt', hash }, 'latest', 0), { fact } = await factsOf(proof.genesis, proof);
    deepStrictEqual([fact.hash, fact.from, fact.value, fact.input], [hash, sent.from.toLowerCase(), String(sent.value), sent.data]);
  }
}

// Mutates the calldata, so that the ABI's offsets and lengths get their share.
async function checkMutations(seed, rounds) {
  let draws = 0, refused = 0;
  const below = bound => Number(BigInt(ethers.id(`${seed} ${draws++}`)) % BigInt(bound));
  for (let round = 0; round < rounds; round++) {
    const { genesis, proof } = good[round % good.length], calls = callsOf(proof), epoch = below(proof.epochs.length + 1);
    const follows = epoch < proof.epochs.length && below(2) === 0, [name, args] = calls[below(calls.length)];
    const group = await groupOf(geneses[genesis], follows ? proof.epochs.slice(0, epoch) : proof.epochs);
    const data = follows ? followData(proof.epochs[epoch]) : abi.encodeFunctionData(name, args);
    let bytes = ethers.getBytes(data), answer;
    const at = 4 + below(bytes.length - 4), wordEnd = at + 31 - ((at - 4) % 32), how = below(8);
    if (how === 0) bytes = bytes.slice(0, at);
    else if (how === 1) bytes[wordEnd] += 32 * (1 + below(7));
    else bytes[how === 2 ? wordEnd : at] ^= 1 << below(8);
    const error = await refusal(callData(group, ethers.hexlify(bytes)).then(result => (answer = result)));
    const where = `seed ${seed}, round ${round}`;
    assert(error !== 'Panic', `${where}: a panic`);
    if (error !== undefined) refused++;
    else if (follows) deepStrictEqual(...[data, bytes].map(one => signedParts(one)), where);
    else if (answer !== await callData(group, data)) assertOtherQuestion(name, data, bytes, answer, await callData(group, data), where);
  }
  assert(refused > rounds / 2, `only ${refused} of ${rounds} mutations revert`);
  console.log(`solidity: of ${rounds} mutations ${refused} revert, and the others prove nothing else (seed ${seed})`);
}

const decoded = (name, data) => abi.decodeFunctionData(name, ethers.concat([data, new Uint8Array(64)])); // The padding may be cut off.
const signedParts = data => [decoded('follow', data).last.header, decoded('follow', data).nextConfig];

// The same nodes also show a receipt's other events, and that a neighbouring account or slot is absent.
function assertOtherQuestion(name, data, mutated, answer, expected, where) {
  const [asked, meant] = [mutated, data].map(one => decoded(name, one));
  const [found, before] = [answer, expected].map(result => abi.decodeFunctionResult(name, result));
  const same = place => [...found[place]].join() === [...before[place]].join();
  const wordOf = slot => [...before.words][[...meant.slots].findIndex(one => one.slot === slot)] ?? ethers.ZeroHash;
  const holds = name === 'log' ? asked.place !== meant.place : name === 'account' &&
    (asked.owner === meant.owner ? same(1) && asked.slots.every(({ slot }, i) => found.words[i] === wordOf(slot)) : !found[1].exists);
  assert(same(0) && holds, `${where}: it proves something else`);
}

async function printCosts() {
  const size = ethers.dataLength(await rpc('eth_getCode', await groupOf(geneses[good[0].genesis], []), 'latest'));
  assert(size <= kCodeSizeMax, `the contract has ${size} bytes`);
  console.log(`solidity: ${size} bytes of code`);
  const print = async (what, group, data, signed) => console.log(`solidity: ${what}, ${signed.signatures.length} signature(s), ` +
    `${ethers.dataLength(data)} bytes: ${Number((await send(group, data)).gasUsed)} gas`);
  for (const vector of ['block', 'four sealers', 'account', 'event']) {
    const { genesis, proof } = named(vector), [name, args] = callsOf(proof).at(-1), nodes = proof.claim.receiptNodes ?? proof.claim.nodes ?? [];
    await print(`${name} with ${nodes.length} nodes`, await groupOf(geneses[genesis], proof.epochs), abi.encodeFunctionData(name, args), proof.block);
  }
  const { genesis, proof: { epochs: [end] } } = named('a weight changed');
  await print('follow', await deployWith(genesisArguments(geneses[genesis])), followData(end), end);
}

export async function testSolidity(seed, rounds) {
  const port = await freePorts(18_000, 4), ports = ['web3', 'rpc', 'p2p', 'console'].flatMap((name, i) => [`--${name}-port`, String(port + i)]);
  const dev = spawn(hanse, ['dev', '--no-open', '--quiet', ...ports], { stdio: ['ignore', 'ignore', 'inherit'] });
  const ended = new Promise(done => dev.on('close', done));
  url = `http://127.0.0.1:${port}`;
  try {
    await until('hanse dev answers', 120_000, () => rpc('eth_chainId'));
    await checkVectors();
    await checkSignatures();
    await checkEpochs();
    await checkOwnChain();
    await checkMutations(seed, rounds);
    await printCosts();
  } finally {
    dev.kill('SIGINT');
    await ended;
  }
}
