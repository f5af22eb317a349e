// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What random programs and sequences stand on, equal on both chains: an account that pays, and a contract that reads much state
// in one call.
import { ethers } from '../../../../e2e/harness/chain.mjs';
import { Assembler } from './assembler.mjs';
import { dumpSize, slotCount } from './program.mjs';

export const hex = bytes => '0x' + Buffer.from(bytes).toString('hex');
const precompiles = [...Array(18).keys(), 256].map(i => ethers.toBeHex(i, 20));

// Answers balance, code hash and slots of each address that it is given.
function inspector() {
  const words = slotCount + 2, code = new Assembler();
  code.put(0).jumpdest('next').put('DUP1 CALLDATASIZE GT').pushLabel('read').put('JUMPI', words, 'MUL', 0, 'RETURN');
  code.jumpdest('read').put('DUP1 CALLDATALOAD', 'DUP2', words, 'MUL');                       // offset, address, place of its answer
  code.put('DUP2 BALANCE DUP2 MSTORE', 'DUP2 EXTCODEHASH DUP2', 32, 'ADD MSTORE');
  code.put(slotCount * 32, 'DUP2', 64, 'ADD', dumpSize, 0, 'DUP6', 50_000, 'STATICCALL');
  code.put('POP POP POP', 32, 'ADD').pushLabel('next').put('JUMP');
  const body = code.code();
  return new Assembler().put(body.length, 'DUP1').pushLabel('body').put(0, 'CODECOPY', 0, 'RETURN').label('body').data(body).code();
}

export class Ground {
  constructor(peers, account) { this.peers = peers, this.account = account, this.nonce = 0; }

  async prepare() {
    const [ours, anvil] = this.peers, coinbase = { data: hex(new Assembler().put('COINBASE', 0, 'MSTORE', 32, 0, 'RETURN').code()) };
    await anvil.ask([['anvil_setCoinbase', ethers.dataSlice((await ours.ask([['eth_call', coinbase, 'latest']]))[0], 12)]]);
    // So that none of them comes into being in the middle. By self-destruction: some refuse a call without input.
    await this.run(precompiles.map(to => ({ to: null, value: 1, data: hex(new Assembler().put(to, 'SELFDESTRUCT').code()) })));
    [{ contractAddress: this.inspector }] = await this.run([{ to: null, data: hex(inspector()), gasLimit: 1_000_000 }]);
  }

  // Transactions of the paying account, which must succeed.
  async run(orders) {
    const txs = orders.map(order => this.account.transaction({ type: 0, nonce: this.nonce++, gasLimit: 100_000, ...order }));
    const receipts = await Promise.all(this.peers.map(async peer => {
      await peer.send(txs.map(tx => tx.raw));
      return peer.receipts(txs.map(tx => tx.hash));
    }));
    for (const receipt of receipts.flat()) if (receipt?.status !== '0x1') throw new Error(`a preparing transaction failed: ${JSON.stringify(receipt)}`);
    return receipts[0];
  }

  // Of each list of addresses what the inspector says.
  inspect(peer, lists) {
    return peer.ask(lists.map(list => ['eth_call', { to: this.inspector, gas: '0x1c9c380',
      data: ethers.concat(list.map(address => ethers.zeroPadValue(address, 32))) }, 'latest']));
  }
}
