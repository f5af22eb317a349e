// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The stage `nodes` of files.mjs: keys, projects, and the life of a node that hosts groups. steps.mjs has the notation.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { chmodSync, readFileSync, readdirSync, renameSync, rmSync, statSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { accounts, ethers, post, root, setKey, transfer } from '../harness/chain.mjs';
import { expectMarker, leasePorts, read, readOnly, remember, saveAs, write } from './steps.mjs';

function prepare(values) {
  write('amount', '7\n');
  write('empty.wasm', '\0asm\x01\0\0\0');
  Object.assign(values, {
    chain: 'encrypted/chain', node: 'encrypted/chain/node0', bank: 'bank', pair: 'encrypted/pair',
    at: `--rpc ${values.url} --rpc-token-file admin.key`, native: `--rpc ${values.nativeUrl} --rpc-token-file admin.key`,
    finance: join(root, 'contracts/src/finance'), test0: accounts[0].address, test1: accounts[1].address,
    issuerRole: ethers.id('ISSUER_ROLE'), complianceRole: ethers.id('COMPLIANCE_ROLE'),
    wallet: '--from test0 --key wallet.json --password-file password',
  });
}

// Hanse creates no ring signatures, so this one is FISCO BCOS's.
function writeRingSignature(values) {
  const [, signature, message, parameters] = read(join(root, 'tests/privacy/vectors/cases.txt')).match(/^ring yes (\S+) (\S+) (\S+)/m);
  const fields = JSON.parse(atob(signature));
  write('ring', Array.from({ length: Number(fields.num) }, (_, i) => btoa(fields[`pk${i}`])).join('\n'));
  write('ring.signature', signature);
  write('ring.parameters', parameters);
  values.ringMessage = message;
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

function exportShowsMarker() { expectMarker(readFileSync('hanse.db', 'latin1')); }

async function startWebhook({ cleanUps }) {
  const server = createServer((request, response) => request.resume().on('end', () => response.end()));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  cleanUps.push(() => server.close());
  write('webhook.secret', `whsec_${btoa('s'.repeat(32))}\n`);
  write('webhook.ini', `[sink]\ntype = webhook\nurl = http://127.0.0.1:${server.address().port}\nsecret_file = webhook.secret\nstate_directory = webhook\n`);
}

function writePayroll({ test0 }) { write('payroll.csv', `Payee,Amount,Reference\n${test0},1,A\n`); }

function writeStatement({ payee, url }) {
  write('rules.ini', `[source]\nurl = ${url}\n[chain]\ntable = transactions\n[field.payee]\nfile = Payee\nchain = to_address\n[amount]\nfile = Amount\nchain = value\ncurrency = none\n[match.payee]\nkeys = payee\n`);
  write('statement.csv', `Payee,Amount\n${payee},4321\n`);
}

// Unlike the key files that Hanse creates, these are cheap to open.
function writeWalletKeys() {
  for (const [path, account] of [['wallet.json', accounts[8]], ['second.json', accounts[7]]])
    write(path, ethers.encryptKeystoreJsonSync(account, read('password').trim(), { scrypt: { N: 2 } }));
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

export const kNodes = {
  'keys and projects': [
    leasePorts(2), prepare, writeRingSignature, 'account new',
    'account export test1 key.pem', 'account convert key.pem key.p12 --new-password-file password', 'account import key.pem',
    'account mnemonic words.txt', 'account derive words.txt', 'account split key.pem shares --threshold 2 --shares 2',
    'account recover shares/share-1.txt shares/share-2.txt --seed-out seed.txt', 'confidential new-key auditor.json --password-file password',
    'crypto paillier new chair', 'crypto group new jury', 'crypto group join jury member.key', 'crypto ring new ring.key --position 0',
    'crypto zkp commit bid.opening amount', { line: 'crypto vrf new draw.key -o json', after: remember('drawKey', 'public_key') },
    'profile add staging --rpc {url}', 'profile remove staging',
    'new project', 'contract library library', 'contract compile {finance}/ConfidentialToken.sol {finance}/HolderList.sol --out artifacts',
    ...readOnly('account list', 'profile list', 'key show key.pem', 'man', 'completion bash', 'crypto ring parameters',
      { line: 'crypto paillier encrypt amount --key chair/public.pem', after: saveAs('cipher.hex') },
      'crypto paillier add cipher.hex cipher.hex', 'crypto paillier decrypt cipher.hex --key chair/secret.pem',
      { line: 'crypto vrf prove round-7 --key draw.key -o json', after: remember('drawn', 'proof') }, 'crypto vrf verify round-7 {drawKey} {drawn}',
      { line: 'crypto zkp prove knowledge bid.opening', after: saveAs('bid.proof') }, 'crypto zkp verify knowledge bid.proof',
      { line: 'contract check empty.wasm', status: 1 },
      'crypto ring verify ring.signature {ringMessage} --ring ring --parameters ring.parameters',
      { line: 'crypto group sign jury approved --key member.key', after: saveAs('signature') },
      'crypto group verify jury signature approved', 'crypto group open jury signature approved'),
    'signer add-key signer --from test0 --password-file password', 'signer allow signer payments --from {test0}',
    { line: 'signer run signer --password-file password', prints: /http/ }, 'backup signer signer-copy',
    'ca new fabric-ca --port 0 --password-file password', 'ca password fabric-ca admin --password-file password',
    { line: 'ca run fabric-ca', prints: /https:/ },
    { line: 'dev --free-ports --no-open --dump-state state.json', prints: /http:/ },
  ],
  'a running node and its clients': [
    'chain new {chain} --nodes 1 --consensus raft --fund-test-accounts --console admin {ports} {vault}', lowerBlockLimit, 'client init {chain}',
    'client add {chain} operator --role admin --key-file admin.key', { line: 'chain start {chain}', starts: ['node run'] },
    { line: 'transfer {payee} 4321 --from test0 {at} -o json', after: remember('payment', 'transaction') },
    'transfer {payee} 1 --id INV-1 --from test0 {at}', 'outbox list --from test0 {at}', 'outbox finish INV-1 --from test0 {at}',
    { line: 'outbox cancel INV-1 --from test0 {at}', status: 1 },
    'signer serve application --from test0 {at}', 'contract send {payee} --data {input} --from test0 {at}',
    { line: 'contract deploy artifacts/HolderList.json {test0} --from test0 {at} -o json', after: remember('holders', 'contract') },
    'contract add Holders {holders} --abi artifacts/HolderList.json {at}', 'contract remove Holders {at}', addBlocks,
    'console {node} set-label address={payee} label={input}', 'proof make proof.json --receipt {payment} {at}',
    'export init {at}', 'export run --to-block latest {at}', exportShowsMarker, 'export status', 'export verify', writeStatement,
    { line: 'reconcile rules.ini statement.csv --report report.html --rpc-token-file admin.key', status: 3 },
    startWebhook, 'export run webhook.ini --to-block 2 {at}', 'export replay webhook.ini --from-block 1 {at}',
    { line: 'light run --genesis {node}/groups/group0/genesis --port 0 --dir light {at}', prints: /http:/ },
    { line: 'audit search {node} --text {payee} --limit 1', after: expectMarker },
    'backup {node} encrypted/backup', 'backup {node} encrypted/series --keep 1', 'drill encrypted/backup --into encrypted/drill',
    'storage verify {node}', 'encryption rotate {node}', 'encryption decrypt {node}/conf/tls.key tls.key',
    'account export {node}/groups/group0/node.key node.pem --password-file password',
    { line: 'account export {node}/groups/group0/node.key node.hex', status: 1 },
    { line: 'shell --from test0 {at}', prints: /Type help[^]*> /, types: 'balance {payee}\rexit\r', after: () => expectMarker(read('home/.hanse/history')) },
    ...readOnly('chain status {chain}', 'doctor {chain}', 'balance {payee} {at}', 'block show latest {at}', 'tx show {payment} {at}',
      'receipt show {payment} {at}', 'contract call {holders} owner()(address) {at}', 'contract list {at}',
      'proof check proof.json --genesis {node}/groups/group0/genesis', 'group list {chain}',
      'group usage {chain}', 'committee show {chain}', 'certificate show {chain}',
      'certificate list {chain}', 'certificate inspect {node}/conf/tls.crt', 'certificate verify {node}/conf/tls.crt --ca {chain}/ca/ca.crt',
      'client list {chain}', 'client explain {chain} eth_sendRawTransaction --client operator', 'revocation list {chain}',
      'encryption status {node}', 'audit verify {node}', 'storage status {node}', 'sql show\ttables {at}'),
    { line: 'amop subscribe orders {native}', prints: /orders/, stays: true }, 'amop publish orders {input} {native}',
    ...['transfer', 'erc20', 'precompiled', 'flood'].map(verb => `bench ${verb} --txs 2 {at}`),
    'bench prepare --accounts 2 --senders 2 {at}', 'bench run --accounts 2 --txs 2 --workload transfer {at}',
  ],
  'a confidential wallet': [
    { line: 'contract deploy artifacts/ConfidentialToken.json Cash EUR 0 {test0} {holders} --from test0 {at} -o json', after: remember('cash', 'contract') },
    'contract send {cash} grantRole(bytes32,address) {issuerRole} {test0} --from test0 {at}',
    'contract send {holders} setAdmitted(address[],bool) [{test0},{test1}] true --from test0 {at}',
    'contract send {cash} mint(address,uint256,string) {test0} 100 funding --from test0 {at}', writeWalletKeys,
    writePayroll, 'pay payroll.csv --batch january --token {cash} --from test0 {at}',
    'confidential set-auditor --token {cash} {wallet} {at}', 'confidential register --token {cash} {wallet} {at}',
    'confidential deposit 100 --token {cash} --from test0 {at}',
    { line: 'confidential transfer test0 1 --token {cash} {wallet} {at} -o json', after: remember('hidden', 'transaction') },
    'confidential receipt {hidden} receipt.json --token {cash} {wallet} {at}', 'confidential withdraw 1 --token {cash} {wallet} {at}',
    'confidential refresh --token {cash} {wallet} {at}',
    'confidential hold test0 1 --settler test0 --deadline 2100-01-01T00:00:00Z --token {cash} {wallet} {at}',
    ...readOnly(...['balance', 'payments', 'holds'].map(verb => `confidential ${verb} --token {cash} {wallet} {at}`),
      'confidential audit --token {cash} --key wallet.json --password-file password {at}',
      'confidential verify-receipt receipt.json --token {cash} --genesis {node}/groups/group0/genesis'),
    'confidential release 1 --token {cash} --from test0 {at}',
    'confidential hold test0 1 --settler test0 --deadline 2100-01-01T00:00:00Z --token {cash} {wallet} {at}',
    'confidential cancel 2 --token {cash} --from test0 {at}', 'confidential replace-key auditor.json --token {cash} {wallet} {at}',
    'contract send {cash} grantRole(bytes32,address) {complianceRole} {test0} --from test0 {at}',
    'confidential recover test0 test0 --reason lost --token {cash} {wallet} {at}',
    'confidential register --token {cash} --from test1 --key second.json --password-file password {at}',
    'contract send {cash} mint(address,uint256,string) {test1} 1 funding --from test0 {at}', 'confidential deposit 1 --token {cash} --from test1 {at}',
    'contract send {cash} setFrozen(address,bool,string) {test1} true order --from test0 {at}',
    'confidential seize test1 test0 --reason order --token {cash} {wallet} {at}',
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
    'committee send {node} act.txt', 'node add {chain}', 'chain start {chain}',
    'node promote {chain} node1 --group group0', 'node demote {chain} node1 --group group0',
    'group stop {chain} trade --node node1', 'group remove {chain} trade --node node1', 'group recover {chain} trade --node node1',
    'group start {chain} trade --node node1', 'group leave {chain} trade --node node1', 'node remove {chain} node1',
  ],
  'a stopped node': [
    'chain stop {chain}', 'archive make {node} --group group0 --out encrypted/archive --keep 257',
    ...readOnly('archive check encrypted/archive --genesis {node}/groups/group0/genesis'),
    'archive prove encrypted/archive archived.json --receipt {payment}', 'archive restore {node} --group group0 --from encrypted/archive',
    'backup {node} encrypted/last --with-keys', 'restore encrypted/last encrypted/restored', loseDatabase,
    'restore encrypted/last {node}', loseAuditLog, 'audit acknowledge {node} --reason test', 'certificate web3 {chain} --host localhost',
    'recover resume {node} --group group0 --accept absent-members',
    { line: 'chain start {chain}', before: openDirectories }, 'chain stop {chain}',
  ],
  'a site': [
    'site split {node} --site-port {sitePort}', 'site add rpc {node}', 'site renew {node}',
    { line: 'chain start {chain}', starts: ['rpc run', 'gateway run'] }, 'transfer {payee} 1 --from test0 {at}', 'site upgrade {node} rpc0',
    'chain stop {chain}', { line: 'audit search {node}/rpc0 --text {payee}', after: expectMarker }, 'backup {node} encrypted/with-services',
    'site remove {node} rpc1', 'site merge {node}', { line: 'audit search {node}/removed --text {payee}', after: expectMarker },
  ],
  'organisations': [
    leasePorts(1), 'org new {bank} --name bank', 'node request {bank} --host 127.0.0.1 {ports}', 'chain assemble {bank} {bank}/bank-node0.request',
    leasePorts(1), 'org new other --name other', 'node request other --host 127.0.0.1 {ports}', 'org trust {bank} other/other-node0.request',
    'chain invite {bank} invitation', 'chain join other invitation', 'org distrust {bank} other', 'certificate trust {bank} other/ca/ca.crt',
    'certificate distrust {bank} other-ca',
    { line: 'org new cluster --name cluster -o json', after: remember('governor', 'governors') },
    { line: 'node enrol pod --name pod --address 127.0.0.1:1 --ca cluster/ca/ca.crt --governor {governor}', after: saveAs('enrolment') },
    'node approve cluster enrolment --create', writeSettings, 'node configure pod --name pod --settings settings.ini --approval cluster/approval',
    'encryption on {bank}/node0 {vault}', moveBank, 'encryption rotate encrypted/bank/node0',
  ],
  'new keys and a lost disk': [
    leasePorts(2), 'chain new {pair} --nodes 2 {ports} {vault}', 'chain start {pair}', 'proposal new {pair} setting tx_count_limit 2000',
    ...readOnly('proposal show {pair} 1', 'proposal list {pair}', 'proposal governors {pair}'), 'proposal vote {pair} 1',
    'proposal new {pair}/node0 setting tx_count_limit 2001', 'proposal withdraw {pair}/node0 2', 'proposal protect {pair}',
    'node suspend {pair} node1 --for 1h --out suspension.txt', 'node replace-keys {pair}/node1', 'chain stop {pair}',
    loseSecondDatabase, { line: 'recover lost {pair}/node1 -o json', after: remember('lost', 'lost') },
    'recover collect {pair}/node0 --lost {lost} --out statement', 'recover apply {pair}/node1 statement', loseSecondDatabase, 'recover chain {pair}',
    'group new {pair} trade --node node0 --no-proposal', 'group join {pair} {pair}/node0/groups/trade/genesis --node node1 --no-proposal',
  ],
};
