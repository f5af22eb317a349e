// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Every command, for files.mjs. A step is a function, or a command line in which {NAME} is one of the values. The long
// form has the `line`, and optionally the expected `status`, what a server `prints` before it is stopped, and a
// function to call with the output `after` the command.
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { chmodSync, mkdirSync, readFileSync, readdirSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { accounts, ethers, freePorts, post, root, setKey, transfer } from '../harness/chain.mjs';

// An account that is paid, and the input of a transaction. Both are in hex.
export const kMarkers = [randomBytes(20).toString('hex'), randomBytes(32).toString('hex')];
// These directories are meant for other users.
export const kShared = ['project', 'library', 'artifacts'];

const write = (path, text) => writeFileSync(path, text, { mode: 0o600 });
const read = path => readFileSync(path, 'utf8');
const saveAs = path => stdout => write(path, stdout);
const remember = (name, key) => (stdout, values) => { values[name] = JSON.parse(stdout)[key]; };

// Creates the commands' input, and returns the values.
export async function prepare(vault) {
  mkdirSync('encrypted');
  mkdirSync('home', { mode: 0o700 });
  write('password', 'correct horse battery\n');
  write('amount', '7\n');
  write('vault.token', vault.token);
  const ports = async count => {
    const [p2p, rpc, web3, console] = [await freePorts(25_000, count), await freePorts(20_500, count), await freePorts(10_100, count), await freePorts(15_000, count)];
    return { web3, options: `--p2p-port ${p2p} --rpc-port ${rpc} --web3-port ${web3} --console-port ${console}` };
  };
  const [chain, bank, other] = [await ports(2), await ports(1), await ports(1)];
  const url = `http://127.0.0.1:${chain.web3}`;
  return {
    payee: `0x${kMarkers[0]}`, input: `0x${kMarkers[1]}`, chain: 'encrypted/chain', node: 'encrypted/chain/node0', bank: 'bank',
    pair: 'encrypted/pair', fabric: 'encrypted/fabric', url,
    at: `--rpc ${url} --rpc-token-file admin.key`, ports: chain.options, bankPorts: bank.options, otherPorts: other.options,
    sitePort: await freePorts(28_500, 20), fabricPort: await freePorts(7050, 4), recorded: join(root, 'tests/e2e/ethereum-migration/recorded'),
    finance: join(root, 'contracts/src/finance'), test0: accounts[0].address, issuerRole: ethers.id('ISSUER_ROLE'),
    wallet: '--from test0 --key wallet.json --password-file password',
    vault: `--encrypt-vault ${vault.url} --vault-token-file vault.token --vault-ca ${vault.ca}`,
  };
}

// An archive leaves at least 257 blocks, and twice the block limit.
function lowerBlockLimit({ node }) {
  const genesis = join(node, 'groups/group0/genesis');
  write(genesis, setKey('block_limit', 100)(read(genesis)));
}

async function addBlocks({ url, payee }) {
  for (let nonce = 0; nonce < 260; nonce++) {
    const params = [await transfer(accounts[9], nonce, payee)];
    const { text } = await post(`${url}/key/${read('admin.key').trim()}`, JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'eth_sendRawTransactionSync', params }));
    assert(JSON.parse(text).result, text);
  }
}

// These two show that the markers would be found.
const expectMarker = text => assert(text.includes(kMarkers[0]), 'the marker is missing where it belongs');
function exportShowsMarker() { expectMarker(readFileSync('hanse.db', 'latin1')); }

function writeStatement({ payee, url }) {
  write('rules.ini', `[source]\nurl = ${url}\n[chain]\ntable = transactions\n[field.payee]\nfile = Payee\nchain = to_address\n[amount]\nfile = Amount\nchain = value\ndecimals = 0\n[match.payee]\nkeys = payee\n`);
  write('statement.csv', `Payee,Amount\n${payee},4321\n`);
}

// Unlike the key files that Hanse creates, this one is cheap to open.
function writeWalletKey() {
  write('wallet.json', ethers.encryptKeystoreJsonSync(accounts[8], read('password').trim(), { scrypt: { N: 2 } }));
}

function removeClient({ node }) {
  const policy = join(node, 'conf/access.ini');
  write(policy, read(policy).replace(/^\[client payments\][^[]*/m, ''));
}

const writeSettings = () => write('settings.ini', '');
const moveBank = () => renameSync('bank', 'encrypted/bank');
const loseDatabase = ({ node }) => rmSync(join(node, 'groups/group0/data'), { recursive: true });
const loseSecondDatabase = ({ pair }) => rmSync(join(pair, 'node1/groups/group0/data'), { recursive: true, force: true });
function loseAuditLog({ node }) {
  for (const name of readdirSync(join(node, 'audit'))) rmSync(join(node, 'audit', name));
}

// Earlier releases left these open. The next step must close them.
function openDirectories({ node }) {
  for (const path of [node, join(node, 'groups/group0/data')]) chmodSync(path, 0o755);
  assert.equal(statSync(node).mode & 0o777, 0o755);
}

export const kStages = {
  'keys and projects': [
    'account new', 'account export test1 key.pem', 'account convert key.pem key.p12 --new-password-file password', 'account import key.pem',
    'account mnemonic words.txt', 'account derive words.txt', 'account split key.pem shares --threshold 2 --shares 2',
    'account recover shares/share-1.txt shares/share-2.txt --seed-out seed.txt', 'confidential new-key auditor.json --password-file password',
    'crypto paillier new chair', 'crypto group new jury', 'crypto group join jury member.key', 'crypto ring new ring.key --position 0',
    'crypto zkp commit bid.opening amount', 'crypto vrf new draw.key', 'profile add staging --rpc {url}', 'profile remove staging',
    'new project', 'contract library library', 'contract compile {finance}/ConfidentialToken.sol {finance}/HolderList.sol --out artifacts',
    'signer add-key signer --from test0 --password-file password', 'signer allow signer payments --from {test0}',
    { line: 'signer run signer --password-file password', prints: /http/ },
    'ca new fabric-ca --port 0 --password-file password', 'ca password fabric-ca admin --password-file password',
    { line: 'ca run fabric-ca', prints: /https:/ }, 'deploy init deployment --host admin@127.0.0.1',
    'migrate ethereum init move --genesis {recorded}/genesis.json', 'migrate ethereum import move --file {recorded}/blocks.rlp',
    { line: 'dev --free-ports --no-open --dump-state state.json', prints: /http:/ },
  ],
  'a running node and its clients': [
    'chain new {chain} --nodes 1 --consensus raft --fund-test-accounts --console admin {ports} {vault}', lowerBlockLimit, 'client init {chain}',
    'client add {chain} operator --role admin --key-file admin.key', 'chain start {chain}',
    { line: 'transfer {payee} 4321 --from test0 {at} -o json', after: remember('payment', 'transaction') },
    'transfer {payee} 1 --id INV-1 --from test0 {at}', 'outbox list --from test0 {at}', 'outbox finish INV-1 --from test0 {at}',
    { line: 'outbox cancel INV-1 --from test0 {at}', status: 1 },
    'signer serve application --from test0 {at}', 'contract send {payee} --data {input} --from test0 {at}',
    { line: 'contract deploy artifacts/HolderList.json {test0} --from test0 {at} -o json', after: remember('holders', 'contract') },
    'contract add Holders {holders} --abi artifacts/HolderList.json {at}', 'contract remove Holders {at}', addBlocks,
    'console {node} set-label address={payee} label={input}', 'proof make proof.json --receipt {payment} {at}',
    'export init {at}', 'export run --to-block latest {at}', exportShowsMarker, writeStatement,
    { line: 'reconcile rules.ini statement.csv --report report.html --rpc-token-file admin.key', status: 3 },
    { line: 'light run --genesis {node}/groups/group0/genesis --port 0 --dir light {at}', prints: /http:/ },
    { line: 'audit search {node} --text {payee} --limit 1', after: expectMarker },
    'backup {node} encrypted/backup', 'backup {node} encrypted/series --keep 1', 'drill encrypted/backup --into encrypted/drill',
    'storage verify {node}', 'encryption rotate {node}', 'encryption decrypt {node}/conf/tls.key tls.key',
    'account export {node}/groups/group0/node.key node.pem --password-file password',
    { line: 'account export {node}/groups/group0/node.key node.hex', status: 1 },
  ],
  'a confidential wallet': [
    { line: 'contract deploy artifacts/ConfidentialToken.json Cash EUR 0 {test0} {holders} --from test0 {at} -o json', after: remember('cash', 'contract') },
    'contract send {cash} grantRole(bytes32,address) {issuerRole} {test0} --from test0 {at}',
    'contract send {holders} setAdmitted(address[],bool) [{test0}] true --from test0 {at}',
    'contract send {cash} mint(address,uint256,string) {test0} 100 funding --from test0 {at}', writeWalletKey,
    'confidential set-auditor --token {cash} {wallet} {at}', 'confidential register --token {cash} {wallet} {at}',
    'confidential deposit 100 --token {cash} --from test0 {at}',
    { line: 'confidential transfer test0 1 --token {cash} {wallet} {at} -o json', after: remember('hidden', 'transaction') },
    'confidential receipt {hidden} receipt.json --token {cash} {wallet} {at}', 'confidential withdraw 1 --token {cash} {wallet} {at}',
    'confidential refresh --token {cash} {wallet} {at}',
    'confidential hold test0 1 --settler test0 --deadline 2100-01-01T00:00:00Z --token {cash} {wallet} {at}',
    'confidential replace-key auditor.json --token {cash} {wallet} {at}',
  ],
  'credentials and certificates': [
    'client add {chain} payments --role app --key-file first.key', 'client rotate {chain} payments --overlap 0 --key-file second.key',
    'client reload {chain}', 'client revoke {chain} payments', removeClient, 'revocation lift {chain} client:payments',
    'client new {chain} billing', 'client renew {chain} billing',
    'client request partner partner', 'client issue {chain} partner/sdk.csr issued', 'certificate revoke {chain} billing',
    'certificate renew {node} --new-key', 'certificate request {node} node.csr', 'certificate issue {chain} node.csr node.crt',
    'certificate install {node} node.crt', 'certificate new-authority {chain}',
  ],
  'groups and members': [
    'group key {chain}', 'group new {chain} trade --consensus raft', 'group stop {chain} trade', 'group start {chain} trade',
    'committee account {node} --group group0', 'committee new {chain} --group group0 --out act.txt', 'committee sign {node} act.txt --yes',
    'node add {chain}', 'chain start {chain}',
    'group stop {chain} trade --node node1', 'group remove {chain} trade --node node1', 'group recover {chain} trade --node node1',
    'group start {chain} trade --node node1', 'group leave {chain} trade --node node1', 'node remove {chain} node1',
  ],
  'a stopped node': [
    'chain stop {chain}', 'archive make {node} --group group0 --out encrypted/archive --keep 257',
    'archive prove encrypted/archive archived.json --receipt {payment}', 'archive restore {node} --group group0 --from encrypted/archive',
    'backup {node} encrypted/last --with-keys', 'restore encrypted/last encrypted/restored', loseDatabase,
    'restore encrypted/last {node}', loseAuditLog, 'audit acknowledge {node} --reason test', 'certificate web3 {chain} --host localhost',
    { line: 'chain start {chain}', before: openDirectories }, 'chain stop {chain}',
  ],
  'a site': [
    'site split {node} --site-port {sitePort}', 'site add rpc {node}', 'site renew {node}', 'chain start {chain}',
    'chain stop {chain}', 'site remove {node} rpc1', 'site merge {node}',
  ],
  'organisations': [
    'org new {bank} --name bank', 'node request {bank} --host 127.0.0.1 {bankPorts}', 'chain assemble {bank} {bank}/bank-node0.request',
    'org new other --name other', 'node request other --host 127.0.0.1 {otherPorts}', 'org trust {bank} other/other-node0.request',
    'chain invite {bank} invitation', 'chain join other invitation', 'org distrust {bank} other', 'certificate trust {bank} other/ca/ca.crt',
    'certificate distrust {bank} other-ca',
    { line: 'org new cluster --name cluster -o json', after: remember('governor', 'governors') },
    { line: 'node enrol pod --name pod --address 127.0.0.1:1 --ca cluster/ca/ca.crt --governor {governor}', after: saveAs('enrolment') },
    'node approve cluster enrolment --create', writeSettings, 'node configure pod --name pod --settings settings.ini --approval cluster/approval',
    'encryption on {bank}/node0 {vault}', moveBank, 'encryption rotate encrypted/bank/node0',
  ],
  'new keys and a lost disk': [
    'chain new {pair} --nodes 2 {ports} {vault}', 'chain start {pair}', 'proposal new {pair} setting tx_count_limit 2000',
    'node suspend {pair} node1 --for 1h --out suspension.txt', 'node replace-keys {pair}/node1', 'chain stop {pair}',
    loseSecondDatabase, { line: 'recover lost {pair}/node1 -o json', after: remember('lost', 'lost') },
    'recover collect {pair}/node0 --lost {lost} --out statement', 'recover apply {pair}/node1 statement', loseSecondDatabase, 'recover chain {pair}',
  ],
  'a channel': [
    'chain new {fabric} --nodes 1 {ports} {vault}', 'channel new trade --dir {fabric} --fabric-port {fabricPort}', 'chain start {fabric}',
    'channel update trade --dir {fabric} --block-size 100 --out update.pb', 'channel snapshot trade --dir {fabric}/node0',
    'backup {fabric}/node0 encrypted/with-channel', 'chain stop {fabric}', 'channel leave trade --dir {fabric}/node0',
  ],
};

// `chain start` runs these.
export const kServices = ['node run', 'rpc run', 'gateway run'];

const verbs = (noun, names) => names.split(' ').map(verb => `${noun} ${verb}`);

// These write no file, although some send a transaction.
export const kReadOnly = [
  ...verbs('contract', 'check call list'), 'chain status', 'doctor', 'account list', 'balance', 'block show', 'tx show', 'receipt show', 'sql',
  ...verbs('amop', 'publish subscribe'), 'profile list', 'proof check',
  ...verbs('confidential', 'balance payments holds release cancel verify-receipt seize recover audit'),
  ...verbs('crypto paillier', 'encrypt add decrypt'), ...verbs('crypto group', 'sign verify open'), ...verbs('crypto ring', 'parameters verify'),
  ...verbs('crypto zkp', 'prove verify'), ...verbs('crypto vrf', 'prove verify'), ...verbs('node', 'promote demote'), ...verbs('site', 'status log'),
  ...verbs('bench', 'run prepare transfer erc20 precompiled flood native crypto'), ...verbs('group', 'list usage'),
  ...verbs('proposal', 'vote list show governors signers withdraw protect'), ...verbs('committee', 'show send'),
  ...verbs('certificate', 'show list inspect verify'), ...verbs('client', 'list explain'), 'revocation list', ...verbs('key', 'show check'),
  'encryption status', 'audit verify', 'archive check', 'storage status', ...verbs('export', 'status verify'), ...verbs('channel', 'list prove'),
  ...verbs('chaincode', 'invoke query'), 'ca trace', 'man', 'completion',
];

// These write files, but need more than this test sets up.
export const kNotRun = {
  'a terminal': ['shell'],
  'hosts with SSH, and a release': verbs('deploy', 'check plan apply status upgrade rollback vote logs monitoring console agent'),
  'etcd or TiKV': [...verbs('site', 'sync switch promote accept-files'), 'executor run', ...verbs('storage', 'move rebuild-journal prune')],
  'a second binary': ['site upgrade'],
  'a key device': verbs('key', 'new link'),
  'several organisations that run nodes': ['group join', ...verbs('channel', 'join join-snapshot')],
  "a sole sealer that rejects its group's peers": ['recover resume'],
  "the old chain's nodes or validators": verbs('migrate ethereum', 'check manifest sign switch compare verify'),
  "Fabric's nodes, tools or chaincode": [...verbs('migrate', 'init check import compare import-orderer export-orderer maintenance'),
    ...verbs('channel', 'archive unarchive'), ...verbs('chaincode', 'run deploy'), ...verbs('ca', 'import pseudonyms')],
};
