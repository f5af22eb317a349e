// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Takes one order from placement to receipt. Each organisation acts when it sees the other's event.
import { startDevelopment } from './development.js';

const { buyer, supplier, stop } = await startDevelopment();
try {
  await buyer.place('PO-1', 'Org2MSP', 'flour', 40);
  console.log('The supplier sees:', await supplier.waitFor('PO-1', 'placed'));
  await supplier.ship('PO-1');
  await buyer.waitFor('PO-1', 'shipped');
  await buyer.receive('PO-1');
  console.log(`PO-1 is ${(await buyer.read('PO-1')).status}`);
} finally {
  await stop();
}
