#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Tests console logins against a real OpenID provider and a real slapd, also behind a real nginx, and the audit page,
// partly in Chromium.
//   --shots DIR   save screenshots of the login dialog and the audit page
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { withBrowser } from '../console/browser.mjs';
import { saved, withChain } from '../console/nodes.mjs';
import * as byApi from '../console/sign-in/api-checks.mjs';
import * as inBrowser from '../console/sign-in/browser-checks.mjs';
import { CLIENT_SECRET } from '../console/sign-in/oidc.mjs';
import { PROXY_RANGE } from '../console/sign-in/proxy.mjs';
import { withProviders } from '../console/sign-in/setup.mjs';
import { ldapPassword, SERVICE_PASSWORD } from '../console/sign-in/slapd.mjs';
import { kAdminRole, writePolicy } from './harness/access.mjs';
import { scenario } from './harness/runner.mjs';

function startNode(chain) {
  const folder = chain.node(0);
  process.env.LDAPTLS_REQCERT = 'never'; // libldap honours this variable, but the node must verify certificates anyway.
  const policy = kAdminRole.replace('[access]', `[access]\ntrusted_proxies = ${PROXY_RANGE}`);
  writePolicy(chain, 0, policy);
  chain.configure(0, 'log', 'level', 'trace');
  chain.start();
  chain.run('console', folder, 'save-user', 'name=root', 'role=admin', `password=@${saved('root', byApi.ROOT.password)}`);
  const owner = byApi.bearer(readFileSync(join(folder, 'console/token'), 'utf8').trim());
  function auditReads() {
    writePolicy(chain, 0, `${policy}[audit]\nreads = yes\n`);
    chain.run('client', 'reload', folder);
  }
  return { url: chain.console(0), web3: chain.web3(0), folder, owner, auditReads, nodeLog: () => readFileSync(join(folder, 'log/node.log'), 'utf8') };
}

async function useBrowser(world, requests) {
  await withBrowser(async newTab => {
    const page = await newTab({ ignoreHTTPSErrors: true });
    page.on('request', request => requests.push(request.url()));
    await inBrowser.logInThroughProviders(page, world);
    await inBrowser.readAuditLog(page, world);
    await inBrowser.noticeMissingEntries(page, world);
    await inBrowser.acknowledgeTheLoss(page, world);
    await inBrowser.workBehindAProxy(await newTab({ ignoreHTTPSErrors: true }), world);
    await inBrowser.logInDuringAnOutage(page, world);
  }, [world.url, world.oidc.issuer]);
}

function assertNoSecrets({ folder, oidc }, requests) {
  const files = ['log', 'audit', 'console'].flatMap(name => readdirSync(join(folder, name)).map(file => join(folder, name, file)));
  const passwords = [CLIENT_SECRET, encodeURIComponent(CLIENT_SECRET), SERVICE_PASSWORD, ldapPassword(''), byApi.ROOT.password, 'a wrong password', 'the password of carl'];
  assert(byApi.tokens.length > 20 && oidc.issued.length > 20 && files.length >= 4 && requests.length > 0);
  for (const file of files) {
    const content = readFileSync(file);
    assert.deepEqual([...passwords, ...byApi.tokens, ...oidc.issued].filter(secret => content.includes(secret)), [], file);
  }
  assert.deepEqual(requests.filter(url => byApi.tokens.some(token => url.includes(token))), []);
}

await withChain({ nodes: 1, args: ['--console', 'none'] }, chain => withProviders(chain, async providers => {
  const world = { ...providers, ...startNode(chain) }, requests = [];
  await scenario('LDAP groups decide the role, over LDAPS, StartTLS and plain loopback', () => byApi.ldapRoles(world));
  await scenario('the primary group of an Active Directory user counts', () => byApi.ldapPrimaryGroup(world));
  await scenario('LDAP rejects empty passwords, filter injection and guessing', () => byApi.ldapRejections(world));
  await scenario('OIDC groups decide the role', () => byApi.oidcRoles(world));
  await scenario('OIDC rejects a wrong state, code or nonce', () => byApi.oidcRejections(world));
  await scenario('an external user cannot become a local user', () => byApi.localNamesStayLocal(world));
  await scenario('sessions end on request and with their settings, but not with a faulty file', () => byApi.sessionsEnd(world));
  await scenario('a disabled user loses the session, and changed groups change the role', () => byApi.disabledUsersLoseTheirSessions(world));
  await scenario('the Web3 port reads the longest token', () => byApi.longTokensReachTheNode(world));
  await scenario('the console sends a transaction only if the audit log records it', () => byApi.sendingNeedsTheAuditLog(world));
  await scenario('untrusted certificates and wrong secrets are reported', () => byApi.misconfiguredProviders(world));
  await scenario('a hanging provider delays no local login', () => byApi.hangingProviders(world));
  await scenario('the login dialog and the audit page work in a browser, also behind a proxy', () => useBrowser(world, requests));
  chain.stop();
  await scenario('no log, database or URL contains a secret', () => assertNoSecrets(world, requests));
}));
