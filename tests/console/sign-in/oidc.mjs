// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A real OpenID provider (the npm package oidc-provider) on loopback. It requires PKCE and a client secret.
import { generateKeyPairSync, randomBytes, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import http from 'node:http';
import https from 'node:https';
import Provider from 'oidc-provider';

export const CLIENT_ID = 'hanse console', CLIENT_SECRET = 'client secret: 100% +&=';
// The accounts' claims, by subject. Mallory has chosen the name of a local administrator.
const ACCOUNTS = {
  'u-1001': { preferred_username: 'olga', groups: ['staff', 'operators'] },
  'u-1002': { preferred_username: 'otto', groups: ['Developers, EMEA'] },
  'u-1003': { preferred_username: 'oona', groups: ['staff'] },
  'u-1004': { preferred_username: 'nils', groups: ['visitors'] },
  'u-1005': { preferred_username: 'root', groups: ['staff'] },
  'u-1006': { preferred_username: 'enzo', groups: [...Array.from({ length: 199 }, () => randomUUID()), 'operators'] },
  'u-1007': { preferred_username: 'okko' },
};
// Like Okta, the provider returns these claims only from its UserInfo endpoint.
const USER_INFO = { 'u-1007': { groups: ['staff'] } };
const WITH_REFRESH_TOKEN = ['u-1001', 'u-1002'];
const LOGIN_PAGE = '<!doctype html><title>Provider</title><form method="post"><label>Account <input name="account"></label><button>Continue</button></form>';

/** Sends one request on a new connection, and returns the status, headers and text of the response. */
export async function send(url, { body = undefined, ...options } = {}) {
  const request = (url.startsWith('https') ? https : http).request(url, { agent: false, method: body === undefined ? 'GET' : 'POST', ...options });
  const [response] = await once(request.end(body), 'response');
  return { status: response.statusCode, headers: response.headers, text: Buffer.concat(await response.toArray()).toString() };
}

function createProvider(issuer, redirectUrls, changed) {
  const key = generateKeyPairSync('rsa', { modulusLength: 2048 }).privateKey.export({ format: 'jwk' });
  return new Provider(issuer, {
    clients: [{ client_id: CLIENT_ID, client_secret: CLIENT_SECRET, redirect_uris: redirectUrls, grant_types: ['authorization_code', 'refresh_token'] }],
    jwks: { keys: [key] },
    cookies: { keys: [randomBytes(32).toString('hex')] },
    pkce: { required: () => true },
    claims: { openid: ['sub'], profile: ['preferred_username', 'groups'] },
    conformIdTokenClaims: false,
    features: { devInteractions: { enabled: false } },
    ttl: { AccessToken: 600, Grant: 600, IdToken: 600, Interaction: 600, RefreshToken: 600, Session: 600 },
    issueRefreshToken: (_, __, code) => WITH_REFRESH_TOKEN.includes(code.accountId),
    rotateRefreshToken: true,
    findAccount: (_, sub) => (changed[sub] === null ? undefined
      : { accountId: sub, claims: use => ({ sub, ...ACCOUNTS[sub], ...use === 'userinfo' && USER_INFO[sub], ...changed[sub] }) }),
  });
}

// The login page asks only for an account's name, and an unknown name cancels the login.
async function interact(provider, request, response) {
  if (request.method === 'GET') {
    response.writeHead(200, { 'content-type': 'text/html' }).end(LOGIN_PAGE);
    return;
  }
  const name = new URLSearchParams(Buffer.concat(await request.toArray()).toString()).get('account');
  const accountId = Object.keys(ACCOUNTS).find(subject => ACCOUNTS[subject].preferred_username === name);
  const grant = new provider.Grant({ accountId, clientId: CLIENT_ID });
  grant.addOIDCScope('openid profile');
  await provider.interactionFinished(request, response, accountId ? { login: { accountId }, consent: { grantId: await grant.save() } } : { error: 'access_denied' });
}

/**
 * Starts the provider. `issued` collects the codes and tokens that it hands out. `changed` replaces claims by subject,
 * and null there disables the account.
 * @param {{ca: string, certificate: string, key: string}} tls
 * @param {string[]} redirectUrls
 */
export async function startOidcProvider(tls, redirectUrls) {
  const server = https.createServer({ cert: readFileSync(tls.certificate), key: readFileSync(tls.key) });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const changed = {};
  const issuer = `https://127.0.0.1:${server.address().port}`, provider = createProvider(issuer, redirectUrls, changed), handle = provider.callback(), issued = [];
  provider.on('authorization_code.saved', code => issued.push(code.jti));
  provider.on('grant.success', ({ body }) => issued.push(...[body.id_token, body.access_token, body.refresh_token].filter(Boolean)));
  server.on('request', (request, response) => (request.url.startsWith('/interaction/') ? interact(provider, request, response) : handle(request, response)));

  /** Logs in without a browser, and returns the parameters with which the provider redirects to the console. */
  async function authorise(url, account) {
    const cookies = new Map();
    while (url.startsWith(issuer)) {
      const body = url.includes('/interaction/') ? `account=${account}` : undefined;
      const { headers, text } = await send(url, { body, ca: readFileSync(tls.ca), headers: { cookie: [...cookies.values()].join('; ') } });
      for (const cookie of headers['set-cookie'] ?? []) cookies.set(cookie.split('=')[0], cookie.split(';')[0]);
      if (!headers.location) throw new Error(`the provider did not redirect: ${text}`);
      url = new URL(headers.location, issuer).href;
    }
    const query = new URL(url).searchParams;
    return { state: query.get('state'), code: query.get('code'), error: query.get('error') };
  }
  function stop() {
    server.close();
    server.closeAllConnections();
  }
  return { issuer, issued, changed, authorise, stop };
}
