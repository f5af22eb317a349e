// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What blocks are made of: hashes, signatures, the five slots of metadata, and the commit hash.
import { blockHash, codesOf, commitHashOf, dataHash, headerBytes, lastConfigOf, signaturesOf } from '../wire/blocks.mjs';
import { isSignedBy } from '../wire/identities.mjs';
import { common, decode, encode, orderer, sha256 } from '../wire/messages.mjs';
import { envelopeBytes } from '../wire/nodes.mjs';
import { hex } from './shapes.mjs';

function varint(value) { return value < 0x80 ? Buffer.of(value) : Buffer.concat([Buffer.of(0x80 | (value & 0x7f)), varint(value >> 7)]); }
function field(number, content) {
  const bytes = Buffer.from(content ?? '');
  return bytes.length > 0 ? Buffer.concat([Buffer.of((number << 3) | 2), varint(bytes.length), bytes]) : bytes;
}

// The count of significant bytes, then these.
function ordered(number) {
  const bytes = [];
  for (let rest = number; rest > 0; rest >>= 8) bytes.unshift(rest & 0xff);
  return Buffer.of(bytes.length, ...bytes);
}

// An update is {namespace, collection, key, value}, as the commit hash takes it; without a value it is a delete.
function commitHash(block, previous, updates) {
  const version = Buffer.concat([ordered(block.header.number), ordered(0)]), codes = Buffer.from(codesOf(block));
  const entries = updates.map(({ namespace, collection, key, value }) =>
    field(1, Buffer.concat([field(1, namespace), field(2, collection), field(3, key), value ? field(5, value) : Buffer.of(0x20, 1), field(6, version)])));
  return sha256(varint(codes.length), codes, ...entries, commitHashOf(previous));
}

export const slotsOf = block => block.metadata.metadata.map(slot => slot.length > 0);

export function signersOf(block, { node }) {
  const { value, signatures } = signaturesOf(block);
  return signatures.map(({ signatureHeader, identifierHeader, signature }) => {
    const { creator, nonce } = decode(common.SignatureHeader, signatureHeader);
    const verifies = isSignedBy(creator, Buffer.concat([value, signatureHeader, headerBytes(block.header)]), signature);
    return { isOrderer: creator.equals(node.creator), nonceSize: nonce.length, identifierHeaderSize: identifierHeader.length, verifies };
  });
}

export async function gather(suite) {
  const { ledger, ledgers, seed, ordererOrg, org1 } = suite;
  const ordererBlock = async number => (await suite.orderer.deliver(suite.seek({ start: number, stop: number })).first()).block;
  const upTo = async (number, from = ledger) => (await from.block(number)) && from.blocks.slice(0, number + 1);
  async function isRecomputed(operations, updates, options) {
    const { number } = await suite.order(await suite.endorsed(operations, options)), block = await ledger.block(number);
    return commitHashOf(block).equals(commitHash(block, await ledger.block(number - 1), updates));
  }

  await suite.facts({
    'every block has the hash of its data': async () => (await upTo(await suite.newestNumber())).every(block => block.header.dataHash.equals(dataHash(block))),
    'every block has the hash of the header before it': async () =>
      (await upTo(await suite.newestNumber())).every((block, i, all) => i === 0 || block.header.previousHash.equals(blockHash(all[i - 1]))),
    'every block has one code for each transaction': async () => (await upTo(await suite.newestNumber())).every(block => codesOf(block).length === block.data.data.length),
    'no block is empty': async () => (await upTo(await suite.newestNumber())).every(block => block.data.data.length > 0),
    'both peers have the same bytes': async () => {
      const newest = await suite.newestNumber(), chains = await Promise.all(ledgers.map(one => upTo(newest, one)));
      return chains[0].every((block, i) => encode(common.Block, block).equals(encode(common.Block, chains[1][i])));
    },
    'a block holds the envelope as it was sent': async () => (await ledger.block(seed.number)).data.data[seed.index].equals(envelopeBytes(seed.envelope)),
    'the orderer gives the genesis as it was given': async () => encode(common.Block, await ordererBlock(0)).equals(suite.genesis),
    'the peer keeps the header of the genesis': async () => blockHash(await ledger.block(0)).equals(blockHash(decode(common.Block, suite.genesis))),
    'the codes and the commit hash of the genesis': async () => {
      const [, , codes, , hash] = (await ledger.block(0)).metadata.metadata;
      return { codes: hex(codes), commitHash: hex(hash) };
    },
    'the slots that the orderer fills': async () => slotsOf(await ordererBlock(seed.number)),
    'the slots that the peer fills': async () => slotsOf(await ledger.block(seed.number)),
    'the peer keeps the header and the signatures of the orderer': async () => {
      const [made, kept] = [await ordererBlock(seed.number), await ledger.block(seed.number)];
      return [blockHash(made).equals(blockHash(kept)), made.metadata.metadata[0].equals(kept.metadata.metadata[0])];
    },
    'the signature of a block': async () => signersOf(await ordererBlock(seed.number), ordererOrg),
    'the last configuration is the genesis': async () => lastConfigOf(await ordererBlock(seed.number)),
    'the metadata of Raft': async () => {
      const { consenterMetadata } = decode(common.OrdererBlockMetadata, signaturesOf(await ordererBlock(seed.number)).value);
      const { consenterIds, nextConsenterId, raftIndex } = decode(orderer.etcdraft.BlockMetadata, decode(common.Metadata, consenterMetadata).value);
      return { consenterIds, nextConsenterId, hasIndex: raftIndex > 0 };
    },
    'the commit hash of a block without writes': () => isRecomputed([['get', 'a']], []),
    'the commit hash of an invalid write': () => isRecomputed([['put', 'hashed', '0']], [], { orgs: [org1] }),
    'the commit hash of a write': () => isRecomputed([['put', 'hashed', '1']], [{ namespace: 'probe', key: 'hashed', value: '1' }]),
    'the commit hash of metadata has the old value': () => isRecomputed([['setMetadata', 'hashed', 'note', 'n']], [{ namespace: 'probe', key: 'hashed', value: '1' }]),
    'the commit hash of metadata for an absent key': () => isRecomputed([['setMetadata', 'unhashed', 'note', 'n']], []),
    'the commit hash of deletes': () => isRecomputed([['delete', 'unhashed'], ['delete', 'hashed']], [{ namespace: 'probe', key: 'hashed' }, { key: 'unhashed' }]),
    'the commit hash of two namespaces': () => isRecomputed([['put', 'h2', '2'], ['put', 'h1', '1'], ['call', 'callee', ['put', 'h3', '3']]],
      [{ namespace: 'callee', key: 'h3', value: '3' }, { namespace: 'probe', key: 'h1', value: '1' }, { key: 'h2', value: '2' }]),
    'the commit hash of a private write': () =>
      isRecomputed([['put', 'h1', '1', 'shared']], [{ namespace: 'probe', collection: 'shared', key: sha256('h1'), value: sha256('1') }]),
    'the commit hash of public and private writes': () => isRecomputed([['delete', 'h1', 'shared'], ['put', 'h2', '2', 'open'], ['put', 'h3', '3']],
      [{ namespace: 'probe', key: 'h3', value: '3' }, { collection: 'open', key: sha256('h2'), value: sha256('2') }, { collection: 'shared', key: sha256('h1') }]),
  });
}
