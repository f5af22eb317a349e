// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Searches text or bytes for amounts and keys that must not leave a client.

/** Returns an amount's decimal, formatted and binary forms. The amount must be large enough not to occur by chance. */
export function formsOfAmount(cents) {
  const bytes = Buffer.alloc(8);
  bytes.writeBigUInt64BE(cents);
  const significant = bytes.subarray(bytes.findIndex(Boolean));
  const fraction = String(cents).slice(-2);
  const texts = [String(cents), `${cents / 100n}.${fraction}`, `${(cents / 100n).toLocaleString('en')}.${fraction}`];
  return [...texts, ...formsOfBytes(Buffer.concat([Buffer.alloc(2), significant])), ...formsOfBytes(Buffer.from(bytes).reverse())];
}

export const formsOfBytes = bytes => [Buffer.from(bytes), ...['hex', 'base64'].map(encoding => Buffer.from(bytes).toString(encoding))];

export const findLeaks = (content, forms) => forms.filter(form => Buffer.from(content).includes(form));
