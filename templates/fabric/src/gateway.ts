// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
import { createPrivateKey } from 'node:crypto';
import { Client, credentials } from '@grpc/grpc-js';
import { connect, hash, type Network, signers } from '@hyperledger/fabric-gateway';

/** Certificates and the key are PEM text. */
export interface Settings {
  /** HOST:PORT of your organisation's peer. */
  peer: string;
  tlsRoot: string;
  channel: string;
  mspId: string;
  certificate: string;
  privateKey: string;
}

const timeout = () => ({ deadline: Date.now() + 60_000 });

/** Connects to a peer as one user. Reuse the connection, and close it when the application stops. */
export function openGateway(settings: Settings): { network: Network; close(): void } {
  const client = new Client(settings.peer, credentials.createSsl(Buffer.from(settings.tlsRoot)));
  const gateway = connect({
    client,
    identity: { mspId: settings.mspId, credentials: Buffer.from(settings.certificate) },
    signer: signers.newPrivateKeySigner(createPrivateKey(settings.privateKey)),
    hash: hash.sha256,
    evaluateOptions: timeout,
    endorseOptions: timeout,
    submitOptions: timeout,
    commitStatusOptions: timeout,
  });
  return {
    network: gateway.getNetwork(settings.channel),
    close() {
      gateway.close();
      client.close();
    },
  };
}
