// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The parts of HanseGroup, ExchangeEscrow and ExchangePayment that the relayer uses.
import { parseAbi } from 'viem';

export const Status = Object.freeze({ unknown: 0, open: 1, filled: 2, cancelled: 3 });

/** @type {import('viem').Abi} */
export const abi = parseAbi([
  'struct Signature { uint32 sealer; bytes signature; }',
  'struct SignedHeader { bytes header; uint64 viewNumber; Signature[] signatures; }',
  'struct Header { uint64 epoch; uint64 number; uint64 timeMs; bool hasTries; bytes32[6] hashes; bytes32 nextConfig; }',
  'struct StorageProof { SignedHeader signed; bytes[] accountNodes; bytes[] slotNodes; }',
  'struct Terms { address asset; uint amount; address currency; uint price; address payee; address buyer; uint40 deadline; }',
  'struct Order { bytes32 escrowIdentity; bytes32 paymentIdentity; uint number; address seller; Terms terms; }',

  'function epoch() view returns (uint64)',
  'function header(uint64 epoch, SignedHeader signed) view returns (Header)',
  'function follow(SignedHeader last, bytes nextConfig)',
  'error OtherEpoch()',
  'error OtherSealers()',
  'error WrongSignature(uint32 sealer)',

  'function VERIFIER() view returns (address)',
  'function IDENTITY() view returns (bytes32)',
  'function stateOf(bytes32 id) view returns (uint8 status, address recipient)',
  'function orderSlot(bytes32 id) pure returns (bytes32)',
  'function pairingSlot(address escrow, bytes32 identity) pure returns (bytes32)',
  'error WrongStatus(bytes32 id, uint8 status)',
  'error WrongProvenStatus(bytes32 id, uint8 status)',

  'function payment() view returns (address)',
  'function paymentIdentity() view returns (bytes32)',
  'function pending(uint start, uint end) view returns (bytes32[])',
  'function orderOf(bytes32 id) view returns (Order)',
  'function connect(address payment, StorageProof proof)',
  'function settle(bytes32 id, StorageProof proof)',
  'function release(bytes32 id)',
  'error AlreadyReleased(bytes32 id)',

  'function list(Order order, StorageProof proof)',
  'function cancel(Order order)',
  'error Unauthorized(address caller)',
]);
