#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The disk, log, backups and archives of an encrypted node show none of 1,000 planted secrets. A plain node shows them, until it is
// encrypted; keys are rotated under load and moved between the key services; wrong keys and changed bytes are named.
//   --quick 1          without the power cuts at every boundary, the store's speed, and all kills but two
//   --losses all       the workloads of `accept disk` in their whole length, with every kind of loss at each boundary instead of one
//   --vault PROGRAM    a real `vault` or `bao` in place of the mock
import { deepStrictEqual as same } from 'node:assert';
import { execFile, execFileSync, spawn } from 'node:child_process';
import { createDecipheriv, createHmac, randomBytes, scryptSync } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, readdirSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
const { accept, accounts, assert, ethers, hanse, option, rpc, setKey, sleep, until } = await import('./harness/chain.mjs');
const { Client } = await import('./harness/load.mjs');
const { startVault } = await import('./encryption/vault.mjs');

const quick = option('quick', 0), outside = mkdtempSync(join(tmpdir(), 'hanse-keys-'));
process.on('exit', () => rmSync(outside, { recursive: true, force: true }));
const put = (name, bytes) => { writeFileSync(join(outside, name), bytes, { mode: 0o600 }); return join(outside, name); };
const password = put('password', 'correct horse battery\n');
const nodeOf = (chain, i) => join(chain.dir, `node${i}`), dataOf = (chain, i) => join(nodeOf(chain, i), 'groups/group0/data');

// While this program goes on serving and sending.
const run = args => new Promise(done => {
  execFile(hanse, args, { timeout: 300_000 }, (error, stdout, stderr) => done({ status: error ? error.code : 0, stdout, text: stdout + stderr }));
});
async function does(...args) {
  const { status, stdout, text } = await run([...args, '-o', 'json']);
  assert(status === 0, `${args.join(' ')}: ${text}`);
  return JSON.parse(stdout);
}
async function refuses(cause, ...args) {
  const { status, text } = await run(args);
  assert(status === 1 && cause.test(text), `${args.join(' ')} does not say ${cause}: ${status} ${text}`);
}
async function expectEncrypted(...command) {
  const { nodes } = await does('encryption', ...command);
  for (const node of nodes) assert(node.encrypted && node.parts.length > 1 && node.parts.every(part => part.state === 'encrypted'), JSON.stringify(node));
  return nodes;
}

// Half of the secrets are values, in the input of transactions; half are keys of rows, the addresses that are paid.
const planted = await Promise.all(Array.from({ length: 500 }, async (_, nonce) => {
  const to = randomBytes(20), data = randomBytes(600), hex = bytes => `0x${bytes.toString('hex')}`;
  const signed = await accounts[0].signTransaction({ type: 0, chainId: 20200, nonce, to: hex(to), data: hex(data), value: 1, gasLimit: 100_000 });
  return { signed, to: hex(to), secrets: [to.subarray(4), data.subarray(100, 116)] };
}));
const secrets = planted.flatMap(one => one.secrets), label = `label ${randomBytes(8).toString('hex')}`;

const filesIn = folder => readdirSync(folder, { withFileTypes: true })
  .flatMap(entry => entry.isDirectory() ? filesIn(join(folder, entry.name)) : [join(folder, entry.name)]);
const bytesOf = path => { try { return readFileSync(path); } catch (error) { assert(error.code === 'ENOENT', error.message); return Buffer.alloc(0); } };

// As bytes or as hex, in one pass over each file: grep takes no patterns with line ends in them.
function shown(folder) {
  const forms = new Map(), found = new Set(), words = new Set();
  for (const secret of secrets) for (const form of [secret, Buffer.from(secret.toString('hex'))])
    forms.set(form.readInt32LE(), [...forms.get(form.readInt32LE()) ?? [], { form, secret }]);
  for (const bytes of filesIn(folder).map(bytesOf)) {
    for (let at = 0; at + 16 <= bytes.length; at++)
      for (const { form, secret } of forms.get(bytes.readInt32LE(at)) ?? []) if (form.equals(bytes.subarray(at, at + form.length))) found.add(secret);
    for (const word of ['PRIVATE KEY', label]) if (bytes.includes(word)) words.add(word);
  }
  return { secrets: found.size, words: [...words].sort() };
}
const expectNothingShown = (...folders) => folders.forEach(folder => same({ folder, ...shown(folder) }, { folder, secrets: 0, words: [] }));

// But for the few that a log cuts in two, where one of its blocks ends.
const expectAllShown = folder => assert(shown(folder).secrets >= 990, `${folder} shows only ${shown(folder).secrets}`);

const api = async (chain, path, body) => {
  const answer = await (await fetch(`${chain.console(0)}/api/v1/${path}`,
    body && { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) })).json();
  assert(!answer.error, JSON.stringify(answer));
  return answer;
};
async function plant(chain, inBlocks) {
  for (const [i, { signed }] of planted.entries())
    await rpc(chain.web3(0), i >= planted.length - inBlocks ? 'eth_sendRawTransactionSync' : 'eth_sendRawTransaction', signed);
  await api(chain, 'set-label', { address: accounts[3].address, label });
  await expectPlanted(chain);
}
async function expectPlanted(chain) {
  await until('the index has the last secret', 30_000, async () => (await api(chain, `transactions?address=${planted.at(-1).to}`)).items.length === 1);
  for (const { to } of planted.filter((_, i) => i % 25 === 0)) same(await rpc(chain.web3(0), 'eth_getBalance', to, 'latest'), '0x1');
  assert(JSON.stringify(await api(chain, 'labels')).includes(label), 'the label is gone');
}

async function start(chain, i) {
  const child = chain.startNode(i);
  await until(`node${i} answers`, 60_000, () => rpc(chain.web3(i), 'eth_blockNumber'));
  return child;
}
async function kill(child, signal = 'SIGKILL') { const ended = once(child, 'exit'); child.kill(signal); await ended; }
async function whileChanged(path, change, body) {
  const before = readFileSync(path);
  try { change(Buffer.from(before)); await body(); } finally { writeFileSync(path, before, { mode: 0o600 }); }
}
const flip = (path, bytes) => { bytes[bytes.length >> 1] ^= 4; writeFileSync(path, bytes); };

// By docs/operate/encryption.md alone, with Node's cryptography.
function readByTheManual(node) {
  const open = (key, nonce, sealed) => {
    const cipher = createDecipheriv('aes-256-gcm', key, nonce).setAuthTag(sealed.subarray(-16));
    return Buffer.concat([cipher.update(sealed.subarray(0, -16)), cipher.final()]);
  };
  const content = (key, file) => {
    const own = createHmac('sha256', key).update(file.subarray(0, 48)).digest(), pieces = [], hasFrames = file[10] === 2;
    for (let at = 48, size; at < file.length; at += size) {
      const nonce = Buffer.alloc(12);
      nonce.writeUInt32BE(at, 8);
      size = hasFrames ? file.readUInt32BE(at) + 25 : 2064;
      pieces.push(open(own, nonce, hasFrames ? file.subarray(at + 8, at + size - 1) : file.subarray(at, at + size)));
    }
    return Buffer.concat(pieces);
  };
  const wrapped = Buffer.from(readFileSync(join(node, 'encryption.ini'), 'utf8').match(/^wrapped = (.*)$/m)[1], 'hex');
  const ofPassword = scryptSync('correct horse battery', wrapped.subarray(1, 33), 32, { N: 32768, r: 8, p: 3, maxmem: 1 << 26 });
  const data = join(node, 'groups/group0/data'), dataKey = content(open(ofPassword, Buffer.alloc(12), wrapped.subarray(33)), bytesOf(join(data, 'KEYS'))).subarray(1, 33);
  const opened = join(outside, 'opened');
  mkdirSync(opened);
  for (const name of readdirSync(data).filter(one => one.endsWith('.enc'))) writeFileSync(join(opened, name), content(dataKey, bytesOf(join(data, name))));
  return opened;
}

// Each kill comes a little later after the command has begun to change files.
async function encryptWithKills(node, count) {
  const args = ['encryption', 'on', node, '--password-file', password];
  let cut = 0;
  for (let round = 0; round < count; round++) {
    const child = spawn(hanse, args, { stdio: 'ignore' }), ended = once(child, 'exit');
    const names = () => filesIn(node).join(), before = names();
    while (child.exitCode === null && (() => { try { return names() === before; } catch { return false; } })()) await sleep(1);
    await sleep(2 * round);
    child.kill('SIGKILL');
    cut += (await ended)[1] === 'SIGKILL';
  }
  await expectEncrypted(...args.slice(1));
  console.log(`encrypted by a command that was killed ${cut} times`);
}

async function wrongKeys(chain) {
  const node = nodeOf(chain, 0), ini = join(node, 'encryption.ini'), starts = ['node', 'run', '--dir', node], before = readdirSync(join(dataOf(chain, 0), '..'));
  await whileChanged(password, () => writeFileSync(password, 'another password'), () => refuses(/password is wrong/, ...starts));
  await whileChanged(password, () => rmSync(password), () => refuses(/cannot open \S*password/, ...starts));
  await whileChanged(password, bytes => writeFileSync(password, Buffer.from(`\ufeff${String(bytes).trim()} \r\n`, 'utf16le')), () => expectEncrypted('status', node));
  await whileChanged(ini, () => rmSync(ini), async () => {
    await refuses(/encryption\.ini is missing/, ...starts);
    await refuses(/encryption\.ini is missing/, 'certificate', 'renew', node, '--new-key');
    await refuses(/encryption\.ini is missing/, 'encryption', 'on', node, '--password-file', password);
  });
  const earlier = readFileSync(ini);
  await expectEncrypted('rotate', node);
  await whileChanged(ini, () => writeFileSync(ini, earlier), async () => {
    await refuses(/predates a key rotation/, ...starts);
    await refuses(/predates a key rotation/, 'encryption', 'rotate', node);
    same(readFileSync(ini), earlier);
  });
  await refuses(/is inside the node's directory/, 'encryption', 'rotate', node, '--password-file', join(node, 'config.ini'));
  same(readdirSync(join(dataOf(chain, 0), '..')), before);
  console.log('a wrong, missing and rotated key are named, and the store stays');
}

async function changedTable(chain) {
  const node = nodeOf(chain, 0);
  const [table] = filesIn(dataOf(chain, 0)).filter(path => /\.sst(\.enc)?$/.test(path)).sort((a, b) => statSync(b).size - statSync(a).size);
  await whileChanged(table, bytes => flip(table, bytes), async () => {
    await refuses(/group0.data.*damaged/, 'backup', node, join(outside, 'damaged'));
    await refuses(/damaged/, 'doctor', node);
  });
  assert(!existsSync(join(outside, 'damaged')), 'half a backup stays');
}

async function archives(chain) {
  const node = nodeOf(chain, 0), archive = join(outside, 'archive'), genesis = join(node, 'groups/group0/genesis');
  const made = await does('archive', 'make', node, '--to', archive, '--keep', '257');
  assert(made.transactions >= 100, JSON.stringify(made));
  expectNothingShown(archive);
  await expectEncrypted('rotate', node);
  const file = filesIn(archive).find(path => path.endsWith('.hanse-archive')), plain = join(outside, 'plain/blocks');
  mkdirSync(dirname(plain));
  await does('encryption', 'decrypt', file, plain);
  same((await does('archive', 'check', plain, '--genesis', genesis)).transactions, made.transactions);
  same(shown(dirname(plain)).secrets, 2 * made.transactions);
  await whileChanged(file, bytes => flip(file, bytes), () => refuses(/archive is damaged: the chunk at byte \d+ was modified/, 'archive', 'check', archive, '--genesis', genesis));
  same((await does('archive', 'restore', node, '--from', archive)).transactions, made.transactions);
  console.log(`an archive of ${made.transactions} transactions shows none of them, and comes back after a rotation`);
}

async function keyServices(chain) {
  const node = nodeOf(chain, 0), vault = await startVault(join(outside, 'vault'), option('vault', '')), token = put('token', `${vault.token}\r\n`);
  const status = ['encryption', 'status', node], toVault = ['rotate', node, '--vault', vault.url, '--vault-token-file', token];
  try {
    await refuses(/certificate is not trusted/, 'encryption', ...toVault);
    await expectEncrypted(...toVault, '--vault-ca', vault.ca);
    await whileChanged(token, () => writeFileSync(token, 'another'), () => refuses(/403.*permission denied/, ...status));
    await vault.call('transit/keys/hanse/rotate');
    await vault.call('transit/keys/hanse/config', { min_decryption_version: 2 });
    await refuses(/too old/, ...status);
    await vault.call('transit/keys/hanse/config', { min_decryption_version: 1 });
    await expectEncrypted('rotate', node);
    await vault.call('transit/keys/hanse/config', { min_decryption_version: 2 });
    const running = await start(chain, 0), underVault = readFileSync(join(node, 'encryption.ini'));
    const expectWarning = isExpected => {
      running.kill('SIGHUP');
      return until(`the warning about the token is ${isExpected ? 'raised' : 'over'}`, 30_000,
        async () => /would fail to restart.*403/.test(await (await fetch(`${chain.console(0)}/problems`)).text()) === isExpected);
    };
    await whileChanged(token, () => writeFileSync(token, 'expired'), () => expectWarning(true));
    await expectWarning(false);
    await kill(running, 'SIGTERM');

    mkdirSync(join(outside, 'tokens'));
    process.env.SOFTHSM2_CONF = put('softhsm2.conf', `directories.tokendir = ${outside}/tokens\nlog.level = ERROR\n`);
    // softhsm2-util reads the key as a line of text, so a zero or a line end would cut it short.
    for (const args of [['--init-token', '--free', '--label', 'bank', '--so-pin', '123456'], ['--import', put('aes', randomBytes(16).toString('hex')), '--aes', '--token', 'bank', '--label', 'disk', '--id', '01']])
      execFileSync('softhsm2-util', [...args, '--pin', '654321']);
    const pin = put('pin', '654321\n');
    await expectEncrypted('rotate', node, '--pkcs11', `pkcs11:token=bank;object=disk?module-path=/usr/lib/softhsm/libsofthsm2.so&pin-source=${pin}`);
    await whileChanged(pin, () => writeFileSync(pin, '111111'), () => refuses(/PIN/, ...status));

    await whileChanged(join(node, 'encryption.ini'), () => writeFileSync(join(node, 'encryption.ini'), underVault), async () => {
      await vault.call('sys/seal');
      await refuses(/503.*sealed/, ...status);
      await vault.stop();
      await refuses(/cannot be reached/, 'node', 'run', '--dir', node);
    });
  } finally { await vault.stop(); }
  console.log(`from a password to ${option('vault', '') ? 'Vault' : 'a mock of Vault'} and on to SoftHSM; their refusals are named`);
}

async function anExistingNode(chain) {
  const node = nodeOf(chain, 0), backup = join(outside, 'plain-backup');
  const genesis = join(node, 'groups/group0/genesis');
  writeFileSync(genesis, setKey('block_limit', 100)(readFileSync(genesis, 'utf8')));   // so that an archive may leave 257 blocks
  let running = await start(chain, 0);
  await plant(chain, 400);
  await does('backup', node, backup);
  same(shown(node).words, ['PRIVATE KEY', label]);
  expectAllShown(node);
  const inBackup = shown(backup).secrets;   // compression hides some
  assert(inBackup >= 500, `a plain backup shows only ${inBackup}`);
  console.log(`without encryption the node shows ${shown(node).secrets} secrets, and its backup ${inBackup}`);
  await refuses(/is running; stop it first/, 'encryption', 'on', node, '--password-file', password);
  await kill(running);
  await encryptWithKills(node, quick ? 2 : 25);
  expectNothingShown(node);
  expectAllShown(readByTheManual(node));
  running = await start(chain, 0);
  await expectPlanted(chain);
  await kill(running, 'SIGTERM');
  await wrongKeys(chain);
  await changedTable(chain);
  await archives(chain);
  await keyServices(chain);
  rmSync(dataOf(chain, 0), { recursive: true });
  await does('restore', backup, node);
  expectNothingShown(node);
  await start(chain, 0);
  await expectPlanted(chain);
}

async function rotateUnderLoad(chain, nodes) {
  const client = new Client(chain.web3(0), accounts[1]), second = put('password-2', 'quite another horse\n');
  const [before] = await expectEncrypted('status', nodeOf(chain, 0));
  const [after] = await expectEncrypted('rotate', nodeOf(chain, 0), '--cipher', 'sm4-gcm', '--password-file', second);
  await client.stop();
  same([after.cipher, after.earlier_keys, after.key !== before.key, nodes[0].exitCode], ['sm4-gcm', 1, true, null]);
  const headers = filesIn(nodeOf(chain, 0)).map(bytesOf).filter(bytes => bytes.subarray(0, 8).toString() === 'HANSEENC');
  assert(headers.length > 10 && headers.every(header => header[9] === 2), 'a file is still under AES');
  await kill(nodes[0]);
  nodes[0] = await start(chain, 0);
  await until('node0 has all that it told', 30_000, () => client.checkAt(chain.web3(0)).then(() => true));
  await expectPlanted(chain);
  console.log(`rotated to SM4 and another password during ${client.receipts.length} transfers; the longest took ${client.longestReceiptMs.toFixed(0)} ms`);
}

async function changedByte(chain, nodes, i) {
  await kill(nodes[i]);
  const file = filesIn(dataOf(chain, i)).filter(path => path.endsWith('.log.enc')).sort((a, b) => statSync(b).size - statSync(a).size)[0];
  flip(file, readFileSync(file));
  nodes[i] = await start(chain, i);
  await until('it has fetched all blocks', 60_000, async () => await rpc(chain.web3(i), 'eth_getBalance', planted.at(-1).to, 'latest') === '0x1');
  assert(/log\.enc is damaged: the frame at byte \d+ was modified/.test(readFileSync(join(nodeOf(chain, i), 'log/node.log'), 'utf8')), 'the changed byte is not named');
  expectNothingShown(nodeOf(chain, i));
  console.log('a changed byte is named; the store that replaces it is encrypted too');
}

async function untilVoting(chain, i) {
  const client = new Client(chain.web3(0), accounts[1]);
  const metrics = async () => (await fetch(`${chain.console(i)}/metrics`)).text();
  await until(`node${i} votes again`, 60_000, async () => /^hanse_votes_sent_total\S* [1-9]/m.test(await metrics()));
  await client.stop();
}

// Random input makes the newest file of transactions the largest one.
async function patchedTable(chain, nodes, i) {
  const sender = accounts[7], first = Number(await rpc(chain.web3(i), 'eth_getTransactionCount', sender.address, 'latest'));
  for (let nonce = first; nonce < first + 20; nonce++) {
    const data = ethers.hexlify(randomBytes(60_000));
    await rpc(chain.web3(i), 'eth_sendRawTransactionSync', await sender.signTransaction({ type: 2, chainId: 20200, nonce, to: sender.address, data, gasLimit: 3_000_000 }));
  }
  await kill(nodes[i], 'SIGTERM');
  const [file] = filesIn(dataOf(chain, i)).filter(path => path.endsWith('.sst.enc')).sort((a, b) => statSync(b).size - statSync(a).size);
  flip(file, readFileSync(file));
  nodes[i] = await start(chain, i);
  await until('it is repaired', 60_000, () => chain.jsonLater('storage', 'verify', nodeOf(chain, i)));
  assert(/repaired \S+\.sst/.test(readFileSync(join(nodeOf(chain, i), 'log/node.log'), 'utf8')), 'the file was not patched');
  expectNothingShown(nodeOf(chain, i));
  console.log('a changed SST file is patched');
}

async function aNewChain(chain) {
  const nodes = await chain.all(i => start(chain, i)), backup = join(outside, 'backup');
  await plant(chain, 5);
  await does('backup', nodeOf(chain, 0), backup);
  expectNothingShown(backup, ...await chain.all(i => nodeOf(chain, i)));
  console.log('with encryption four nodes, their logs and a backup show none');
  await rotateUnderLoad(chain, nodes);
  await patchedTable(chain, nodes, 2);
  await changedByte(chain, nodes, 1);
  await untilVoting(chain, 1);   // A restored node has no votes either, and a quorum needs three.
  await kill(nodes[0], 'SIGTERM');
  renameSync(dataOf(chain, 0), join(outside, 'lost'));
  await does('restore', backup, nodeOf(chain, 0));
  await start(chain, 0);
  await expectPlanted(chain);
  await does('certificate', 'renew', nodeOf(chain, 2), '--new-key');
  expectNothingShown(nodeOf(chain, 0), nodeOf(chain, 2));
  console.log('a backup from before the rotation is restored; a new key of TLS is encrypted');
}

// Nothing of it runs.
async function aSiteWithAStandby() {
  const folder = join(outside, 'max');
  await does('chain', 'new', folder, '--nodes', '1', '--sm', '--form', 'max', '--etcd', '127.0.0.1:1', '--encrypt-password-file', password);
  for (const command of ['status', 'rotate']) {
    const [node, standby] = await expectEncrypted(command, folder);
    same([node.cipher, standby.key], ['sm4-gcm', node.key]);
  }
  await refuses(/is a standby/, 'encryption', 'rotate', join(folder, 'node0/standby0'));
  assert(!existsSync(join(folder, 'node0/rpc0/encryption.ini')) && shown(join(folder, 'node0/rpc0')).words.length === 1, 'a service needs the keys of its node');
  console.log('a standby has the keys of its node');
}

async function storeAlone() {
  const program = name => join(dirname(hanse), name), everyCrash = { HANSE_EVERY_CRASH: '1' };
  for (const [test, filter, wishes] of [['storage_ledger_test', '*Crash.NorWith*', option('losses', '') === 'all' ? everyCrash : {}],
    ['storage_kv_test', '*NorInAnEncryptedStore*:AConversion.*:ARotation.*', everyCrash]]) {
    const env = { ...process.env, HANSE_EVERY_WORKLOAD: '1', ...wishes };
    const said = execFileSync(program(test), [`--gtest_filter=${filter}`], { env, encoding: 'utf8', maxBuffer: 1 << 26 });
    for (const pattern of filter.split(':'))
      assert(said.match(` OK \\] ${pattern.replaceAll('*', '\\S*')} `), `${test} ran no test that matches ${pattern}`);
    for (const [, counts, name] of said.matchAll(/^(\d+ boundaries.*)\n\[ +OK \] (\S+)/gm)) console.log(`${name}: ${counts}`);
  }
  const [speed] = JSON.parse(execFileSync(program('bench_storage_kv'), ['--benchmark_filter=encrypted', '--benchmark_format=json'], { encoding: 'utf8' })).benchmarks;
  for (const cipher of ['aes', 'sm4'])
    console.log(`speed with ${cipher} ÷ plain, by the clock (by CPU time): ${['votes', 'blocks', 'reads']
      .map(work => `${work} ${speed[`${cipher}_${work}`].toFixed(2)} (${speed[`${cipher}_${work}_cpu`].toFixed(2)})`).join(', ')}`);
}

const args = ['--console', 'admin'];
await accept('encryption of an existing node', { nodes: 1, form: 'air', consensus: 'raft', args }, anExistingNode);
await accept('encryption of a new chain', { form: 'air', args: [...args, '--encrypt-password-file', password] }, aNewChain);
await aSiteWithAStandby();
if (!quick) await storeAlone();
