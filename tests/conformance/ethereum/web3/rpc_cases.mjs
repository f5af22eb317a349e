// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What each method answers to good and to bad parameters, as geth and the EIPs have it:
// [what, method, params, expected].
const isHex = (text, bytes) =>
  typeof text === 'string' &&
  (bytes === undefined ? /^0x([0-9a-f]{2})*$/ : new RegExp(`^0x[0-9a-f]{${2 * bytes}}$`)).test(text);
const isQuantity = text => typeof text === 'string' && /^0x(0|[1-9a-f][0-9a-f]*)$/.test(text);

const result =
  test =>
  ({ result, error }) =>
    error === undefined && test(result);
const quantity = result(isQuantity),
  data = result(isHex),
  hash = result(value => isHex(value, 32)),
  nothing = result(value => value === null);
const is = expected => result(value => JSON.stringify(value) === JSON.stringify(expected));
const list = (count, of = () => true) =>
  result(value => Array.isArray(value) && value.length === count && value.every(of));
const has = names => result(value => names.split(' ').every(name => value?.[name] !== undefined));
const fails =
  (...codes) =>
  ({ error }) =>
    codes.includes(error?.code) && typeof error.message === 'string' && error.message !== '';
const wrong = fails(-32602),
  refused = fails(-32000);
const reverts =
  output =>
  ({ error }) =>
    error?.code === 3 && /^execution reverted/.test(error.message) && error.data === output;

const kBlock =
  'number hash parentHash nonce sha3Uncles logsBloom transactionsRoot stateRoot receiptsRoot miner ' +
  'difficulty extraData size gasLimit gasUsed timestamp transactions uncles baseFeePerGas mixHash';
const kTransaction =
  'blockHash blockNumber from gas gasPrice maxFeePerGas maxPriorityFeePerGas hash input nonce to ' +
  'transactionIndex value type accessList chainId v r s yParity';
const kReceipt =
  'blockHash blockNumber contractAddress cumulativeGasUsed effectiveGasPrice from gasUsed logs logsBloom ' +
  'status to transactionHash transactionIndex type';
const kLog =
  'address topics data blockNumber blockHash blockTimestamp transactionHash transactionIndex logIndex ' + 'removed';
const kEmptyRoot = '0x56e81f171bcc55a6ff8345e692c0f86e5b48e01b996cadc001622fb5e363b421';
const hex = number => `0x${number.toString(16)}`;

// `at` has the place of one transaction that stored a value in the contract `probe`; see rpc.mjs.
export function cases({ me, nobody, probe, at, head, encode, errors, topic }) {
  const unknown = `0x${'ab'.repeat(32)}`,
    future = hex(head + 1_000_000),
    past = hex(at.number - 1);
  const call = (name, ...args) => ({ from: me, to: probe, data: encode(name, args) });
  const bad = {
    'a word for a block': 'newest',
    'a block without 0x': '12',
    'a block with a leading zero': '0x01',
    'a block beyond 64 bits': `0x${'f'.repeat(17)}`,
  };
  const badBlocks = (method, ...before) =>
    Object.entries(bad).map(([what, block]) => [what, method, [...before, block], wrong]);
  const state = (method, shape, ...before) => [
    ...['latest', 'earliest', 'pending', 'safe', 'finalized'].map(tag => [
      `at ${tag}`,
      method,
      [...before, tag],
      shape,
    ]),
    ['at a number', method, [...before, hex(at.number)], shape],
    ['at a hash', method, [...before, { blockHash: at.hash }], shape],
    ['at a hash that must be canonical', method, [...before, { blockHash: at.hash, requireCanonical: true }], shape],
    ['at a number in an object', method, [...before, { blockNumber: hex(at.number) }], shape],
    ['at a block of the future', method, [...before, future], fails(-32000, -32001)],
    ['at an unknown hash', method, [...before, { blockHash: unknown }], fails(-32000, -32001)],
    ['without a block', method, before, answer => shape(answer) || wrong(answer)],
    ['one parameter too many', method, [...before, 'latest', null, null, null, null], wrong],
    ...badBlocks(method, ...before),
  ];
  const filter = fields => [{ fromBlock: hex(at.number), toBlock: hex(at.number), ...fields }];
  return [
    ...state('eth_getBalance', quantity, me),
    ...state('eth_getTransactionCount', quantity, me),
    ...state('eth_getCode', data, nobody),
    ...state('eth_getStorageAt', hash, probe, '0x0'),
    ...['eth_getBalance', 'eth_getCode', 'eth_getTransactionCount'].flatMap(method => [
      ['no parameters', method, [], wrong],
      ['a short address', method, ['0x1234', 'latest'], wrong],
      ['an address that is no hex', method, [`0x${'zz'.repeat(20)}`, 'latest'], wrong],
      ['an address that is a number', method, [5, 'latest'], wrong],
      ['an address that is null', method, [null, 'latest'], wrong],
    ]),
    ['before a value was stored', 'eth_getStorageAt', [probe, '0x0', past], is(`0x${'7'.padStart(64, '0')}`)],
    ['after it was stored', 'eth_getStorageAt', [probe, '0x0', hex(at.number)], is(`0x${'b'.padStart(64, '0')}`)],
    ['a slot of 32 bytes', 'eth_getStorageAt', [probe, `0x${'0'.repeat(64)}`, 'latest'], hash],
    ['a slot of 33 bytes', 'eth_getStorageAt', [probe, `0x${'0'.repeat(66)}`, 'latest'], wrong],
    ['no slot', 'eth_getStorageAt', [probe], wrong],

    ['of a balance of values', 'eth_call', [call('last'), 'latest'], hash],
    ['at an old block', 'eth_call', [call('last'), past], is(`0x${'7'.padStart(64, '0')}`)],
    ['without a block', 'eth_call', [call('last')], hash],
    ['with input for data', 'eth_call', [{ to: probe, input: encode('last', []) }, 'latest'], hash],
    ['with both, different', 'eth_call', [{ ...call('last'), input: '0x01' }, 'latest'], fails(-32000, -32602)],
    ['to nobody', 'eth_call', [{ to: nobody }, 'latest'], is('0x')],
    ['an empty one', 'eth_call', [{}, 'latest'], is('0x')],
    ['to a short address', 'eth_call', [{ to: '0x12' }, 'latest'], wrong],
    ['with odd data', 'eth_call', [{ to: probe, data: '0x123' }, 'latest'], wrong],
    ['no parameters', 'eth_call', [], wrong],
    ['a text for a call', 'eth_call', ['x', 'latest'], wrong],
    ['at a block of the future', 'eth_call', [call('last'), future], fails(-32000, -32001)],
    ['that reverts with an error', 'eth_call', [call('refuse', 5), 'latest'], reverts(errors.refused)],
    ['that reverts with a reason', 'eth_call', [call('refuseWithReason'), 'latest'], reverts(errors.reason)],
    ['that reverts silently', 'eth_call', [call('refuseSilently'), 'latest'], reverts('0x')],
    ['that burns its gas', 'eth_call', [call('burn'), 'latest'], refused],
    ['with more value than there is', 'eth_call', [{ from: nobody, to: me, value: '0x1' }, 'latest'], refused],
    ['of another chain', 'eth_call', [{ ...call('last'), chainId: '0x1' }, 'latest'], fails(-32000, -32602, -32003)],
    ['with too little gas', 'eth_call', [{ ...call('last'), gas: '0x5209' }, 'latest'], refused],
    [
      'with a tip above the highest fee',
      'eth_call',
      [{ ...call('last'), maxFeePerGas: '0x1', maxPriorityFeePerGas: '0x2' }, 'latest'],
      fails(-32000, -32602),
    ],
    [
      'with both kinds of price',
      'eth_call',
      [{ ...call('last'), gasPrice: '0x1', maxFeePerGas: '0x2' }, 'latest'],
      fails(-32000, -32602),
    ],
    [
      'with a balance that is set',
      'eth_call',
      [{ from: nobody, to: me, value: '0x1' }, 'latest', { [nobody]: { balance: '0xff' } }],
      is('0x'),
    ],
    [
      'with code that is set',
      'eth_call',
      [{ to: nobody }, 'latest', { [nobody]: { code: '0x602a60005260206000f3' } }],
      is(`0x${'2a'.padStart(64, '0')}`),
    ],
    [
      'with a slot that is set',
      'eth_call',
      [call('last'), 'latest', { [probe]: { stateDiff: { [`0x${'0'.repeat(64)}`]: `0x${'9'.padStart(64, '0')}` } } }],
      is(`0x${'9'.padStart(64, '0')}`),
    ],
    [
      'with a storage that is set',
      'eth_call',
      [call('last'), 'latest', { [probe]: { state: {} } }],
      is(`0x${'0'.repeat(64)}`),
    ],
    [
      'with storage set in both ways',
      'eth_call',
      [call('last'), 'latest', { [probe]: { state: {}, stateDiff: {} } }],
      fails(-32000, -32602),
    ],
    [
      'with a time that is set',
      'eth_call',
      [{ data: '0x4260005260206000f3' }, 'latest', {}, { time: '0x2a' }],
      is(`0x${'2a'.padStart(64, '0')}`),
    ],

    ['of a transfer', 'eth_estimateGas', [{ from: me, to: nobody, value: '0x1' }], is('0x5208')],
    ['at a block', 'eth_estimateGas', [{ from: me, to: nobody }, 'latest'], is('0x5208')],
    ['of what reverts', 'eth_estimateGas', [call('refuse', 5)], reverts(errors.refused)],
    ['of what burns its gas', 'eth_estimateGas', [call('burn')], refused],
    ['of more value than there is', 'eth_estimateGas', [{ from: nobody, to: me, value: '0x1' }], refused],
    ['with code that is set', 'eth_estimateGas', [{ to: nobody }, 'latest', { [nobody]: { code: '0xfe' } }], refused],
    ['no parameters', 'eth_estimateGas', [], wrong],

    ...['latest', 'earliest', 'safe', 'finalized', hex(at.number)].map(tag => [
      `at ${tag === hex(at.number) ? 'a number' : tag}`,
      'eth_getBlockByNumber',
      [tag, false],
      has(kBlock),
    ]),
    // Go's client refuses a block without transactions that has another root.
    [
      'without transactions',
      'eth_getBlockByNumber',
      ['0x0', true],
      value => value.result.transactionsRoot === kEmptyRoot,
    ],
    ['a block of the future', 'eth_getBlockByNumber', [future, false], nothing],
    ...badBlocks('eth_getBlockByNumber').map(([what, method, params, expected]) => [
      what,
      method,
      [...params, false],
      expected,
    ]),
    ['no parameters', 'eth_getBlockByNumber', [], wrong],
    ['a text for full', 'eth_getBlockByNumber', ['latest', 'yes'], wrong],
    [
      'by hash',
      'eth_getBlockByHash',
      [at.hash, true],
      value => has(kBlock)(value) && has(kTransaction)({ result: value.result.transactions[0] }),
    ],
    ['by an unknown hash', 'eth_getBlockByHash', [unknown, false], nothing],
    ['by a short hash', 'eth_getBlockByHash', ['0x12', false], wrong],
    ['by number', 'eth_getBlockTransactionCountByNumber', [hex(at.number)], is('0x1')],
    ['by hash', 'eth_getBlockTransactionCountByHash', [at.hash], is('0x1')],
    ['of the future', 'eth_getBlockTransactionCountByNumber', [future], nothing],
    ['by number', 'eth_getUncleCountByBlockNumber', [hex(at.number)], is('0x0')],
    ['by hash', 'eth_getUncleCountByBlockHash', [at.hash], is('0x0')],
    ['by number', 'eth_getUncleByBlockNumberAndIndex', [hex(at.number), '0x0'], nothing],
    ['by hash', 'eth_getUncleByBlockHashAndIndex', [at.hash, '0x0'], nothing],
    ['by number', 'eth_getBlockReceipts', [hex(at.number)], list(1, value => has(kReceipt)({ result: value }))],
    ['by hash', 'eth_getBlockReceipts', [at.hash], list(1)],
    ['of the future', 'eth_getBlockReceipts', [future], nothing],

    ['known', 'eth_getTransactionByHash', [at.transaction], has(kTransaction)],
    ['unknown', 'eth_getTransactionByHash', [unknown], nothing],
    ['a short hash', 'eth_getTransactionByHash', ['0x1234'], wrong],
    ['no parameters', 'eth_getTransactionByHash', [], wrong],
    ['by number', 'eth_getTransactionByBlockNumberAndIndex', [hex(at.number), '0x0'], has(kTransaction)],
    ['by hash', 'eth_getTransactionByBlockHashAndIndex', [at.hash, '0x0'], has(kTransaction)],
    ['beyond the last', 'eth_getTransactionByBlockNumberAndIndex', [hex(at.number), '0x5'], nothing],
    ['of the future', 'eth_getTransactionByBlockNumberAndIndex', [future, '0x0'], nothing],
    ['known', 'eth_getTransactionReceipt', [at.transaction], has(kReceipt)],
    ['unknown', 'eth_getTransactionReceipt', [unknown], nothing],
    ['a short hash', 'eth_getTransactionReceipt', ['0x12'], wrong],
    ['known', 'eth_getRawTransactionByHash', [at.transaction], is(at.raw)],
    ['by number', 'eth_getRawTransactionByBlockNumberAndIndex', [hex(at.number), '0x0'], is(at.raw)],

    ['of a block', 'eth_getLogs', filter({}), list(1, value => has(kLog)({ result: value }))],
    ['by the hash of a block', 'eth_getLogs', [{ blockHash: at.hash }], list(1)],
    ['by address', 'eth_getLogs', filter({ address: probe }), list(1)],
    ['by addresses', 'eth_getLogs', filter({ address: [nobody, probe] }), list(1)],
    ['by a foreign address', 'eth_getLogs', filter({ address: nobody }), is([])],
    ['by topic', 'eth_getLogs', filter({ topics: [topic] }), list(1)],
    ['by one of two topics', 'eth_getLogs', filter({ topics: [[unknown, topic]] }), list(1)],
    ['by any first topic', 'eth_getLogs', filter({ topics: [null, unknown] }), is([])],
    ['by more topics than the event has', 'eth_getLogs', filter({ topics: [topic, null, null, null] }), is([])],
    ['by five topics', 'eth_getLogs', filter({ topics: [null, null, null, null, null] }), fails(-32602, -32000)],
    [
      'over all blocks',
      'eth_getLogs',
      [{ fromBlock: 'earliest', toBlock: 'latest', address: probe, topics: [topic] }],
      list(1),
    ],
    ['without a range', 'eth_getLogs', [{}], result(Array.isArray)],
    [
      'a range that runs backwards',
      'eth_getLogs',
      [{ fromBlock: hex(at.number), toBlock: past }],
      fails(-32602, -32000),
    ],
    ['to a block of the future', 'eth_getLogs', [{ fromBlock: '0x0', toBlock: future }], wrong],
    ['from a block of the future', 'eth_getLogs', [{ fromBlock: future }], wrong],
    ['a hash and a range', 'eth_getLogs', [{ blockHash: at.hash, fromBlock: '0x0' }], wrong],
    ['by an unknown block', 'eth_getLogs', [{ blockHash: unknown }], refused],
    ['a topic of 31 bytes', 'eth_getLogs', filter({ topics: [`0x${'00'.repeat(31)}`] }), wrong],
    ['no parameters', 'eth_getLogs', [], wrong],

    ['the price', 'eth_gasPrice', [], is('0x0')],
    ['the tip', 'eth_maxPriorityFeePerGas', [], is('0x0')],
    ['the price of blobs', 'eth_blobBaseFee', [], quantity],
    [
      'two blocks',
      'eth_feeHistory',
      ['0x2', 'latest', [10, 90]],
      value =>
        has('oldestBlock baseFeePerGas gasUsedRatio reward')(value) &&
        value.result.baseFeePerGas.length === 3 &&
        value.result.reward.flat().every(each => each === '0x0'),
    ],
    ['without rewards', 'eth_feeHistory', ['0x2', 'latest'], has('oldestBlock baseFeePerGas gasUsedRatio')],
    ['a plain number', 'eth_feeHistory', [2, 'latest', []], has('oldestBlock')],
    ['percentiles that fall', 'eth_feeHistory', ['0x1', 'latest', [90, 10]], fails(-32000, -32602)],
    ['a percentile above 100', 'eth_feeHistory', ['0x1', 'latest', [101]], fails(-32000, -32602)],
    ['up to the future', 'eth_feeHistory', ['0x1', future, []], fails(-32000, -32602)],
    ['no parameters', 'eth_feeHistory', [], wrong],

    ['of the chain', 'eth_chainId', [], is('0x4ee8')],
    ['of the chain', 'net_version', [], is('20200')],
    ['it does', 'net_listening', [], is(true)],
    ['a quantity', 'net_peerCount', [], quantity],
    ['it is not', 'eth_syncing', [], is(false)],
    ['a name', 'web3_clientVersion', [], result(value => /^\S+\/v?\d/.test(value))],
    [
      'of a text',
      'web3_sha3',
      ['0x68656c6c6f'],
      is('0x1c8aff950685c2ed4bc3174f3472287b56d9517b9c948127319a09a7a36deac8'),
    ],
    ['of no hex', 'web3_sha3', ['hello'], wrong],
    ['a list', 'eth_accounts', [], result(Array.isArray)],
    ['no miner', 'eth_mining', [], result(value => typeof value === 'boolean')],
    ['none', 'eth_hashrate', [], is('0x0')],
    ['an address', 'eth_coinbase', [], result(value => isHex(value, 20))],
    ['a parameter too many', 'eth_chainId', ['x'], wrong],
    ['that nobody has', 'eth_noSuchMethod', [], fails(-32601)],

    [
      'for a call that stores',
      'eth_createAccessList',
      [call('store', 1, 2, ''), 'latest'],
      value => has('accessList gasUsed')(value) && value.result.accessList[0].storageKeys.length === 2,
    ],
    ['for a call that reverts', 'eth_createAccessList', [call('refuse', 1), 'latest'], has('accessList error gasUsed')],
    [
      'of a block with two calls',
      'eth_simulateV1',
      [{ blockStateCalls: [{ calls: [call('store', 1, 99, ''), call('last')] }] }, 'latest'],
      value =>
        value.result?.[0]?.calls?.length === 2 &&
        BigInt(value.result[0].calls[1].returnData) === 99n &&
        value.result[0].calls[0].logs.length === 1,
    ],
    [
      'that moves value, traced',
      'eth_simulateV1',
      [
        {
          traceTransfers: true,
          blockStateCalls: [
            { stateOverrides: { [nobody]: { balance: '0x5' } }, calls: [{ from: nobody, to: me, value: '0x5' }] },
          ],
        },
        'latest',
      ],
      value => value.result?.[0].calls[0].logs.length === 1,
    ],
    [
      'not yet, or a proof',
      'eth_getProof',
      [probe, ['0x0'], 'latest'],
      value =>
        value.error?.code === -32000 || has('balance codeHash nonce storageHash accountProof storageProof')(value),
    ],

    ['the counts', 'txpool_status', [], has('pending queued')],
    ['everything', 'txpool_content', [], has('pending queued')],
    ['in short', 'txpool_inspect', [], has('pending queued')],
    ['of one sender', 'txpool_contentFrom', [me], has('pending queued')],

    [
      'each step',
      'debug_traceTransaction',
      [at.transaction],
      value =>
        has('gas failed returnValue structLogs')(value) &&
        has('pc op gas gasCost depth')({ result: value.result.structLogs[0] }),
    ],
    [
      'its calls',
      'debug_traceTransaction',
      [at.transaction, { tracer: 'callTracer' }],
      has('from to type gas gasUsed input output value'),
    ],
    [
      'its calls with logs',
      'debug_traceTransaction',
      [at.transaction, { tracer: 'callTracer', tracerConfig: { withLog: true } }],
      value => value.result?.logs?.length === 1,
    ],
    [
      'what it met',
      'debug_traceTransaction',
      [at.transaction, { tracer: 'prestateTracer' }],
      value => value.result?.[probe]?.code !== undefined,
    ],
    [
      'what it changed',
      'debug_traceTransaction',
      [at.transaction, { tracer: 'prestateTracer', tracerConfig: { diffMode: true } }],
      value => has('pre post')(value) && value.result.post[probe].storage !== undefined,
    ],
    [
      'its calls side by side',
      'debug_traceTransaction',
      [at.transaction, { tracer: 'flatCallTracer' }],
      list(1, value => value.action.to === probe && value.transactionHash === at.transaction && value.type === 'call'),
    ],
    [
      'what bundlers check',
      'debug_traceCall',
      [call('refuse', 5), 'latest', { tracer: 'erc7562Tracer' }],
      has('usedOpcodes accessedSlots contractSize extCodeAccessInfo outOfGas'),
    ],
    [
      'by several tracers',
      'debug_traceBlockByNumber',
      [hex(at.number), { tracer: 'muxTracer', tracerConfig: { callTracer: null, flatCallTracer: null } }],
      list(1, ({ result }) => result.callTracer.to === probe && result.flatCallTracer[0].blockHash === at.hash),
    ],
    ['an unknown one', 'debug_traceTransaction', [unknown], refused],
    [
      'an unknown tracer',
      'debug_traceTransaction',
      [at.transaction, { tracer: 'noSuchTracer' }],
      fails(-32000, -32602),
    ],
    [
      'a call that reverts',
      'debug_traceCall',
      [call('refuse', 5), 'latest', { tracer: 'callTracer' }],
      value => value.result?.error === 'execution reverted' && value.result.output === errors.refused,
    ],
    [
      'by number',
      'debug_traceBlockByNumber',
      [hex(at.number), { tracer: 'callTracer' }],
      list(1, value => value.txHash === at.transaction && value.result.to === probe),
    ],
    ['by hash', 'debug_traceBlockByHash', [at.hash, { tracer: 'callTracer' }], list(1)],
    ['of the future', 'debug_traceBlockByNumber', [future, { tracer: 'callTracer' }], refused],
    ['known', 'debug_getRawTransaction', [at.transaction], is(at.raw)],
    ['its calls', 'trace_transaction', [at.transaction], list(1, ({ action }) => action.to === probe)],
    ['unknown', 'trace_transaction', [unknown], nothing],
    ['by number', 'trace_block', [hex(at.number)], list(1, value => value.transactionHash === at.transaction)],
    ['of the future', 'trace_block', [future], nothing],
  ];
}
