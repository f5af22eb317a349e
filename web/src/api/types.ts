// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The answers of /api/v1 that several pages read. Amounts of wei are decimal texts.

export type Role = 'none' | 'viewer' | 'developer' | 'admin';

/** The labels of the identity providers that are configured. */
export interface Providers {
  oidc?: string;
  ldap?: string;
}

/** Without a role it has only the first three members. */
export interface Session {
  name: string;
  role: Role;
  sign_in?: Providers;
  external_name?: string;
  node?: string;
  folder?: string;
  version?: string;
  groups?: { id: string; is_sm: boolean; genesis: string }[];
  is_development?: boolean;
  is_site?: boolean;
  more_methods?: string[];
  signers?: string[];
  web3?: string;
  native?: string;
  web3_group?: string;
}

export interface Member {
  id: string;
  name: string;
  role: 'sealer' | 'candidate' | 'observer';
  weight: number;
  is_self: boolean;
  is_leader: boolean;
  number: number | null; // null: not connected
}

export interface Alert {
  key: string;
  kind: string;
  level: 'warning' | 'error';
  group: string;
  text: string;
  fix: string;
  runbook: string;
  since_ms: number;
}

export interface Status {
  group: string;
  chain: string;
  started_ms: number;
  chain_id: number;
  is_sm: boolean;
  consensus: string;
  is_governed: boolean;
  is_stale: boolean;
  number: number;
  hash: string;
  epoch: number;
  view: number;
  pending: number;
  transaction_count: number;
  rate: number;
  is_rate_measured: boolean;
  latency_ms: number | null;
  quorum: number;
  members: Member[];
  settings: { key: string; value: string; since: number }[];
  alerts: Alert[];
  indexed: number | null;
  tokens_indexed: number | null;
}

export type WasmKind = 'stylus' | 'liquid';
export type ContractKind = 'evm' | WasmKind;

export type Match = 'exact' | 'partial';

/** What a command or a task reports of its checks. */
export interface Verdict {
  verdict: 'passed' | 'failed' | 'incomplete';
  unchecked: string[];
}

export type Cursor = number | string;
/** Lists of token balances also state which blocks they cover. */
export interface Page<Item> {
  items: Item[];
  older: Cursor | null;
  first_block?: number;
  last_block?: number;
}

export interface BlockSummary {
  number: number;
  hash: string;
  time_ms: number;
  transaction_count: number;
  gas_used: number;
  proposer: string;
  is_imported: boolean;
}

export interface Block extends BlockSummary {
  web3_hash: string;
  parent_hash: string;
  state_root: string;
  transactions_root: string;
  receipts_root: string;
  epoch: number;
  view: number;
  sealers: { id: string; name: string; weight: number; has_signed: boolean }[];
}

export interface LogEntry {
  place: number;
  address: string;
  topics: string[];
  data: string;
  data_size: number;
}

/** What a call asks its recipient, a token, to pay. The zero address mints or burns. */
export interface RequestedPayment {
  from: string;
  to: string;
  amount: string;
  reference: string;
}

/** Of one that waits, `block` is null and the members after it are missing. */
export interface TransactionSummary {
  hash: string;
  from: string;
  to: string | null;
  path: string; // If it is not empty, the sender named this path, and the input and output are SCALE-encoded.
  value: string;
  input: string;
  authorization_count: number;
  requested_payments?: RequestedPayment[]; // A list has at most two.
  block: number | null;
  reported_failures: number;
  time_ms: number;
  status: number;
  gas_used: number;
  created: string | null;
  event_count: number;
  events?: LogEntry[];
  omitted_events?: number; // In an address's list, this counts only that address's events.
}

export interface Transaction extends TransactionSummary {
  is_native: boolean;
  nonce: string;
  gas_limit: number;
  authorizations: { authority: string | null; delegate: string; chain_id: string; nonce: string }[];
  gas_price: string;
  output: string;
  message: string;
}

export interface Network {
  neighbours: { address: string; certificate: string; nodes: { group: string; id: string; name: string }[] }[];
  peers: string[];
  allow: string[];
  deny: string[];
  counters: Record<string, number>;
  certificates: { kind: string; name: string; file: string; until_ms: number; is_revoked: boolean }[];
}
