// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Hashes and metadata of blocks.
import { integer, octets, sequence } from './der.mjs';
import { common, decode, sha256 } from './messages.mjs';

export const headerBytes = ({ number, previousHash, dataHash }) => sequence(integer(number), octets(previousHash), octets(dataHash));
export const blockHash = block => sha256(headerBytes(block.header));
export const dataHash = block => sha256(...block.data.data);

export const envelopesOf = block => block.data.data.map(bytes => decode(common.Envelope, bytes));
export const signaturesOf = block => decode(common.Metadata, block.metadata.metadata[common.BlockMetadataIndex.SIGNATURES]);
export const lastConfigOf = block => decode(common.OrdererBlockMetadata, signaturesOf(block).value).lastConfig.index;
export const codesOf = block => [...block.metadata.metadata[common.BlockMetadataIndex.TRANSACTIONS_FILTER]];
export const commitHashOf = block => decode(common.Metadata, block.metadata.metadata[common.BlockMetadataIndex.COMMIT_HASH]).value;
