// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The client of Hanse's ConfidentialToken, for Node.js and browsers. Keys and amounts never leave the process: a node
// receives only ciphertexts and proofs. Call `loadProver` once, then use `Wallet`, `Auditor` and `checkReceipt`.
export { Auditor, type Audit, type PartialAudit, type Recovery, type Seizure } from './auditor.ts';
export { decrypt } from './decryption.ts';
export * from './formats.ts';
export { SecretKey } from './keys.ts';
export { describeSpend, localStorageNotes, type NoteStore, type PendingSpend } from './pending.ts';
export * from './prover.ts';
export * from './receipts.ts';
export * from './token.ts';
export { Wallet, type Funds, type HoldTerms, type SpendOptions } from './wallet.ts';
