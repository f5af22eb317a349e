// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Starts both identity providers and configures a node's console to use them.
import { once } from 'node:events';
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { freePorts, until } from '../../e2e/harness/chain.mjs';
import { scratch, shell, utf16 } from '../nodes.mjs';
import { CLIENT_ID, CLIENT_SECRET, startOidcProvider } from './oidc.mjs';
import { startProxy } from './proxy.mjs';
import { GROUPS, PEOPLE, SERVICE_DN, SERVICE_PASSWORD, startSlapd } from './slapd.mjs';

async function createCertificates(directory) {
  const request = 'openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2';
  await shell(`cd ${directory}
    for ca in ca other-ca; do ${request} -keyout $ca.key -out $ca.crt -subj /CN=$ca; done
    ${request} -keyout server.key -out server.crt -subj /CN=provider -CA ca.crt -CAkey ca.key -addext subjectAltName=IP:127.0.0.1 -addext basicConstraints=CA:FALSE`);
  return { ca: join(directory, 'ca.crt'), otherCa: join(directory, 'other-ca.crt'), certificate: join(directory, 'server.crt'), key: join(directory, 'server.key') };
}

/** Starts a server that accepts connections and never responds. */
export async function startSilentServer() {
  const sockets = [], server = createServer(socket => sockets.push(socket.on('error', () => undefined).resume()));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  function stop() {
    server.close();
    for (const socket of sockets) socket.destroy();
  }
  return { address: `127.0.0.1:${server.address().port}`, sockets, stop };
}

function signInFile(redirectUrl, { oidc, slapd, tls }, changes = {}) {
  const section = (name, keys) => `[${name}]\n${Object.entries({ ...keys, ...changes[name] }).map(([key, value]) => `${key} = ${value}\n`).join('')}`;
  return section('oidc', {
    label: 'Example Bank SSO', issuer: oidc.issuer, ca: tls.ca, client_id: CLIENT_ID, client_secret_file: 'oidc.secret', redirect_url: redirectUrl,
    admin_groups: 'operators', developer_groups: 'Developers\\, EMEA', viewer_groups: 'auditors; staff',
  }) + section('ldap', {
    label: 'Example Bank directory', url: slapd.tlsUrl, ca: tls.ca, bind_dn: SERVICE_DN, bind_password_file: 'ldap.secret', user_base: PEOPLE,
    admin_groups: 'CN=Admins, OU=Groups, DC=Example', developer_groups: `cn=Developers\\, EMEA,${GROUPS}`, viewer_groups: `cn=auditors,${GROUPS}; cn=staff,${GROUPS}`,
  });
}

/**
 * Configures node 0 of a chain that has not started, and runs `body` while the providers are up.
 * `reconfigure({ oidc, ldap })` rewrites the file with these keys changed, and waits until the node has read it.
 * `useProxy()` puts the console and its OIDC login behind a reverse proxy, and returns the console's address there.
 */
export async function withProviders(chain, body) {
  const directory = mkdtempSync(join(scratch, 'providers-')), tls = await createCertificates(directory), redirectUrl = `${chain.console(0)}/`;
  const referred = await startSilentServer(), started = [referred];
  const proxyUrl = `https://127.0.0.1:${await freePorts(23950, 1)}/ledger/node0/`;
  try {
    const oidc = await startOidcProvider(tls, [redirectUrl, proxyUrl]);
    started.push(oidc);
    const slapd = await startSlapd(join(directory, 'slapd'), tls, `ldap://${referred.address}`);
    started.push(slapd);
    const file = name => join(chain.node(0), name), write = changes => writeFileSync(file('sign-in.ini'), signInFile(redirectUrl, { oidc, slapd, tls }, changes));
    writeFileSync(file('oidc.secret'), `${CLIENT_SECRET}\n`);
    writeFileSync(file('ldap.secret'), utf16(`${SERVICE_PASSWORD}\n`));
    write();
    chain.configure(0, 'console', 'sign_in', 'sign-in.ini');
    async function reconfigure(changes) {
      const reloads = () => readFileSync(file('log/node.log'), 'utf8').split('sign-in.ini').length, before = reloads();
      write(changes);
      process.kill(Number(readFileSync(file('node.pid'), 'utf8')), 'SIGHUP');
      await until('the node reads the file', 30_000, () => reloads() > before);
    }
    async function useProxy() {
      started.push(await startProxy(join(directory, 'nginx'), tls, proxyUrl, chain.console(0)));
      await reconfigure({ oidc: { redirect_url: proxyUrl } });
      return proxyUrl;
    }
    await body({ oidc, slapd, tls, referred, reconfigure, useProxy });
  } finally {
    await Promise.all(started.map(server => server.stop()));
  }
}
