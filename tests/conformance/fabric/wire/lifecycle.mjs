// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Installing, approving and committing chaincode. A definition holds the fields of CommitChaincodeDefinitionArgs.
import { decode, encode, lifecycle, make } from './messages.mjs';
import { payloadOf, until } from './network.mjs';

// A proposal to call the function `name` of _lifecycle.
export const lifecycleProposal = (network, name, fields, options) =>
  network.proposal({ chaincode: '_lifecycle', args: [name, encode(lifecycle[`${name}Args`], fields)], ...options });

export const lifecycleResult = (name, response) => decode(lifecycle[`${name}Result`], payloadOf(response));

export const sourceOf = packageId => make(lifecycle.ChaincodeSource, packageId === undefined
  ? { unavailable: make(lifecycle.ChaincodeSource.Unavailable) } : { localPackage: make(lifecycle.ChaincodeSource.Local, { packageId }) });

export function install(network, { bytes }, orgs = network.orgs) {
  const proposed = org => lifecycleProposal(network, 'InstallChaincode', { chaincodeInstallPackage: bytes }, { signer: org.admin, channel: '' });
  return Promise.all(orgs.map(async org => lifecycleResult('InstallChaincode', await org.peer.process(proposed(org)))));
}

// Gives the id of the transaction, as commit() does.
export async function approve(network, org, definition, packageId, options) {
  const proposed = lifecycleProposal(network, 'ApproveChaincodeDefinitionForMyOrg', { ...definition, source: sourceOf(packageId) }, { signer: org.admin, ...options });
  await network.transact(proposed, [org]);
  return proposed.txId;
}

export async function commit(network, definition, options) {
  const proposed = lifecycleProposal(network, 'CommitChaincodeDefinition', definition, { signer: network.orgs[0].admin, ...options });
  await network.transact(proposed);
  return proposed.txId;
}

// Approves for every organisation and commits. The version is 1 and the sequence 1 unless the definition says otherwise.
export async function define(network, fields, packageId, options) {
  const definition = { version: '1', sequence: 1, ...fields };
  await Promise.all(network.orgs.map(org => approve(network, org, definition, packageId, options)));
  return commit(network, definition, options);
}

// Real peers learn by gossip who has a chaincode, and their gateways cannot endorse it until then.
export function gatewaysReady(network, options) {
  return Promise.all(network.peers.map(node => until(`${node.address} endorses ${options.chaincode}`, 30_000, () => node.endorse(network.proposal(options)))));
}
