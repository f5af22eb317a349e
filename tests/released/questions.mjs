// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What to ask a chain that story.mjs made: every block, transaction and account of both groups, each method that only reads,
// with good and with bad parameters, and the commands that ask.
import { accounts, ethers, rpc } from '../e2e/harness/chain.mjs';
import { compiled } from '../conformance/ethereum/web3/contracts.mjs';
import { cases } from '../conformance/ethereum/web3/rpc_cases.mjs';
import { calldata, counters } from '../e2e/wasm/counters.mjs';
import { builtIn, dataOf, openTable, pathOf, probeOf, replays } from './story.mjs';

export const keyForms = ['pem', 'p12', 'json'];
const hex = number => `0x${number.toString(16)}`;
const kSettings = ['tx_count_limit', 'consensus_leader_period', 'tx_gas_limit', 'tx_gas_price', 'compatibility_version', 'feature_balance',
  'feature_execution_v2', 'feature_wasm', 'no_such_key'];

async function ofWeb3(chain) {
  const ask = (...question) => rpc(chain.web3(0), ...question), head = Number(await ask('eth_blockNumber')), questions = [], who = new Set();
  for (let number = 0; number <= head; number++) {
    const block = await ask('eth_getBlockByNumber', hex(number), true), receipts = await ask('eth_getBlockReceipts', hex(number));
    questions.push(['eth_getBlockByNumber', hex(number), true], ['eth_getBlockReceipts', hex(number)], ['eth_getBlockByHash', block.hash, false],
      ['debug_traceBlockByNumber', hex(number), { tracer: 'callTracer', tracerConfig: { withLog: true } }], ['eth_getLogs', { blockHash: block.hash }]);
    for (const { hash, from, to } of block.transactions) {
      const raw = await ask('eth_getRawTransactionByHash', hash);
      questions.push(['eth_getTransactionByHash', hash], ['eth_getTransactionReceipt', hash], ['eth_getRawTransactionByHash', hash], ['eth_sendRawTransaction', raw]);
      [from, to].forEach(each => each && who.add(each));
    }
    receipts.forEach(({ contractAddress }) => contractAddress && who.add(contractAddress));
  }
  for (const account of who)
    for (const block of ['latest', hex(head >> 1), hex(head >> 2)])
      questions.push(...['eth_getBalance', 'eth_getTransactionCount', 'eth_getCode'].map(method => [method, account, block]),
        ...['0x0', '0x1'].map(slot => ['eth_getStorageAt', account, slot, block]));
  questions.push(['eth_protocolVersion'], ['eth_blockNumber'], ['eth_getRawTransactionByBlockHashAndIndex', (await ask('eth_getBlockByNumber', '0x2', false)).hash, '0x0']);
  questions.push(['eth_feeHistory', hex(head), 'latest', [5, 50, 95]], ['eth_getLogs', { fromBlock: '0x0', toBlock: 'latest' }]);
  return [...questions, ...await ofBuiltIns(chain), ...await explorerAndProofRequests(chain), ...await rawDataAndReplayRequests(chain),
    ...await monitoringRequests(chain), ...await parameters(chain, head)];
}

// Traces, Otterscan's methods, proofs and usage, around the transaction that story.mjs stored a value with.
async function explorerAndProofRequests(chain) {
  const block = await rpc(chain.web3(0), 'eth_getBlockByNumber', '0x2', false), [hash] = block.transactions, me = accounts[0].address;
  const subjects = [{ kind: 'block' }, { kind: 'receipt', hash }, { kind: 'account', address: probeOf(), slots: [] }];
  const exportQuery = '0x1a00011a100120020b0b'; // blocks 1 and 2
  return [['ots_getApiLevel'], ['ots_hasCode', probeOf(), 'latest'], ['ots_getContractCreator', probeOf()], ['ots_getBlockDetailsByHash', block.hash],
    ['ots_getBlockTransactions', 2, 0, 10], ['ots_getTransactionBySenderAndNonce', me, 1], ['ots_searchTransactionsBefore', me, 0, 10], ['ots_searchTransactionsAfter', me, 0, 10],
    ...['trace_transaction', 'ots_getTransactionError', 'ots_getInternalOperations', 'ots_traceTransaction'].map(method => [method, hash]),
    ...['trace_block', 'erigon_getHeaderByNumber', 'ots_getBlockDetails'].map(method => [method, '0x2']),
    ...subjects.flatMap(subject => [['hanse_getProof', subject], ['getProof', 'group0', subject]]),
    ['hanse_readExport', exportQuery], ['readExport', 'group0', exportQuery], ['callAtBlock', 'group0', { to: probeOf() }, '0x2'],
    ['eth_getProof', probeOf(), [ethers.ZeroHash], 'latest'], ['getGroupUsage', 'group0', '', 0, 20]];
}

// The node's capabilities, and encodings and Parity-style replays of the block in which story.mjs stored a value.
async function rawDataAndReplayRequests(chain) {
  const block = await rpc(chain.web3(0), 'eth_getBlockByNumber', '0x2', true);
  const [{ hash, from, to, input }] = block.transactions;
  const raw = await rpc(chain.web3(0), 'eth_getRawTransactionByHash', hash);
  const call = { from, to, input }, types = ['trace', 'stateDiff'];
  return [['eth_baseFee'], ['eth_capabilities'], ['eth_config'], ['debug_getBadBlocks'], ['eth_getHeaderByHash', block.hash],
    ...['eth_getHeaderByNumber', 'debug_getRawHeader', 'debug_getRawBlock', 'debug_getRawReceipts'].flatMap(method => [[method, '0x2'], [method, '0xffffff']]),
    ['eth_getStorageValues', { [to]: [ethers.ZeroHash, ethers.toBeHex(1, 32)] }, '0x2'], ['eth_fillTransaction', call],
    ['trace_get', hash, []], ['trace_filter', { fromBlock: '0x1', toBlock: '0x14', toAddress: [to] }], ['trace_call', call, types, '0x1'],
    ['trace_rawTransaction', raw, types], ['trace_replayTransaction', hash, [...types, 'vmTrace']], ['trace_replayBlockTransactions', '0x2', types]];
}

// The monitoring methods of Besu, GoQuorum and geth.
async function monitoringRequests(chain) {
  const { hash } = await rpc(chain.web3(0), 'eth_getBlockByNumber', '0x2', false);
  const withParams = (methods, ...params) => methods.map(method => [method, ...params]);
  return [
    ...withParams(['txpool_besuStatistics', 'txpool_besuTransactions', 'txpool_besuPendingTransactions', 'admin_nodeInfo', 'admin_peers', 'qbft_getPendingVotes',
      'ibft_getPendingVotes', 'clique_status', 'clique_proposals', 'istanbul_isValidator', 'istanbul_nodeAddress', 'istanbul_candidates']),
    ...withParams(['qbft_getValidatorsByBlockNumber', 'ibft_getValidatorsByBlockNumber', 'clique_getSigners', 'istanbul_getValidators'], '0x2'),
    ...withParams(['qbft_getValidatorsByBlockHash', 'ibft_getValidatorsByBlockHash', 'clique_getSignersAtHash', 'istanbul_getValidatorsAtHash'], hash),
    ...withParams(['qbft_getSignerMetrics', 'ibft_getSignerMetrics', 'clique_getSignerMetrics'], '0x1', '0x8'),
  ];
}

// What built-in contracts keep: tables and their order, folders, balances, settings.
async function ofBuiltIns(chain) {
  const ships = await openTable(chain, 'ships'), call = (to, signature, ...args) => ['eth_call', { to: typeof to === 'number' ? builtIn(to) : to, data: dataOf(signature, args) }, 'latest'];
  return [call(ships, 'select(string)', 'lisa'), call(ships, 'select((uint8,string,string)[],(uint32,uint32))', [[1, 'name', 'bunte kuh']], [0, 500]),
    call(ships, 'select((uint8,string,string)[],(uint32,uint32))', [[4, 'port', 'lübeck']], [0, 500]), call(ships, 'count((uint8,string)[])', [[0, 'cog 2']]),
    call(0x1002, 'descWithKeyOrder(string)', 'ships'), call(0x100e, 'list(string)', '/'), call(0x100e, 'list(string)', '/tables'), call(0x100e, 'list(string)', '/apps'),
    call(0x100e, 'readlink(string)', '/apps/probe/1.0'), call(0x100c, 'userBalance(string)', 'ann'), call(0x1000, 'getValueByKey(string)', 'tx_count_limit')];
}

// The cases that hold for geth and for us, around the transaction that story.mjs stored a value with.
async function parameters(chain, head) {
  const probe = new ethers.Interface(compiled(['Probe.sol']).contracts.Probe.abi), me = accounts[0].address;
  const block = await rpc(chain.web3(0), 'eth_getBlockByNumber', '0x2', true), [{ hash }] = block.transactions;
  const at = { number: 2, hash: block.hash, transaction: hash, raw: '' };
  return cases({ me, at, probe: probeOf(), nobody: '0x00000000000000000000000000000000000000aa', head, topic: probe.getEvent('Stored').topicHash,
    encode: (name, args) => probe.encodeFunctionData(name, args), errors: {} }).map(([, method, params]) => [method, ...params]);
}

async function ofNative(chain, group) {
  const ask = (...question) => rpc(chain.native(0), ...question), head = await ask('getBlockNumber', group, ''), questions = [], made = new Set();
  for (let number = 0; number <= head; number++) {
    const block = await ask('getBlockByNumber', group, '', number, false, false);
    questions.push(['getBlockByNumber', group, '', number, false, false], ['getBlockByNumber', group, '', number, true, true],
      ['getBlockByHash', group, '', block.hash, false, true], ['getBlockHashByNumber', group, '', number]);
    for (const { hash } of block.transactions ?? []) {
      questions.push(['getTransaction', group, '', hash, true], ['getTransactionReceipt', group, '', hash, true]);
      const { contractAddress } = await ask('getTransactionReceipt', group, '', hash, false);
      if (contractAddress) made.add(contractAddress);
    }
  }
  for (const contract of made) questions.push(['getCode', group, '', contract], ['getABI', group, '', contract], ['call', group, '', contract, '0x'], ['call', group, '', contract, '0x12345678']);
  questions.push(...kSettings.map(key => ['getSystemConfigByKey', group, '', key]), ...['consensus_sealer', 'consensus_observer'].map(type => ['getNodeListByType', group, '', type]));
  questions.push(...['getBlockNumber', 'getSealerList', 'getObserverList', 'getPbftView', 'getConsensusStatus', 'getSyncStatus', 'getPendingTxSize',
    'getTotalTransactionCount', 'getGroupNodeInfo'].map(method => [method, group, '']), ['getGroupInfo', group], ['getGroupPeers', group]);
  return [...questions, ['getLogs', group, { fromBlock: 0, toBlock: head }], ['getBlockByNumber', group, '', head + 9, false, false], ['getTransaction', group, '', `0x${'ab'.repeat(32)}`, false]];
}

async function ofCommands(chain) {
  const web3 = (await rpc(chain.web3(0), 'eth_getBlockByNumber', '0x2', false)), group = ['--rpc', '{native}', '--group', 'group0'], [hash] = web3.transactions;
  const shown = ['tx', 'receipt'].flatMap(noun => [['--rpc', '{web3}'], group].map(where => [noun, 'show', hash, ...where]));
  return [['block', 'show', '2', '--rpc', '{web3}'], ['block', 'show', '2', ...group], ['block', 'show', web3.hash, '--rpc', '{web3}'], ['block', 'show', '99999', '--rpc', '{web3}'], ...shown,
    ['contract', 'call', probeOf(), 'last()(uint256)', '--rpc', '{web3}'], ['contract', 'call', probeOf(), 'last()(uint256)', ...group],
    ['contract', 'call', probeOf(), 'refuseWithReason()', '--rpc', '{web3}'], ['chain', 'status', '{dir}'], ['chain', 'status', '{dir}', '--group', 'group1'],
    ['account', 'list', '--accounts', '{dir}/accounts'], ...keyForms.flatMap(form => [[`standard.${form}`], [`sm.${form}`, ...form === 'json' ? ['--sm'] : []]])
      .map(([file, ...suite]) => ['account', 'import', `{dir}/${file}`, '--password-file', '{dir}/password', '--accounts', `{dir}/of-${file}`, ...suite])].map(words => ['hanse', ...words]);
}

export async function questionsOf(chain) {
  const all = [...await ofWeb3(chain), ...await ofNative(chain, 'group0'), ...await ofNative(chain, 'group1'),
    ...counters.map(counter => ['call', 'group0', '', pathOf(counter), calldata('get')]),
    ...replays, ['getGroupList'], ['getGroupInfoList'], ['getPeers'], ['getBlockNumber', 'no_such_group', ''], ...await ofCommands(chain)];
  return [...new Map(all.map(question => [JSON.stringify(question), question])).values()];
}
