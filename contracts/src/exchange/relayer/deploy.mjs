// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { genesisArguments } from '../../proofs/arguments.mjs';
import { Link } from './link.mjs';

/** @typedef {import('./group.mjs').Group} Group */

/**
 * Returns the constructor arguments of the group's verifier. Throws unless the node's genesis has the fingerprint.
 * @param {Group} group
 * @param {string} fingerprint
 */
async function verifierArguments(group, fingerprint) {
  // Block 0 has no signatures, and therefore no proof.
  if ((await group.client.getBlockNumber()) === 0n) await group.produceBlock();
  const { genesis } = await group.getProof({ kind: 'block' }, 0n);
  if (createHash('sha256').update(genesis).digest('hex').slice(0, 40) !== fingerprint.replaceAll(' ', '').toLowerCase()) {
    throw new Error(`the node's genesis does not have the fingerprint ${fingerprint}; check the group's URL`);
  }
  return genesisArguments(genesis);
}

/**
 * Deploys and connects an exchange with its two verifiers, and returns the addresses.
 * @param {object} options
 * @param {Group} options.assetGroup
 * @param {Group} options.paymentGroup
 * @param {string} options.assetFingerprint
 * @param {string} options.paymentFingerprint
 * @param {string} options.artifacts The directory that `hanse contract compile` wrote.
 */
export async function deployExchange({ assetGroup, paymentGroup, assetFingerprint, paymentFingerprint, artifacts }) {
  const [verifierArtifact, escrowArtifact, paymentArtifact] = ['HanseGroup', 'ExchangeEscrow', 'ExchangePayment']
    .map(name => JSON.parse(readFileSync(join(artifacts, `${name}.json`), 'utf8')));
  const assetGenesis = await verifierArguments(assetGroup, assetFingerprint);
  const paymentGenesis = await verifierArguments(paymentGroup, paymentFingerprint);

  const escrowVerifier = await assetGroup.deploy(verifierArtifact, paymentGenesis);
  const escrow = await assetGroup.deploy(escrowArtifact, [escrowVerifier]);
  const identity = await assetGroup.read(escrow, 'IDENTITY');
  const paymentVerifier = await paymentGroup.deploy(verifierArtifact, assetGenesis);
  const slot = await assetGroup.read(escrow, 'pairingSlot', [escrow, identity]);

  // This catches up with the asset group's epochs, and fails if that group cannot prove its storage.
  await new Link(assetGroup, paymentGroup, paymentVerifier).proveSlot(escrow, slot);
  const payment = await paymentGroup.deploy(paymentArtifact, [paymentVerifier, escrow, identity]);
  const proof = await new Link(paymentGroup, assetGroup, escrowVerifier).proveSlot(payment, slot);
  await assetGroup.send(escrow, 'connect', [payment, proof]);
  return { escrow, payment, escrowVerifier, paymentVerifier };
}
