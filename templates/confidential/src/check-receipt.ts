// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Checks a payment's receipt without a node or a key.
import { checkReceipt, parseReceipt } from '../lib/confidential/index.ts';
import { readText } from './keys.ts';
import './setup.ts';

try {
  const [receiptFile, genesisFile, token] = process.argv.slice(2);
  if (!token) throw new Error('Usage: npm run check-receipt RECEIPT_FILE GENESIS_FILE TOKEN_ADDRESS');
  const payment = checkReceipt(readText(genesisFile), token, parseReceipt(readText(receiptFile)));
  console.log(`${payment.from} paid ${payment.amount} base units to ${payment.to} in block ${payment.block}.`);
} catch (error) {
  console.error((error as Error).message);
  process.exitCode = 1;
}
