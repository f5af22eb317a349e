// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a peer serves of a channel, in a form that can be compared and recorded.
import assert from 'node:assert/strict';
import { load } from '../fabric/channel.mjs';
import { kFinalValues, kOtherReads } from './history.mjs';

const { blockHash, codesOf, commitHashOf } = await load('wire/blocks.mjs');
const { common, peer } = await load('wire/messages.mjs');

async function deliver(node, start, stop, method) {
  const stream = node.client.deliver(node.network.seek({ signer: node.org.admin, start, stop }), method);
  const responses = [];
  while (responses.length <= stop - start) {
    const response = await stream.next();
    assert(response.block ?? response.blockAndPrivateData, `${node.name} responds to ${method} with status ${response.status}`);
    responses.push(response);
  }
  assert.equal((await stream.first()).status, common.Status.SUCCESS);
  return responses;
}

// Returns {number, hash, codes, commitHash} for each block from `first` up to `height`.
export async function readResults(node, height, first = 0) {
  await node.network.waitForHeight(node, height);
  return (await deliver(node, first, height - 1, 'Deliver')).map(({ block }) =>
    ({ number: block.header.number, hash: blockHash(block).toString('hex'), codes: codesOf(block), commitHash: commitHashOf(block).toString('hex') }));
}

// Returns {block, tx, code, namespace, collection, writeSet} for each private write set that DeliverWithPrivateData returns.
export async function readPrivateData(node, height) {
  const responses = await deliver(node, 0, height - 1, 'DeliverWithPrivateData');
  return responses.flatMap(({ blockAndPrivateData: { block, privateDataMap } }) => Object.entries(privateDataMap).flatMap(([tx, { nsPvtRwset }]) =>
    nsPvtRwset.flatMap(({ namespace, collectionPvtRwset }) => collectionPvtRwset.map(({ collectionName, rwset }) =>
      ({ block: block.header.number, tx: Number(tx), code: codesOf(block)[tx], namespace, collection: collectionName, writeSet: rwset.toString('latin1') })))));
}

// Returns {height, results, privateData, reads} of a peer of Org1 that has the whole History.
export async function readView(node) {
  const { network } = node;
  const height = await network.height(node);
  assert.deepEqual(await network.read(node, kFinalValues.map(([operation]) => operation)), kFinalValues.map(([, value]) => value));
  return { height, results: await readResults(node, height), privateData: await readPrivateData(node, height), reads: await network.read(node, kOtherReads) };
}

// Asserts that a peer has the expected blocks, validation codes and commit hashes, from block `first` on.
export async function expectResults(node, expected, first = 0) {
  assert(expected.length > first, 'there are no blocks to compare');
  assert.deepEqual(await readResults(node, expected.length, first), expected.slice(first));
}

// Fabric also returns the write sets of invalid transactions, and the empty write set that remains of a purge.
const changesState = ({ code, writeSet }) => code === peer.TxValidationCode.VALID && writeSet !== '';

// Asserts that a peer has the Fabric peer's results, chaincode reads and committed private data. `expected` is from readView().
export async function expectView(node, expected) {
  const got = await readView(node);
  assert(expected.privateData.length > 0, 'there is no private data to compare');
  assert.deepEqual(got.results, expected.results);
  assert.deepEqual(got.reads, expected.reads);
  assert.deepEqual(got.privateData, expected.privateData.filter(changesState));
}
