// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Logins by LDAP and OIDC through the API: roles, rejected logins, faulty settings and providers that hang.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { mkdirSync, readFileSync, rmSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { createServer } from 'node:tls';
import { accounts, transfer, until } from '../../e2e/harness/chain.mjs';
import { api, ask, saved } from '../nodes.mjs';
import { send } from './oidc.mjs';
import { startSilentServer } from './setup.mjs';
import { dnOf, GROUPS, ldapPassword, SERVICE_DN } from './slapd.mjs';

export const ROOT = { name: 'root', password: 'the local password' };
/** Every session token that the node has returned. */
export const tokens = [];
export const bearer = token => ({ authorization: `Bearer ${token}` });
let clientCount = 0;

// Each request comes from another loopback address by default, so that the login throttle does not delay it.
async function post(url, method, given, localAddress = `127.0.1.${++clientCount % 250 + 1}`) {
  const { status, text, headers } = await send(`${url}/api/v1/${method}`, { body: JSON.stringify(given), localAddress });
  const answer = headers['content-type'].includes('json') ? JSON.parse(text) : { error: { text } };
  if (answer.token) tokens.push(answer.token);
  return { status, ...answer };
}

const byLdap = ({ url }, name, password = ldapPassword(name), address = undefined) => post(url, 'login-ldap', { name, password }, address);

async function authorise({ url, oidc }, account) {
  const started = await api(url, 'login-oidc-start');
  return { ticket: started.ticket, ...await oidc.authorise(started.url, account) };
}
const byOidc = async (world, account) => post(world.url, 'login-oidc', await authorise(world, account));

async function identity({ url }, login) {
  assert.equal(login.status, 200, login.error?.text);
  const { name, role } = await api(url, 'session', {}, bearer(login.token));
  return `${name}: ${role}`;
}

function assertRejected(login, status, text) {
  assert.equal(login.status, status, JSON.stringify(login));
  assert.match(login.error.text, text);
}

/** Returns the result code of a simple bind without a password. All lengths fit in one byte. */
async function bindWithoutPassword(port, dn) {
  const element = (tag, ...parts) => Buffer.concat([Buffer.from([tag, Buffer.concat(parts).length]), ...parts]);
  const socket = connect(port, '127.0.0.1');
  socket.write(element(0x30, element(2, Buffer.from([1])), element(0x60, element(2, Buffer.from([3])), element(4, Buffer.from(dn)), element(0x80))));
  const [response] = await once(socket, 'data');
  socket.destroy();
  return response[9];
}

export async function ldapRoles(world) {
  const { slapd, reconfigure } = world;
  for (const ldap of [{ url: slapd.plainUrl, group_base: GROUPS }, { url: slapd.plainUrl, start_tls: false }, {}]) {
    await endAllSessions(world);
    await reconfigure({ ldap });
    const logged = slapd.log().length;
    assert.equal(await identity(world, await byLdap(world, 'ADA', ldapPassword('ada'))), 'ldap:ada: admin');
    assert.equal(await identity(world, await byLdap(world, 'dev')), 'ldap:dev: developer');
    assert.equal(await identity(world, await byLdap(world, 'vera')), 'ldap:vera: viewer');
    assert.equal(await identity(world, await byLdap(world, 'o(hara)*')), 'ldap:o(hara)*: viewer');
    assertRejected(await byLdap(world, 'nora'), 403, /none of your groups/);
    const encrypted = new Set([...slapd.log().slice(logged).matchAll(/ BIND dn=.* ssf=(\d+)/g)].map(bind => bind[1] !== '0'));
    assert.deepEqual([...encrypted], [ldap.start_tls !== false], 'whether slapd received the passwords over TLS');
  }
  assert.equal(world.referred.sockets.length, 0, 'connections to the server of a referral');
}

export async function ldapPrimaryGroup(world) {
  const groups = { viewer_groups: 'CN=Domain Users,DC=example', developer_groups: `cn=everyone,${GROUPS}` };
  await world.reconfigure({ ldap: groups });
  assert.equal(await identity(world, await byLdap(world, 'paula')), 'ldap:paula: viewer');
  // slapd does not know the rule for nested groups, so the first alternative finds the outer group.
  await world.reconfigure({ ldap: { ...groups, group_base: GROUPS, group_filter: '(|(member={dn})(member:1.2.840.113556.1.4.1941:={dn}))' } });
  assert.equal(await identity(world, await byLdap(world, 'paula')), 'ldap:paula: developer');
  await world.reconfigure();
}

export async function ldapRejections(world) {
  assert.equal(await bindWithoutPassword(world.slapd.port, dnOf('ada')), 0, 'slapd accepts an empty password');
  assertRejected(await byLdap(world, 'ada', ''), 400, /password is required/);
  for (const [name, password] of [['ada', ' '], ['ada', 'a wrong password'], ['nobody'], ['twin']])
    assertRejected(await byLdap(world, name, password), 403, /^incorrect username or password$/);
  // Unescaped, the first three would match Ada alone, and the others would make the filter invalid.
  for (const name of ['ad*', '*da', '\\61da', 'ada)(uid=*', 'ada)'])
    assertRejected(await byLdap(world, name, ldapPassword('ada')), 403, /^incorrect username or password$/);

  const guesses = await Promise.all(Array.from({ length: 12 }, (_, i) => byLdap(world, `guess${i}`, 'a wrong password', '127.0.2.1')));
  assert(guesses.filter(one => one.status === 429).length >= 5, 'guesses from one address are throttled');
  assert.equal((await post(world.url, 'login', ROOT, '127.0.2.1')).status, 200, 'local logins have their own throttle');
}

export async function oidcRoles(world) {
  assert.equal(await identity(world, await byOidc(world, 'olga')), 'oidc:u-1001 (olga): admin');
  assert.equal(await identity(world, await byOidc(world, 'otto')), 'oidc:u-1002 (otto): developer');
  assert.equal(await identity(world, await byOidc(world, 'oona')), 'oidc:u-1003 (oona): viewer');
  assert.equal(await identity(world, await byOidc(world, 'enzo')), 'oidc:u-1006 (enzo): admin');
  assert.equal(await identity(world, await byOidc(world, 'okko')), 'oidc:u-1007 (okko): viewer');
  assertRejected(await byOidc(world, 'nils'), 403, /none of your groups/);
  assertRejected(await byOidc(world, 'cancel'), 403, /access_denied/);
}

export async function oidcRejections(world) {
  const finish = given => post(world.url, 'login-oidc', given);
  const mine = await authorise(world, 'oona'), theirs = await authorise(world, 'olga');
  assertRejected(await finish({ ...theirs, ticket: mine.ticket }), 403, /not started in this browser tab/);
  assertRejected(await finish({ ...mine, code: theirs.code }), 403, /provider rejected the login/);
  assert.equal((await finish(mine)).status, 200);
  assertRejected(await finish(mine), 403, /already used/);

  const { ticket, url } = await api(world.url, 'login-oidc-start');
  assertRejected(await finish({ ticket, ...await world.oidc.authorise(url.replace('nonce=', 'nonce=0'), 'olga') }), 403, /ID token is invalid.*nonce/);
  const elsewhere = await send(`${world.url}/api/v1/login-oidc-start`, { body: '{}', headers: { host: 'other.example' } });
  assert.equal(new URL(JSON.parse(elsewhere.text).url).searchParams.get('redirect_uri'), `${world.url}/`);
}

export async function localNamesStayLocal(world) {
  const { url, owner } = world, namesake = await byOidc(world, 'root');
  assert.equal(await identity(world, namesake), 'oidc:u-1005 (root): viewer');
  const changed = await ask(url, 'change-password', { password: ROOT.password, new_password: 'another password' }, bearer(namesake.token));
  assert.match(changed.answer.error.text, /at your identity provider/);
  assert.match((await ask(url, 'save-user', { name: 'LDAP:ada', role: 'admin', password: ROOT.password }, owner)).answer.error.text, /reserved/);
  assert.equal(await identity(world, await post(url, 'login', ROOT)), 'root: admin');
}

export async function sessionsEnd(world) {
  const { url, owner, reconfigure } = world;
  const [ada, dev, vera, olga] = [await byLdap(world, 'ada'), await byLdap(world, 'dev'), await byLdap(world, 'vera'), await byOidc(world, 'olga')];
  assert(Math.abs(olga.until_ms - Date.now() - 3_600_000) < 60_000, 'a session lasts an hour');
  await api(url, 'logout', {}, bearer(vera.token));
  await api(url, 'end-sessions', { name: 'ldap:dev' }, owner);
  for (const login of [vera, dev]) assert.equal(await identity(world, login), ': none');

  await reconfigure({ ldap: { timeout_seconds: 'soon' } });
  assert.match(world.nodeLog(), /sign-in settings, keeping the current ones: .*sign-in\.ini:\d+: \[ldap\] timeout_seconds/);
  await until('an alert names the file', 30_000, async () => (await api(url, 'alerts', {}, owner)).raised.some(one => one.text.includes('sign-in.ini')));
  assert.equal(await identity(world, ada), 'ldap:ada: admin');
  assert.equal((await byLdap(world, 'dev')).status, 200);

  await reconfigure({ ldap: { admin_groups: `cn=others,${GROUPS}` } });
  assert.equal(await identity(world, ada), ': none');
  assert.equal(await identity(world, await byLdap(world, 'ada')), 'ldap:ada: developer');
  await reconfigure();
  assert.equal(await identity(world, ada), ': none');
  assert.equal(await identity(world, olga), 'oidc:u-1001 (olga): admin');
}

// The node asks the providers about every session, which the checks that count requests must not see.
export async function endAllSessions({ url, owner }) {
  for (const name of new Set((await api(url, 'external-users', {}, owner)).map(user => user.name))) await ask(url, 'end-sessions', { name }, owner);
}

// Olga and Otto have refresh tokens, which work only once. The others are confirmed through UserInfo.
export async function disabledUsersLoseTheirSessions(world) {
  const { oidc, slapd, reconfigure } = world;
  await endAllSessions(world);
  const logins = [await byLdap(world, 'leaver'), await byLdap(world, 'vera')];
  for (const name of ['olga', 'otto', 'oona', 'okko']) logins.push(await byOidc(world, name));
  async function expectRoles(...expected) {
    await reconfigure();
    await until(`the roles are ${expected}`, 30_000, async () => {
      assert.deepEqual(await Promise.all(logins.map(async login => (await identity(world, login)).split(': ').at(-1))), expected);
      return true;
    });
  }
  oidc.changed['u-1002'] = { groups: ['staff'] };
  oidc.changed['u-1007'] = { groups: ['operators'] };
  await expectRoles('viewer', 'viewer', 'admin', 'viewer', 'viewer', 'admin');
  slapd.modify('leaver', 'add: objectClass', 'objectClass: extensibleObject', '-', 'add: userAccountControl', 'userAccountControl: 514');
  Object.assign(oidc.changed, { 'u-1001': null, 'u-1002': {}, 'u-1003': null, 'u-1007': { groups: [] } });
  await expectRoles('none', 'viewer', 'none', 'developer', 'none', 'none');
  for (const subject of Object.keys(oidc.changed)) delete oidc.changed[subject];
}

export async function longTokensReachTheNode({ web3 }) {
  const { status, text } = await send(web3, { body: '{}', headers: bearer(`a.${'b'.repeat(32_000)}.c`) });
  assert.equal(status, 401, text);
}

export async function sendingNeedsTheAuditLog({ url, owner, folder }) {
  const transaction = await transfer(accounts[0], 0, accounts[1].address), checkpoint = join(folder, 'checkpoint.audit');
  const hasRecovered = async () => (await api(url, 'audit-search', { text: 'audit.recovered' }, owner)).items.length > 0;
  await until('a directory takes the place of the checkpoint', 30_000, () => {
    rmSync(checkpoint, { force: true });
    return mkdirSync(checkpoint, { recursive: true }) !== undefined;
  });
  await until('the log fails', 30_000, async () => /^hanse_audit_failing 1/m.test((await send(`${url}/metrics`)).text));
  assert.match((await ask(url, 'send', { transaction }, owner)).answer.error.text, /cannot write its audit log/);
  rmSync(checkpoint, { recursive: true });
  await until('the log recovers', 30_000, hasRecovered);
  const { hash } = await api(url, 'send', { transaction }, owner);
  await until('the log names the sender', 30_000, async () =>
    (await api(url, 'audit-search', { text: hash }, owner)).items[0]?.sender === accounts[0].address.toLowerCase());
}

export async function misconfiguredProviders(world) {
  await endAllSessions(world);
  const { slapd, tls, reconfigure } = world, logged = slapd.log().length;
  const otherName = slapd.tlsUrl.replace('127.0.0.1', '[::ffff:127.0.0.1]'); // The certificate does not have this name.
  for (const ldap of [{ ca: tls.otherCa }, { ca: tls.otherCa, url: slapd.plainUrl }, { ca: '' }, { url: otherName }]) {
    await reconfigure({ ldap, oidc: { ca: tls.otherCa } });
    assertRejected(await byLdap(world, 'ada'), 503, /Example Bank directory is unavailable/);
    const [newest] = (await api(world.url, 'audit', { count: 1 }, world.owner)).items;
    assert.match(newest.error, /TLS handshake failed.*issued by \[ldap\] ca/);
  }
  assert.doesNotMatch(slapd.log().slice(logged), / BIND /);
  assertRejected(await post(world.url, 'login-oidc-start', {}), 503, /Example Bank SSO is unavailable/);
  assert.match(world.nodeLog(), /Example Bank SSO is unavailable: .*certificate/);

  let received = '';
  const outdated = createServer({ cert: readFileSync(tls.certificate), key: readFileSync(tls.key), minVersion: 'TLSv1', maxVersion: 'TLSv1.1', ciphers: 'DEFAULT@SECLEVEL=0' },
    socket => socket.on('data', data => { received += data; }).on('error', () => {})).listen(0, '127.0.0.1').unref();
  await once(outdated, 'listening');
  await reconfigure({ ldap: { url: `ldaps://127.0.0.1:${/** @type {import('node:net').AddressInfo} */ (outdated.address()).port}` } });
  assertRejected(await byLdap(world, 'ada'), 503, /unavailable/);
  outdated.close();
  assert.match(world.nodeLog(), /the server chose 'TLS1.1'/);
  assert(!received.includes(SERVICE_DN), 'the node bound over TLS 1.1');

  const wrong = saved('wrong.secret', 'a wrong password');
  await reconfigure({ ldap: { bind_password_file: wrong }, oidc: { client_secret_file: wrong } });
  assertRejected(await byLdap(world, 'ada'), 503, /unavailable/);
  assertRejected(await byOidc(world, 'olga'), 503, /unavailable/);
  for (const fix of ['check [ldap] bind_dn', '(invalid_client); check [oidc] client_id']) assert(world.nodeLog().includes(fix), fix);
}

export async function hangingProviders(world) {
  const { url, slapd, reconfigure } = world, silent = await startSilentServer();
  try {
    await reconfigure({ ldap: { url: `ldaps://${silent.address}`, timeout_seconds: 15 }, oidc: { issuer: `https://${silent.address}`, timeout_seconds: 15 } });
    let endedCount = 0;
    const waiting = Array.from({ length: 6 }, (_, i) => [byLdap(world, `user${i}`), post(url, 'login-oidc-start', {})]).flat().map(one => one.finally(() => endedCount++));
    await until('two requests to each provider hang', 30_000, () => silent.sockets.length === 4);
    assert.equal(await identity(world, await post(url, 'login', ROOT)), 'root: admin');
    assert.equal(endedCount, 0);
    silent.stop();
    for (const login of await Promise.all(waiting)) assertRejected(login, 503, /unavailable/);
  } finally { silent.stop(); }

  const first = await startSilentServer();
  try {
    await reconfigure({ ldap: { url: `ldaps://${first.address} ${slapd.tlsUrl}`, timeout_seconds: 2 } });
    assert.equal(await identity(world, await byLdap(world, 'ada')), 'ldap:ada: admin');
    assert.equal(first.sockets.length, 1, 'connections to the first server');
  } finally { first.stop(); }
  await reconfigure();
}
