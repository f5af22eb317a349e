// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Alerts reach mocks of mail servers, robots and webhooks that redirect, reject, check signatures, hang or come back later.
import assert from 'node:assert/strict';
import { createHmac } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer as createHttpServer } from 'node:http';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { TLSSocket } from 'node:tls';
import { until } from '../e2e/harness/chain.mjs';
import { api, scratch, shell, withDev } from './nodes.mjs';

const SECRET = 'SEC-of-the-robot', certificate = join(scratch, 'relay.pem');
const mac = (key, message) => createHmac('sha256', key).update(message).digest('base64');
const isRecent = ms => Math.abs(Date.now() - ms) < 60_000;

async function withServer(server, body) {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  await body(`127.0.0.1:${server.address().port}`).finally(() => server.close());
}

async function testReceiver(url, receiver) {
  await api(url, 'save-receiver', { name: 'tested', ...receiver });
  await api(url, 'test-receiver', { name: 'tested' }).finally(() => api(url, 'remove-receiver', { name: 'tested' }));
}

// It offers STARTTLS with a self-signed certificate, and has no mailbox gone@.
function serveSmtp(socket, mails) {
  let mail;
  const replyTo = text => {
    if (mail !== undefined) {
      mail += text;
      if (!mail.endsWith('\r\n.\r\n')) return '';
      mails.push({ text: mail, isEncrypted: socket.encrypted });
      mail = undefined;
      return '250 ok\r\n';
    }
    if (text.includes('gone@')) return '550 no such mailbox\r\n';
    if (text.startsWith('DATA')) mail = '';
    return `${{ EHLO: '250-relay\r\n250 STARTTLS', STAR: '220 ready', DATA: '354 continue', QUIT: '221 bye' }[text.slice(0, 4)] ?? '250 ok'}\r\n`;
  };
  socket.on('error', () => {}).on('data', bytes => {
    socket.write(replyTo(String(bytes)));
    if (String(bytes) === 'STARTTLS\r\n') serveSmtp(new TLSSocket(socket, { isServer: true, cert: readFileSync(certificate), key: readFileSync(join(scratch, 'relay.key')) }), mails);
  });
}

async function sendsMail(url) {
  await shell('openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=relay -addext subjectAltName=IP:127.0.0.1 -keyout relay.key -out relay.pem');
  const mails = [], relay = createServer(socket => socket.write('220 relay\r\n', () => serveSmtp(socket, mails)));
  await withServer(relay, async host => {
    const receiver = { kind: 'mail', url: `smtp://${host}`, mail_from: 'node@example.org', mail_to: 'gone@example.org, here@example.org' };
    await testReceiver(url, receiver);
    await assert.rejects(testReceiver(url, { ...receiver, mail_to: 'gone@example.org' }), /550/);
    await assert.rejects(testReceiver(url, { ...receiver, login: 'me:secret' }), /certificate/);
    await assert.rejects(testReceiver(url, { ...receiver, url: `smtp://me:secret@${host}` }), /certificate/);
    await testReceiver(url, { ...receiver, login: 'me:secret', ca_file: certificate });
  });
  assert.deepEqual(mails.map(one => one.isEncrypted), [true, true]);
  assert.notEqual(...mails.map(one => one.text.match(/^Message-ID: <(\w+)@example\.org>\r$/m)[1]));
}

async function signsForRobots(url) {
  const robots = {
    dingtalk: ({ text }, { timestamp, sign }) => isRecent(timestamp) && sign === mac(SECRET, `${timestamp}\n${SECRET}`) && text.content.startsWith('Hanse'),
    feishu: ({ content, timestamp, sign }) => isRecent(1000 * timestamp) && sign === mac(`${timestamp}\n${SECRET}`, '') && content.text.startsWith('Hanse'),
  };
  for (const [kind, accepts] of Object.entries(robots)) {
    const robot = createHttpServer(async (request, response) => {
      const isAccepted = accepts(JSON.parse(Buffer.concat(await request.toArray())), Object.fromEntries(new URL(request.url, url).searchParams));
      const [code, text] = isAccepted ? [0, 'ok'] : [1, 'wrong signature'];
      response.end(JSON.stringify(kind === 'feishu' ? { code, msg: text } : { errcode: code, errmsg: text }));
    });
    await withServer(robot, async host => {
      await testReceiver(url, { kind, url: `http://${host}/send?access_token=1`, secret: ` ${SECRET} ` });
      await assert.rejects(testReceiver(url, { kind, url: `http://${host}/send` }), /wrong signature/);
    });
  }
  assert(!JSON.stringify(await api(url, 'audit')).includes(SECRET));
}

async function retriesEachReceiver(url) {
  const delivered = [], raise = name => api(url, 'save-rule', { name, metric: 'process_resident_memory_bytes', comparison: 'above', threshold: 0 });
  const lastError = async name => (await api(url, 'receivers')).find(one => one.name === name).last_error;
  let status = 302;
  const hook = createHttpServer(async (request, response) => {
    const { text } = JSON.parse(Buffer.concat(await request.toArray()));
    if (request.url === '/hanging') return;
    if (status === 200) delivered.push(text);
    response.writeHead(status, { location: '/login' }).end();
  });
  await withServer(hook, async host => {
    for (const name of ['hanging', 'moved']) await api(url, 'save-receiver', { name, kind: 'webhook', url: `http://${host}/${name}` });
    await raise('first');
    await until('the redirect is reported', 30_000, async () => /302/.test(await lastError('moved')));
    assert.equal(await lastError('hanging'), '', 'one receiver waited for the timeout of another');
    await raise('second');
    status = 200;
    await until('the error is over', 30_000, async () => await lastError('moved') === '');
    assert.match(delivered[0], /first.*second/s);
  });
}

// A development chain keeps its database in memory.
async function samplesNoDisk(url) {
  await until('there is a sample', 30_000, async () => (await api(url, 'samples')).items.length);
  assert.equal((await api(url, 'samples')).items[0].disk_free_bytes, null);
}

export const run = () => withDev(async ({ url }) => {
  await sendsMail(url);
  await signsForRobots(url);
  await retriesEachReceiver(url);
  await samplesNoDisk(url);
});
