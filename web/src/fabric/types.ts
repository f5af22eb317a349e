// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The answers of `channels` and `channel-transactions`.

export interface Chaincode {
  name: string;
  version: string;
  sequence: number;
  policy: string;
  package: string | null;  // null: this organisation approved none
  runs: boolean;
  collections: string[];
}

export interface Ordering { kind: 'raft' | 'pbft'; consenters: number; may_fail: number }

export interface Channel {
  channel: string;
  ordering?: Ordering;  // absent while its configuration is not known
  problems: string[];
  orderer?: { relation: string; status: string; blocks: number };
  peer?: {
    blocks: number;
    organisations: string[];
    peers: { address: string; organisation: string; blocks: number; chaincodes: string[] }[];
    chaincodes: Chaincode[];
  };
}

export interface ChannelTransaction {
  id: string;
  block: number;
  time_ms: number;  // by its creator's clock
  type: string;
  chaincode: string;
  function: string;
  creator: string;
  endorsers: string[];
  code: string;
  reason: string;
  event: string | null;
}
