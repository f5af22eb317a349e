// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Commands that read a group. node0 is its sealer, and each of four observers suffers a different fault.
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { accounts, Chain, ethers, root, rpc, setKey, transfer, until } from '../harness/chain.mjs';
import { json, must, write } from './commands.mjs';

const kStale = ['cut-off', 'removed', 'lagging'];
const kNodeFaults = ['stopped', ...kStale, 'pruned'];
const kPayee = `0x${'11'.repeat(20)}`;
const kWallet = '--token {cash} --from test0 --key wallet.json --password-file password';
const kNotCurrent = -32002;

// A row that reads the latest state, a row that reads old blocks, and a row that reads only files.
const state = (line, more = {}) => ({ line, passesOn: ['pruned'], ...more });
const history = (line, more = {}) => ({ line, passesOn: kStale, ...more });
const offline = (line, files) => ({ line, files, passesOn: kNodeFaults });
const isQuery = true, marksStale = true;

/** @type {import('./commands.mjs').Row[]} */
export const kRows = [
  state('chain status {node}', { marksStale, files: ['{node}/config.ini'] }),
  state('site status {node}', { files: ['{node}/config.ini'] }),
  state('doctor {node}', { files: ['{node}/config.ini', '{node}/groups/group0/genesis', '{node}/conf/tls.crt'] }),
  state('group list {node}', { marksStale, files: ['{node}/config.ini', '{node}/groups/group0/genesis'] }),
  state('proposal list {node}', { marksStale, files: ['{node}/config.ini'] }),
  state('proposal list {node} --rpc {native}', { marksStale }),
  state('proposal show {node} 1', { marksStale }),
  state('proposal governors {node}', { marksStale }),
  state('committee show {node}', { marksStale }),
  // These copy or verify the node's own ledger, which is what a stopped node has.
  { line: 'backup {node} {output}', marksStale, passesOn: ['stopped', 'pruned'] },
  { line: 'storage verify {node}', passesOn: ['stopped'] },
  { line: 'storage verify {node} --skip history', passesOn: ['stopped', 'pruned'] },

  ...['--rpc {web3}', '--rpc {native} --group group0'].flatMap(at => [
    state(`contract call {cash} totalSupply()(uint256) ${at}`, { isQuery }),
    state(`block show latest ${at}`, { isQuery }),
    state(`tx show {latePayment} ${at}`, { isQuery }),
    state(`receipt show {latePayment} ${at}`, { isQuery }),
    state(`proof make {output} --account ${kPayee} ${at}`),
    state(`confidential balance ${kWallet} ${at}`, { files: ['wallet.json'] }),
    history(`tx show {earlyPayment} ${at}`, { isQuery }),
    history(`receipt show {earlyPayment} ${at}`, { isQuery }),
  ]),
  state(`balance ${kPayee} --rpc {web3}`, { isQuery }),
  state('proof make {output} --rpc {web3}'),
  history('block show 1 --rpc {web3}', { isQuery }),
  history('proof make {output} --receipt {earlyPayment} --rpc {web3}'),
  state("sql 'select id from stock' --rpc {web3}", { isQuery }),
  state("sql 'show tables' --rpc {web3}", { isQuery }),
  // It lists the payments whose outcome this machine has not seen.
  { line: 'outbox list --from test0 --rpc {web3}', isQuery, passesOn: [...kStale, 'pruned'] },

  state('confidential audit --token {cash} --key wallet.json --password-file password --rpc {web3}', { files: ['wallet.json'] }),
  state(`confidential holds ${kWallet} --rpc {web3}`),
  { line: `confidential payments ${kWallet} --rpc {web3}` },

  state('export status {export}', { files: ['{export}', 'hanse.db'] }),
  { line: 'export verify {export}', files: ['{export}', 'hanse.db'] },
  { line: 'reconcile {rules} statement.csv', files: ['{rules}', 'statement.csv'] },

  offline('proof check proof.json --genesis genesis', ['proof.json', 'genesis']),
  offline('confidential verify-receipt receipt.json --token {cash} --genesis genesis', ['receipt.json', 'genesis']),
  offline('archive check archive --genesis genesis', ['archive', '{firstArchiveFile}', 'genesis']),
];

/** Returns the address of a confidential token in which test0 has made a payment. @param {string} at */
async function deployToken(at) {
  const finance = join(root, 'contracts/src/finance'), test0 = accounts[0].address, send = `--from test0 ${at}`;
  await must(`contract compile ${finance}/ConfidentialToken.sol ${finance}/HolderList.sol --out artifacts`);
  const holders = (await json(`contract deploy artifacts/HolderList.json ${test0} ${send}`)).contract;
  const cash = (await json(`contract deploy artifacts/ConfidentialToken.json Cash EUR 0 ${test0} ${holders} ${send}`)).contract;
  write('password', 'correct horse battery\n');
  write('wallet.json', ethers.encryptKeystoreJsonSync(accounts[8], 'correct horse battery', { scrypt: { N: 2 } }));
  const wallet = `${kWallet.replace('{cash}', cash)} ${at}`;
  await must(`contract send ${cash} grantRole(bytes32,address) ${ethers.id('ISSUER_ROLE')} ${test0} ${send}`,
    `contract send ${holders} setAdmitted(address[],bool) [${test0}] true ${send}`,
    `contract send ${cash} mint(address,uint256,string) ${test0} 100 funding ${send}`,
    `confidential set-auditor ${wallet}`, `confidential register ${wallet}`, `confidential deposit 100 --token ${cash} ${send}`);
  const { transaction } = await json(`confidential transfer test0 1 ${wallet}`);
  await must(`confidential receipt ${transaction} receipt.json ${wallet}`);
  return cash;
}

/** Leaves node1 in sync. The other observers are stopped, and lack more blocks than an archive must leave. @param {Chain} chain */
async function writeHistory(chain) {
  const { dir } = chain, at = `--rpc ${chain.web3(0)}`, genesis = join(dir, 'node0/groups/group0/genesis');
  write(genesis, setKey('block_limit', 100)(readFileSync(genesis, 'utf8')));
  write('genesis', readFileSync(genesis));
  chain.start();
  const earlyPayment = (await json(`transfer ${kPayee} 4321 --from test0 ${at}`)).transaction;
  const cash = await deployToken(at);
  await must(`sql 'create table stock(id integer, name varchar, primary key(id))' --from test0 ${at}`, `proof make proof.json --receipt ${earlyPayment} ${at}`,
    ...Array(4).fill(`node add ${dir}`), `committee new ${dir}`, `proposal new ${dir} setting tx_count_limit 2000`, `node remove ${dir} node3`);
  await until('the observers have every block', 30_000, () => chain.agree(1000, node => node.running));
  await must(`chain stop ${dir}/node2`, `chain stop ${dir}/node4`);
  let latePayment;
  for (let nonce = 0; nonce < 265; nonce++)
    latePayment = (await rpc(chain.web3(0), 'eth_sendRawTransactionSync', await transfer(accounts[9], nonce, accounts[9].address))).transactionHash;
  await chain.agree(30_000, node => node.running);
  return { earlyPayment, latePayment, cash };
}

/** Returns the values that make the rows read node i. @param {Chain} chain @param {number} i */
function valuesOf(chain, i) {
  write(`export${i}.ini`, readFileSync('export.ini', 'utf8').replace(chain.web3(1), chain.web3(i)));
  write(`rules${i}.ini`, `[source]\nurl = ${chain.web3(i)}\n[chain]\ntable = transactions\n[chain.only]\nto_address = ${kPayee}
[field.payee]\nfile = Payee\nchain = to_address\n[amount]\nfile = Amount\nchain = value\ncurrency = none\n[match.payee]\nkeys = payee\n`);
  return { node: join(chain.dir, `node${i}`), web3: chain.web3(i), native: chain.native(i), export: `export${i}.ini`, rules: `rules${i}.ini` };
}

/** @param {import('./commands.mjs').Crossing} cross */
export async function run(cross) {
  const chain = await Chain.make({ nodes: 1, room: 4, form: 'air', consensus: 'raft' }), { dir } = chain;
  try {
    const facts = await writeHistory(chain);
    write('statement.csv', `Payee,Amount\n${kPayee},4321\n`);
    await must(`export init --rpc ${chain.web3(1)}`, 'export run --to-block latest', `chain stop ${dir}/node0`,
      `archive make ${dir}/node0 --out archive --below 3`, `archive make ${dir}/node0 --out archive --keep 257`);
    // Doctor warns of the peers that it cannot reach.
    await must(`chain stop ${dir}/node1`);
    for (const i of [0, 2]) chain.configure(i, 'p2p', 'peers', '');
    for (const i of [1, 3, 4]) chain.configure(i, 'p2p', 'peers', `127.0.0.1:${chain.ports.p2p}`);
    await must(`chain start ${dir}/node0`, `chain start ${dir}/node1`);
    facts.firstArchiveFile = join('archive', readdirSync('archive').filter(name => name.endsWith('.hanse-archive')).sort()[0]);
    await cross.whole({ ...facts, ...valuesOf(chain, 1) });

    await must(`chain stop ${dir}/node1`, ...[2, 3, 4].map(i => `chain start ${dir}/node${i}`));
    const isStale = i => rpc(chain.web3(i), 'eth_getBalance', kPayee, 'latest').then(() => false, ({ code }) => code === kNotCurrent);
    await Promise.all(['pruned', 'stopped', 'cut-off', 'removed', 'lagging'].map(async (fault, i) => {
      if (kStale.includes(fault)) await until(`the ${fault} node is stale`, 30_000, () => isStale(i));
      await cross.lacking(fault, { ...facts, ...valuesOf(chain, i) });
    }));
  } finally {
    chain.end();
  }
}
