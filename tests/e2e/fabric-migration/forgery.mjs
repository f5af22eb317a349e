// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Blocks that Fabric's nodes did not produce.
import { load } from '../fabric/channel.mjs';

const { MockOrderer } = await load('differential/mock_orderer.mjs');
const { codesOf, commitHashOf, dataHash } = await load('wire/blocks.mjs');
const { common, decode, encode, peer } = await load('wire/messages.mjs');

const { SIGNATURES, TRANSACTIONS_FILTER, COMMIT_HASH } = common.BlockMetadataIndex;
// Field 15 with no content. In an envelope, it changes neither the transaction's validation code nor its writes.
const kUnknownField = Buffer.of(0x7a, 0);

// Returns the block after `blocks`, signed by `signer` and marked with these validation codes. It has no commit hash.
export function nextBlock(blocks, signer, envelopes, { codes = envelopes.map(() => peer.TxValidationCode.VALID), isConfig } = {}) {
  const [genesis, ...rest] = blocks.map(block => encode(common.Block, block));
  const orderer = new MockOrderer(genesis, { node: signer });
  for (const block of rest) orderer.append(block);
  const block = decode(common.Block, orderer.blocks[orderer.order(envelopes, { isConfig })]);
  block.metadata.metadata[TRANSACTIONS_FILTER] = Buffer.from(codes);
  return block;
}

// Each function below changes the last of `blocks`, so no later block's previous hash reveals the change.

export function changeEnvelope(blocks) {
  const { data } = blocks.at(-1).data;
  data[0] = Buffer.concat([data[0], kUnknownField]);
}

export function changeEnvelopeAndDataHash(blocks) {
  changeEnvelope(blocks);
  blocks.at(-1).header.dataHash = dataHash(blocks.at(-1));
}

export function signAs(signer, blocks) {
  const block = blocks.at(-1);
  block.metadata.metadata[SIGNATURES] = nextBlock(blocks.slice(0, -1), signer, block.data.data).metadata.metadata[SIGNATURES];
}

export function changeCode(blocks) {
  const block = blocks.at(-1);
  const { VALID, MVCC_READ_CONFLICT } = peer.TxValidationCode;
  const codes = codesOf(block);
  block.metadata.metadata[TRANSACTIONS_FILTER] = Buffer.from(codes.with(0, codes[0] === VALID ? MVCC_READ_CONFLICT : VALID));
}

export function changeCommitHash(blocks) {
  const block = blocks.at(-1);
  const hash = commitHashOf(block);
  block.metadata.metadata[COMMIT_HASH] = encode(common.Metadata, { value: hash.with(0, hash[0] ^ 1) });
}
