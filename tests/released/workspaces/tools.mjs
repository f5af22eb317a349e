// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The workspace of an application developer: one node, and the files of every tool that works with it.
import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { accounts, ethers, rpc, until } from '../../e2e/harness/chain.mjs';
import { confidentialWallet } from './confidential.mjs';
import { webConsole } from './console.mjs';
import { fileExports, reconciliation, webhookExport } from './exports.mjs';
import { deviceKey, mnemonics, privacyKeys, shares } from './keys.mjs';
import { digestsOf, json, kNative, kTimeoutMs, kWeb3, modifiedTimesOf, read, run, setKeys, start, withServer, write } from './workspace.mjs';

const kGenesis = 'chain/node0/groups/group0/genesis';
const kHeader = '// SPDX-License-Identifier: MIT\npragma solidity ^0.8.27;\n';
const kPoints = `contract Points {
  event Transfer(address indexed from, address indexed to, uint256 amount);
  mapping(address => uint256) public balanceOf;
  function mint(address to, uint256 amount) external { balanceOf[to] += amount; emit Transfer(address(0), to, amount); }
  function forward(address to) external payable { (bool sent, ) = to.call{value: msg.value}(""); require(sent); }
}\n`;

const chain = {
  create() {
    run('chain new chain --nodes 1 --fund-test-accounts --console admin');
    setKeys('chain/node0/config.ini', { index: 'calls', history_blocks: 16 });
    run('chain start chain');
  },
  open: () => run('chain start chain'),
  close: () => run('chain stop chain'),
};

// The build record tells the command which files it may replace and remove.
const artifacts = {
  create() {
    write('contracts/Points.sol', `${kHeader}${kPoints}contract Draft {}\n`);
    run('contract compile');
    write('points.address', json('contract deploy artifacts/Points.json --name Points --from test0').contract);
  },
  resume() {
    run('contract deploy artifacts/Points.json --from test3');
    write('contracts/Points.sol', kHeader + kPoints.replace('balanceOf;', 'balanceOf; uint256 public added;'));
    run('contract compile');
    assert.match(read('artifacts/Points.abi'), /"added"/);
    assert(!existsSync('artifacts/Draft.json'), 'the artifact of a deleted contract was kept');
  },
};

// Types one line into an interactive shell, and returns when the shell has printed `response`.
async function typeInShell(keys, response) {
  const shell = start(['-qec', 'TERM=xterm exec "$HANSE" shell', '/dev/null'], 'script');
  await until('the shell prompts', kTimeoutMs, () => shell.output.includes('8545>'));
  shell.child.stdin.write(`${keys}\r`);
  await until(`the shell prints ${response}`, kTimeoutMs, () => shell.output.split(response)[1]?.includes('8545>'));
  shell.child.stdin.end('exit\r');
  assert.equal(await shell.ended, 0, shell.output);
}

const shellFiles = {
  async create() {
    run(`profile add staging --rpc ${kNative} --group group0 --from ${json('account new').address}`);
    run(`contract send Points mint ${accounts[1].address} 4711 --from test0`);
    await typeInShell(`call Points balanceOf ${accounts[1].address}`, '4711');
  },
  read: () => ({ profiles: json('profile list'), contracts: json('contract list') }),
  async resume() {
    const kUpArrow = '\x1b[A';
    await typeInShell(kUpArrow.repeat(2), '4711'); // The last line of the history is `exit`.
    const { transaction } = json('contract deploy artifacts/Points.bin --profile staging');
    const { from } = await rpc(kNative, 'getTransaction', 'group0', '', transaction, false);
    assert(read('.hanse/profiles/staging.ini').includes(from), `${from} is not the profile's account`);
  },
};

const kProofKinds = ['block', 'account', 'table', 'tx', 'receipt'];
const proofs = {
  create() {
    run(['sql', 'create table stock(id int primary key, name varchar)', '--from', 'test0']);
    run(['sql', "insert into stock values (1, 'green tea')", '--from', 'test0']);
    run(`contract send 0x0000000000000000000000000000000000001003 addObserver(string) ${'ab'.repeat(64)} --from test0`); // starts an epoch
    const { transaction } = json(`contract send Points mint ${accounts[2].address} 5 --from test0`);
    const subjects = { block: '', account: ` --account ${accounts[0].address} --slot 0`, table: ' --table stock --key 1 --numeric',
      tx: ` --tx ${transaction}`, receipt: ` --receipt ${transaction}` };
    for (const kind of kProofKinds) run(`proof make ${kind}.proof${subjects[kind]}`);
  },
  read: () => kProofKinds.map(kind => json(`proof check ${kind}.proof --genesis ${kGenesis}`)),
};

async function queryLightClient() {
  const url = 'http://127.0.0.1:8645', query = ['eth_getBalance', accounts[0].address, 'latest'];
  await withServer({ command: `light run --genesis ${kGenesis} --rpc ${kWeb3} --dir light`, port: 8645 }, async () => {
    assert.equal(await rpc(url, ...query), await rpc(kWeb3, ...query));
  });
}

// A client that cannot read its stored epochs truncates the file and fetches them again, which changes the file's time.
const lightClient = {
  async create() {
    await queryLightClient();
    assert(Object.keys(digestsOf('light')).every(name => read(`light/${name}`).length > 0), 'no epoch was stored');
  },
  async resume() {
    const stored = modifiedTimesOf('light');
    await queryLightClient();
    assert.deepEqual(modifiedTimesOf('light'), stored, 'the light client did not use its stored epochs');
  },
};

// Checks that the token can sign for its account within its limits, and only within them.
async function checkSigner(from) {
  const url = 'http://127.0.0.1:8700', allowed = { from, to: accounts[1].address, value: '0x64', nonce: '0x0', gas: '0x5208', chainId: '0x4ee8' };
  const sign = async changes => {
    const body = JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'eth_signTransaction', params: [{ ...allowed, ...changes }] });
    return (await fetch(url, { method: 'POST', headers: { authorization: `Bearer ${read('signer.token')}` }, body })).json();
  };
  await withServer({ command: 'signer run signer --password-file passphrase', port: 8700 }, async () => {
    assert.equal(ethers.Transaction.from((await sign({})).result).from.toLowerCase(), from);
    assert((await sign({ value: '0x65' })).error, 'the signer ignores value_max');
    assert((await sign({ to: accounts[2].address })).error, 'the signer ignores the allowed recipients');
  });
}

const signer = {
  async create() {
    const from = accounts[4].address.toLowerCase();
    run('signer add-key signer --from test4 --password-file passphrase');
    write('signer.token', json(`signer allow signer payments --from ${from} --to ${accounts[1].address} --value-max 100`).token);
    await checkSigner(from);
  },
  async resume() {
    const stored = read('signer/signed.log');
    await checkSigner(accounts[4].address.toLowerCase());
    const log = read('signer/signed.log');
    assert(log.startsWith(stored) && log.length > stored.length, 'signed.log was not extended');
  },
};

// Runs a hanse command against `hanse dev OPTIONS`.
const onDevChain = (options, command) => run([...`dev --quiet --no-open ${options} -- sh -c`.split(' '), `"$HANSE" ${command} --rpc "$HANSE_WEB3_URL" -o json`]);
const kDevOptions = ['--dir dev --web3-port 9545 --rpc-port 21200 --p2p-port 31300 --console-port 9600', '--state state.json --free-ports'];

const developmentChains = {
  create() {
    for (const options of kDevOptions) onDevChain(`${options} --balance 70`, 'transfer test1 5ether --from test0');
  },
  resume() {
    for (const options of kDevOptions) assert.match(onDevChain(options, 'balance test1'), /"75000000000000000000"/);
  },
};

export const parts = { chain, mnemonics, shares, deviceKey, privacyKeys, artifacts, shellFiles, proofs, lightClient, signer,
  confidentialWallet, webConsole, reconciliation, fileExports, webhookExport, developmentChains };
