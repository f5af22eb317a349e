// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The answers of `channels` and the `channel-*` methods.

export interface Chaincode {
  name: string;
  version: string;
  sequence: number;
  policy: string;
  package: string | null; // null: this organisation approved none
  runs: boolean;
  collections: string[];
}

export interface Ordering {
  kind: 'raft' | 'pbft';
  consenters: number;
  may_fail: number;
}

export interface Channel {
  channel: string;
  ordering?: Ordering; // absent while its configuration is not known
  problems: string[];
  orderer?: { relation: string; status: string; blocks: number };
  peer?: {
    blocks: number;
    organisations: string[];
    peers: { address: string; organisation: string; blocks: number; chaincodes: string[] }[];
    chaincodes: Chaincode[];
    contended_keys: { key: string; waited: number; invalid: number }[];
  };
}

export interface ChannelTransaction {
  id: string;
  block: number;
  index: number;
  time_ms: number; // by its creator's clock
  type: string;
  chaincode: string;
  function: string;
  creator: string;
  endorsers: string[];
  code: string;
  reason: string;
  event: string | null;
}

export interface ShownBytes {
  text: string;
  is_hex: boolean;
  bytes: number;
  is_cut: boolean;
}

export interface KeyAccess {
  kind: 'read' | 'range' | 'range_read' | 'write' | 'delete' | 'purge' | 'metadata';
  key: ShownBytes;
  value?: ShownBytes;
  version?: { block: number; index: number };
  end?: ShownBytes;
  is_exhausted?: boolean;
  is_summarised?: boolean;
  metadata?: string[];
}

export interface ScopeAccesses {
  chaincode: string;
  collection: string;
  entries: KeyAccess[];
}
export interface TransactionDetails extends ChannelTransaction {
  event_payload?: ShownBytes;
  total: number;
  scopes: ScopeAccesses[];
}

export interface BlockSummary {
  number: number;
  time_ms: number;
  transactions: number;
  invalid: number;
  is_config: boolean;
}

export interface ChannelBlock extends BlockSummary {
  hash: string;
  previous_hash: string;
  data_hash: string;
  commit_hash: string;
  bytes: number;
  first_block: number;
  height: number;
}

export interface DefinitionStatus {
  name: string;
  sequence: number;
  version: string;
  is_committed: boolean;
  init_required: boolean;
  policy: string;
  collections: string[];
  organisations: { name: string; status: 'approved' | 'different' | 'none'; differences: string[] }[];
}

export interface Approvals {
  is_complete: boolean;
  commit_policy: string;
  definitions: DefinitionStatus[];
}
