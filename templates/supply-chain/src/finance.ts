// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The business operations. Each is signed by the party that is responsible for it. Run one operation at a time.
import { stringToHex, zeroAddress } from 'viem';
import type { Address, TransactionReceipt } from 'viem';
import type { Chain, Party } from './chain.ts';
import type { Operation } from './operations.ts';
import type { Booking, Statements } from './statements.ts';
import { secondsPerDay, toCents, toDay } from './units.ts';

const erc1155 = 2; // DeliveryVersusPayment.Standard.ERC1155

/** A request that breaks a business rule. The message is shown to the user. */
export class Rejection extends Error {}

interface Trade {
  seller: Address;
  terms: { asset: Address; cash: Address; price: bigint };
}

export class Finance {
  private readonly chain: Chain;
  private readonly statements: Statements;

  constructor(chain: Chain, statements: Statements) {
    this.chain = chain;
    this.statements = statements;
  }

  async openAccounts(): Promise<void> {
    const { buyer, bank, Market } = this.chain.addresses;
    const cents = toCents('1000000');
    for (const payee of [buyer, bank]) {
      const receipt = await this.chain.send('bank', 'Deposit', 'mint', [payee, cents]);
      await this.book(receipt, { description: 'Opening deposit', payer: zeroAddress, payee, cents });
    }
    await this.chain.send('bank', 'Invoices', 'setCreditLimit', [buyer, toCents('500000')]);
    await this.chain.send('supplier', 'Invoices', 'setApprovalForAll', [Market, true]);
  }

  async submit(operation: Operation, number: string, cents: bigint, days: number): Promise<void> {
    if (Buffer.byteLength(number) > 32) throw new Rejection('An invoice number can have at most 32 bytes.');
    const dueTime = operation.time + days * secondsPerDay;
    await operation.send('supplier', 'Invoices', 'submit', [this.chain.addresses.buyer, cents, dueTime, stringToHex(number, { size: 32 })]);
  }

  async accept(operation: Operation, invoice: number): Promise<void> {
    await operation.send('buyer', 'Invoices', 'accept', [invoice]);
  }

  async reject(operation: Operation, invoice: number): Promise<void> {
    await operation.send('buyer', 'Invoices', 'cancel', [invoice]);
  }

  /** Offers part or all of a receivable to the bank, for one day. */
  async offer(operation: Operation, invoice: number, quantity: bigint, price: bigint): Promise<void> {
    const { supplier, bank, Invoices, Deposit } = this.chain.addresses;
    const held = await this.chain.read<bigint>('Invoices', 'balanceOf', [supplier, invoice]);
    if (quantity > held) throw new Rejection('The supplier does not hold that much of the invoice.');
    if (price > quantity) throw new Rejection('The price cannot exceed the face value.');
    const deadline = operation.time + secondsPerDay;
    const terms = { buyer: bank, deadline, standard: erc1155, asset: Invoices, tokenId: invoice, quantity, cash: Deposit, price };
    await operation.send('supplier', 'Market', 'offer', [terms]);
  }

  /** The bank pays the price and receives the receivable in one transaction. */
  async buy(operation: Operation, offer: number): Promise<void> {
    const { bank, Invoices, Deposit, Market } = this.chain.addresses;
    const { seller, terms } = await this.chain.read<Trade>('Market', 'getTrade', [offer]);
    // Any account can offer the bank any token.
    if (terms.asset.toLowerCase() !== Invoices || terms.cash.toLowerCase() !== Deposit) {
      throw new Rejection('There is no such offer for a receivable.');
    }
    await operation.send('bank', 'Deposit', 'approve', [Market, terms.price], 'approval');
    const receipt = await operation.send('bank', 'Market', 'settle', [offer]);
    await this.book(receipt, { description: 'Financing', payer: bank, payee: seller, cents: terms.price });
  }

  async decline(operation: Operation, offer: number): Promise<void> {
    await operation.send('bank', 'Market', 'cancel', [offer]);
  }

  async pay(operation: Operation, invoice: number): Promise<void> {
    const { buyer, Invoices } = this.chain.addresses;
    const { amount, debtor } = await this.chain.read<{ amount: bigint; debtor: Address }>('Invoices', 'getInvoice', [invoice]);
    if (debtor.toLowerCase() !== buyer) throw new Rejection('The buyer has no such invoice.');
    await operation.send('buyer', 'Deposit', 'approve', [Invoices, amount], 'approval');
    const receipt = await operation.send('buyer', 'Invoices', 'pay', [invoice]);
    await this.book(receipt, { description: 'Invoice payment', payer: buyer, payee: Invoices, cents: amount });
  }

  async redeem(operation: Operation, invoice: number, holder: Party): Promise<void> {
    const { addresses } = this.chain;
    const receipt = await operation.send(holder, 'Invoices', 'redeem', [invoice]);
    const { amount } = this.chain.event<{ amount: bigint }>(receipt, 'Invoices', 'Redeemed');
    await this.book(receipt, { description: 'Redemption', payer: addresses.Invoices, payee: addresses[holder], cents: amount });
  }

  /** Charges the buyer a fee in the statement only. It is a discrepancy until `payFee` moves the same amount. */
  async bookFee(cents: bigint): Promise<void> {
    const { buyer, bank } = this.chain.addresses;
    this.statements.book(toDay(await this.chain.now()), { description: 'Service fee', payer: buyer, payee: bank, cents });
  }

  async payFee(operation: Operation, cents: bigint): Promise<void> {
    await operation.send('buyer', 'Deposit', 'transfer', [this.chain.addresses.bank, cents]);
  }

  private async book(receipt: TransactionReceipt, booking: Booking): Promise<void> {
    const { timestamp } = await this.chain.block(receipt.blockNumber);
    this.statements.book(toDay(Number(timestamp)), booking, receipt.transactionHash);
  }
}
