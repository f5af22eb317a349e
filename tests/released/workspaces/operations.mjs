// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A move from an Ethereum chain, retention, records of revocations, and backups of whole nodes.
import assert from 'node:assert/strict';
import { appendFileSync, cpSync, existsSync, mkdirSync, readdirSync, rmSync, symlinkSync } from 'node:fs';
import { validators } from '../../e2e/ethereum-migration/old-network.mjs';
import { withProbe } from '../../e2e/fabric/probed.mjs';
import { accounts, ethers, get, rpc, until } from '../../e2e/harness/chain.mjs';
import { archiveMetric, setArchive } from '../../e2e/harness/retention.mjs';
import { differences } from '../answers.mjs';
import { json, kConsole, kTimeoutMs, kWeb3, kWorkspace, portOptions, read, run, setKeys, waitForSync, write } from './workspace.mjs';

const kLastOldBlock = 30, kGenesis = 'imported/node0/groups/group0/genesis';
const signatureFiles = () => readdirSync('move').filter(name => name.endsWith('.signature')).map(name => `move/${name}`).join(' ');

// Starts a chain's only node with these keys in [archive].
function startWithArchive(chain, keys) {
  run(`chain stop ${chain}`);
  mkdirSync(`${chain}-archive`, { recursive: true });
  setArchive(`${chain}/node0/config.ini`, { ...keys, directory: `${kWorkspace}/${chain}-archive` });
  run(`chain start ${chain}`);
}

const waitForFirstBlocks = (url, roles, isReached) => until(`the first blocks of ${roles} change`, kTimeoutMs, async () =>
  archiveMetric((await get(`${url}/metrics`)).text, 'first_block', roles.join('|')).filter(isReached).length === roles.length);

// Returns the imported blocks, the genesis block that follows them, and their receipts.
async function readHistory() {
  const history = [];
  for (let number = 0; number <= kLastOldBlock + 1; number++)
    history.push(await rpc(kWeb3, 'eth_getBlockByNumber', ethers.toQuantity(number), true), await rpc(kWeb3, 'eth_getBlockReceipts', ethers.toQuantity(number)));
  return history;
}

async function checkHistoryAndPay() {
  assert.deepEqual([...differences(JSON.parse(read('history.json')), await readHistory())], []);
  run('transfer test3 1 --from test2');
}

// `imported` continues an Ethereum chain, and its retention has archived the imported blocks. `planned` is a copy from before
// the switch, and `paused` is an import that has not reached the last block.
const importedChain = {
  async create() {
    for (const name of ['genesis.json', 'blocks.rlp']) cpSync(new URL(`../../e2e/ethereum-migration/recorded/${name}`, import.meta.url), name);
    run('chain new imported --nodes 1 --consensus raft');
    setKeys(kGenesis, { block_limit: 100 }); // The node then keeps 257 blocks, and archives once 64 more are due.
    cpSync('imported', 'planned', { recursive: true });
    for (const [directory, last] of [['move', kLastOldBlock], ['paused', 17]]) {
      run(`migrate ethereum init ${directory} --genesis genesis.json`);
      run(`migrate ethereum import ${directory} --file blocks.rlp --last-block ${last}`);
    }
    run('migrate ethereum manifest move --chain imported');
    for (const validator of validators.slice(0, 2)) {
      write('validator.key', validator.privateKey);
      run('migrate ethereum sign move --key validator.key');
    }
    run(`migrate ethereum switch move --chain imported ${signatureFiles()}`);
    run('chain start imported');
    const history = await readHistory();
    write('history.json', JSON.stringify(history));
    const first = Number(await rpc(kWeb3, 'eth_getTransactionCount', accounts[2].address, 'latest')), chainId = await rpc(kWeb3, 'eth_chainId');
    for (let nonce = first; nonce < first + 300; nonce++)
      await rpc(kWeb3, 'eth_sendRawTransactionSync', await accounts[2].signTransaction({ type: 0, chainId, nonce, gasLimit: 21_000, to: accounts[3].address }));
    run(`proof make old.proof --receipt ${history.findLast(one => one.transactions?.length > 0).transactions[0].hash}`);
    run('proof make new.proof');
    startWithArchive('imported', { keep_blocks: 1 });
    await waitForFirstBlocks(kConsole, ['group'], block => block > kLastOldBlock);
  },
  open: () => run('chain start imported'),
  async read() {
    await assert.rejects(rpc(kWeb3, 'eth_getBlockReceipts', '0x1'), /is not kept/);
    return {
      balance: json('balance test3'),
      proof: json(`proof check old.proof --genesis ${kGenesis}`),
      archive: json(`archive check imported-archive/group/group0 --genesis ${kGenesis}`),
      isMoveValid: json(`migrate ethereum verify --genesis genesis.json --file blocks.rlp --manifest move/manifest.json --proof new.proof ${signatureFiles()}`).valid,
    };
  },
  close: () => run('chain stop imported'),
  async resume() {
    startWithArchive('imported', { backfill: 'yes' });
    await waitForFirstBlocks(kConsole, ['group'], block => block <= 1);
    await checkHistoryAndPay();
    run('chain stop imported');
    run('migrate ethereum import paused --file blocks.rlp');
    run('migrate ethereum manifest paused --chain planned');
    run(`migrate ethereum switch paused --chain planned ${signatureFiles()}`);
    run('chain start planned');
    await checkHistoryAndPay();
    run('chain stop planned');
  },
};

const kNode = 'whole/node0', kNodeConsole = 'http://127.0.0.1:8610', kChannelRoles = ['peer', 'orderer'];
const kAsBilling = '--rpc http://127.0.0.1:8555 --rpc-token-file billing.key';
const listBackups = () => readdirSync('backups').filter(name => /^hanse-.*Z$/.test(name)).sort().map(name => `backups/${name}`);

// The node must not start with the version of a file from before the last revocation.
function checkStaleFileIsRejected(name) {
  const file = `${kNode}/conf/${name}`, current = read(file);
  write(file, read(`old-conf/${name}`));
  run('chain start whole', { status: 1 });
  write(file, current);
}

// A node with an access policy, revocations, a console user, a CA and a pruned channel. Its first backup was scheduled, and
// its second has the keys.
const wholeNode = {
  async create() {
    write('password', 'herring and salt\n');
    run(`chain new whole --nodes 1 --fund-test-accounts --console admin ${portOptions(10)}`);
    const channel = json(`channel new mychannel --dir ${kWorkspace}/whole`);
    run('ca new ca --name ca-org1 --password-file password');
    symlinkSync(`${kWorkspace}/ca`, `${kNode}/fabric-ca`);
    run('client init whole');
    for (const name of ['billing', 'supplier']) run(`client add whole ${name} --role app --no-expiry --key-file ${name}.key`);
    for (const name of ['first', 'second']) run(`client new whole ${name}`);
    run('certificate revoke whole first');
    cpSync(`${kNode}/conf`, 'old-conf', { recursive: true });
    run('certificate revoke whole second');
    run('client revoke whole supplier');
    startWithArchive('whole', { keep_blocks: 1 });
    run(`transfer test1 5ether --from test0 ${kAsBilling}`);
    run(`console ${kNode} save-user name=ann role=admin password=-`, { input: read('password').repeat(2) });
    await withProbe(channel, {}, async network => {
      for (const value of '123') await network.transact(network.propose([['put', 'kept', value]]));
    });
    await waitForFirstBlocks(kNodeConsole, kChannelRoles, block => block > 2);
    mkdirSync('backups');
    appendFileSync(`${kNode}/config.ini`, `\n[backup]\ndirectory = ${kWorkspace}/backups\nevery = 3650d\n`);
    await until('the scheduled backup is verified', kTimeoutMs, () => listBackups().length > 0);
    run(`backup ${kNode} backups --keep 2 --with-keys`);
    run('chain stop whole');
  },
  read: () => ({ passesDrill: json(`drill ${listBackups()[1]}`).passed, auditLog: json(`audit verify ${kNode}`) }),
  async resume({ auditLog }) {
    const stored = listBackups();
    const failed = json(`drill ${stored[0]}`, { status: 1 }).checks.filter(check => !check.passed);
    assert.deepEqual(failed.map(check => check.subject), ['private keys'], 'the scheduled backup lacks only the keys');
    checkStaleFileIsRejected('access.ini');
    const lists = `${kNode}/conf/crl.pem`, current = read(lists);
    write(lists, read('old-conf/crl.pem'));
    startWithArchive('whole', { backfill: 'yes' });
    assert.equal(read(lists), current, 'an old list has undone a revocation');
    await waitForFirstBlocks(kNodeConsole, kChannelRoles, block => block === 0);
    run('chain stop whole');
    run(`audit verify ${kNode} --head ${auditLog.logs[0].head}`);
    for (const lost of [kNode, 'ca']) rmSync(lost, { recursive: true });
    run(`restore ${stored[1]} ${kNode} --accept old-credentials`);
    run('chain start whole');
    run(`transfer test1 1 --from test0 ${kAsBilling}`);
    assert.match(run(`console ${kNode} users`), /ann/);
    assert.match(run(`console ${kNode} ca-identities`), /admin/);
    await until('the channel is ready', kTimeoutMs, async () => (await get(`${kNodeConsole}/readyz?channel=mychannel`)).status === 200);
    run(`backup ${kNode} backups --keep 2`, { status: existsSync(`${kNode}/conf/recovery.crt`) ? 0 : 1 });
    assert.equal(listBackups()[0], stored[1], 'the series of backups was not continued');
    run('chain stop whole');
  },
};

// Only the backup remains of an encrypted node, so the node's keys must come from there.
const encryptedBackup = {
  create() {
    run(`chain new encrypted --nodes 1 --fund-test-accounts ${portOptions(20)}`);
    run(`encryption on encrypted/node0 --password-file ${kWorkspace}/password`);
    run('chain start encrypted');
    run('transfer test1 1 --from test0 --rpc http://127.0.0.1:8565');
    run('chain stop encrypted');
    run('backup encrypted/node0 encrypted-backup');
    rmSync('encrypted', { recursive: true });
  },
  async resume() {
    run('restore encrypted-backup restored');
    run('chain start restored');
    run('transfer test1 1 --from test0 --rpc http://127.0.0.1:8565');
    assert.equal((await waitForSync('restored')).block_number, 2);
    run('chain stop restored');
  },
};

export const parts = { importedChain, wholeNode, encryptedBackup };
