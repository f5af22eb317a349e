// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// How a transaction accepts the risks that the node finds in it (src/protocol/ports/accepted_risks.hpp).
import { concat, toUtf8Bytes, zeroPadBytes } from 'ethers/utils';

/** Reads the node's rejection. It reads the text, because a browser wallet passes on nothing else. */
export function unacceptedRisks(error: unknown): { reason: string; risks: string[] } | undefined {
  const { message, data } = (error ?? {}) as { message?: string; data?: { message?: string } };
  const found = /unaccepted risk: (.*?)\. To proceed anyway, run: (.*)/.exec(`${message}\n${data?.message}`);
  const risks = [...(found?.[2] ?? '').matchAll(/--accept ([a-z-]+)/g)].map(([, name]) => name);
  return found && risks.length ? { reason: found[1], risks } : undefined;
}

export const acceptingData = (data: string, risks: string[]): string =>
  concat([data, ...risks.map(name => zeroPadBytes(toUtf8Bytes(`accept:${name}`), 32))]);
