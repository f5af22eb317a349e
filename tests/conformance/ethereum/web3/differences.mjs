// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Where Hanse is meant to answer otherwise than anvil 1.7.1, and why. Each entry names facts of the run, `TOOL FACT`, where
// * stands for anything. A difference that no entry names fails the run.
const differences = [
  {
    why: 'gas is free; anvil advises a tip of one gwei',
    facts: [
      'rpc method: eth_gasPrice the price',
      'rpc method: eth_maxPriorityFeePerGas the tip',
      'ethers the chain: gas is free, *',
      'viem client: a price of zero',
    ],
  },
  {
    why: 'a client that sends again because an answer was lost goes on as after the first time; anvil answers an error',
    facts: ['ethers a nonce: the same once more'],
  },
  { why: 'a block is final at once; anvil waits for epochs', facts: ['ethers at an old block: the newest block is *'] },
  { why: 'nodes hold no keys; anvil signs for its accounts', facts: ['rpc method: eth_accounts a list'] },
  {
    why:
      'the pending block has no hash yet, and its transactions have not run; blocks and logs have `blockTimestamp`. Like ' +
      'geth, a node leaves out rewards that nobody asked for and refuses a block of the future',
    facts: [
      'rpc method: eth_getBlockBy* *',
      'rpc method: eth_getTransaction* *',
      'rpc method: eth_getBlockReceipts *',
      'rpc method: eth_feeHistory *',
    ],
  },
  {
    why: '-32000 or null, as geth has it; anvil has codes of its own',
    facts: [
      'rpc method: eth_* at a block of the future',
      'rpc method: eth_* at an unknown hash',
      'rpc method: eth_getBlockTransactionCountByNumber of the future',
    ],
  },
  { why: 'no block means the latest; anvil wants one', facts: ['rpc method: eth_* without a block'] },
  {
    why: "the same refusals, with geth's codes",
    facts: [
      'rpc method: eth_* that burns its gas',
      'rpc method: eth_* of what burns its gas',
      'rpc method: eth_* with * value than there is',
    ],
  },
  {
    why: 'refused; anvil reads `input` where `data` says something else, and estimates a transfer that nobody can pay',
    facts: ['rpc method: eth_call with both, different', 'rpc method: eth_estimateGas of more value than there is'],
  },
  { why: 'refused; anvil cuts it', facts: ['rpc method: eth_getStorageAt a slot of 33 bytes'] },
  {
    why: 'null in a filter wants a topic at that place, whatever it is; a range from high to low is an error',
    facts: [
      'rpc method: eth_getLogs by more topics than the event has',
      'rpc method: eth_getLogs a range that runs backwards',
    ],
  },
  {
    why: 'refused, as geth does; anvil takes them',
    facts: ['rpc method: eth_* a block with a leading zero', 'rpc method: eth_call with both kinds of price'],
  },
  {
    why: 'errors as geth has them; the list for a call that reverts stands beside the error. There are no proofs',
    facts: [
      'rpc method: eth_estimateGas with code that is set',
      'rpc method: eth_createAccessList for a call that reverts',
      'rpc method: eth_getProof *',
    ],
  },
  {
    why: "an error with geth's code; anvil traces nothing, or runs the tracer's name as a program",
    facts: ['rpc method: debug_trace* an unknown *', 'rpc method: debug_trace* of the future'],
  },
  {
    why: 'anvil lacks them',
    facts: [
      'rpc method: net_peerCount a quantity',
      'rpc method: eth_mining no miner',
      'rpc method: txpool_contentFrom of one sender',
      'rpc method: debug_traceTransaction its calls side by side',
      'rpc method: debug_traceCall what bundlers check',
      'rpc method: debug_traceBlockByNumber by several tracers',
    ],
  },
  {
    why: '-32000, as geth has it',
    facts: ['rpc method: eth_call of another chain', 'rpc method: eth_call with a tip above the highest fee'],
  },
  {
    why: 'an error, as execution-apis has it; anvil answers the part that there is',
    facts: ['rpc method: eth_getLogs to a block of the future'],
  },
  {
    why: "null, as Parity's nodes have it; anvil answers an empty list",
    facts: ['rpc method: trace_transaction unknown', 'rpc method: trace_block of the future'],
  },
  { why: 'blocks show their size, as everywhere', facts: ['rpc method: eth_simulateV1 *'] },
  { why: '-32700, as JSON-RPC has it', facts: ['rpc envelope: what is no JSON'] },
  {
    why: '-32000, as geth has it; anvil has -32003 or -32602, and takes signatures with a high s, which EIP-2 forbids',
    facts: ['rpc a transaction is refused for: *'],
  },
  { why: 'a development chain has Multicall3, and anvil does not', facts: ['hooks many calls in one: *'] },
  { why: 'anvil lacks hardhat_setPrevRandao', facts: ['hooks * the next block: as it was told'] },
];

const pattern = text => new RegExp(`^${text.replace(/[.+?^${}()|[\]\\]/g, '\\$&').replaceAll('*', '.*')}$`);
const patterns = differences.flatMap(({ facts }) => facts.map(pattern));

export const isMeant = fact => patterns.some(each => each.test(fact));
