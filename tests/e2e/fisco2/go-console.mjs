// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The Go SDK's console. It exits with 0 after most errors, so only its output shows the result.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { generateKeyPairSync } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { rpc, timeoutOf } from '../harness/chain.mjs';
import { peerOf, sdkDirectory } from './context.mjs';

// Returns a function that runs a console command and matches its output. `type` is channel or rpc.
function goConsole(program, chain, type = 'channel') {
  const cwd = sdkDirectory(chain);
  const url = type === 'channel' ? peerOf(chain, 0) : `${peerOf(chain, 0)}/v2`;
  const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'secp256k1' });
  writeFileSync(join(cwd, 'account.pem'), privateKey.export({ type: 'pkcs8', format: 'pem' }));
  writeFileSync(join(cwd, 'config.toml'), ['[Network]', `Type = "${type}"`, '[[Network.Connection]]', `NodeURL = "${url}"`, 'GroupID = 1',
    '[Account]', 'KeyFile = "account.pem"', '[Chain]', 'ChainID = 1', 'SMCrypto = false', ''].join('\n'));
  return (pattern, ...args) =>
    assert.match(execFileSync(program, args, { cwd, encoding: 'utf8', timeout: timeoutOf(10_000) }), new RegExp(pattern, 'ms'));
}

export async function checkGoConsole(program, chain, { deployed, counted }) {
  const { transactionHash: hash, blockHash } = counted;
  const sealers = (await rpc(chain.native(0), 'getSealerList', '1', '')).map(sealer => sealer.nodeID);
  const allSealers = sealers.map(id => `(?=.*${id})`).join('');
  for (const type of ['channel', 'rpc']) {
    const expect = goConsole(program, chain, type);
    expect('"Supported Version": "2.11.0"', 'getClientVersion');
    expect('^blocknumber: 3$', 'getBlockNumber');
    expect('^"0x[0-9a-f]+"$', 'getPbftView');
    for (const command of ['getSealerList', 'getConsensusStatus', 'getSyncStatus', 'getGroupPeers', 'getNodeIDList']) expect(allSealers, command);
    expect('^\\[\\]$', 'getObserverList');
    expect('("NodeID": "[0-9a-f]{128}".*){3}', 'getPeers');
    expect('^ +1$', 'getGroupList');
    expect(`"hash": "${blockHash}".*${hash}`, 'getBlockByNumber', '2');
    expect(`"number": "0x2".*${hash}`, 'getBlockByHash', blockHash);
    expect(blockHash, 'getBlockHashByNumber', '2');
    expect(`"blockHash": "${blockHash}"`, 'getTransactionByHash', hash);
    expect(hash, 'getTransactionByBlockHashAndIndex', blockHash, '0');
    expect(hash, 'getTransactionByBlockNumberAndIndex', '2', '0');
    expect(`"transactionHash": "${hash}".*"status": 0`, 'getTransactionReceipt', hash);
    expect('^\\[\\]$', 'getPendingTransactions');
    expect('"0x0"', 'getPendingTxSize');
    expect('"0x60', 'getCode', deployed.contractAddress);
    expect('"failedTxSum": "0x1".*"txSum": "0x3"', 'getTotalTransactionCount');
    expect('^"\\d+"$', 'getSystemConfigByKey', 'tx_count_limit');
  }
  for (const [type, value] of [['channel', '777'], ['rpc', '888']]) {
    const expect = goConsole(program, chain, type);
    expect('^success$', 'setSystemConfigByKey', 'tx_count_limit', value);
    expect(`^"${value}"$`, 'getSystemConfigByKey', 'tx_count_limit');
  }
  const expect = goConsole(program, chain);
  expect('^success$', 'grantCNSManager', counted.from);
  expect(counted.from, 'listCNSManager');
}
