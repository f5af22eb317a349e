// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Three etcd members on loopback that require TLS, a client certificate and a login.
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { freePorts, until } from '../chain.mjs';
import { Server, etcdProgram } from './servers.mjs';
import { callServer, writeCertificates } from './tls.mjs';

const base64 = text => Buffer.from(text).toString('base64');

export class SecureEtcd {
  /** @type {string} */ dir;
  /** @type {Server[]} */ members;
  /** @type {string[]} */ tlsFiles;
  password = 'password of the etcd users';
  hasLogin = false;

  // The user `hanse` may read and write keys under /hanse/, and the user `reader` may only read them.
  static async start(dir) {
    const etcd = Object.assign(new SecureEtcd(), { dir });
    mkdirSync(dir, { recursive: true });
    etcd.tlsFiles = writeCertificates(dir);
    writeFileSync(etcd.file('password'), `${etcd.password}\n`);
    const port = await freePorts(22000, 6), peerUrl = i => `http://127.0.0.1:${port + 3 + i}`;
    etcd.members = [0, 1, 2].map(i => {
      const address = `127.0.0.1:${port + i}`, data = etcd.file(`member${i}`);
      return new Server(data, address, [etcdProgram, '--name', `m${i}`, '--data-dir', data,
        '--listen-client-urls', `https://${address}`, '--advertise-client-urls', `https://${address}`,
        '--listen-peer-urls', peerUrl(i), '--initial-advertise-peer-urls', peerUrl(i),
        '--initial-cluster', [0, 1, 2].map(one => `m${one}=${peerUrl(one)}`).join(','), '--heartbeat-interval', '50', '--election-timeout', '500',
        '--cert-file', etcd.file('server.crt'), '--key-file', etcd.file('server.key'), '--trusted-ca-file', etcd.file('ca.crt'), '--client-cert-auth',
        '--bcrypt-cost', '4'], () => etcd.call('kv/range', { key: base64('x') }, address));
    });
    await etcd.startMembers();
    for (const [name, permType] of [['root'], ['hanse', 'READWRITE'], ['reader', 'READ']]) {
      await etcd.call('auth/user/add', { name, password: etcd.password });
      await etcd.call('auth/role/add', { name });
      await etcd.call('auth/user/grant', { user: name, role: name });
      if (permType) await etcd.call('auth/role/grant', { name, perm: { permType, key: base64('/hanse/'), range_end: base64('/hanse0') } });
    }
    await etcd.call('auth/enable', {});
    etcd.hasLogin = true;
    return etcd;
  }

  file(name) { return join(this.dir, name); }
  startMembers() { return Promise.all(this.members.map(one => one.start())); }
  kill() { return Promise.all(this.members.map(one => one.kill())); }

  // Calls the JSON gateway as root, and throws unless the call succeeds.
  async call(path, body, address = this.members[0].address) {
    const login = this.hasLogin && await this.post(address, 'auth/authenticate', { name: 'root', password: this.password }, {});
    return this.post(address, path, body, login ? { authorization: login.token } : {});
  }

  async post(address, path, body, headers) {
    return JSON.parse(await callServer(`https://${address}/v3/${path}`, this.tlsFiles, body, headers));
  }

  // Returns the member that is etcd's leader, and its ID.
  async leader() {
    let found;
    await until('etcd has a leader', 60_000, async () => {
      for (const member of this.members) {
        const { header, leader } = await this.call('maintenance/status', {}, member.address);
        if (header.member_id === leader) found = { member, id: leader };
      }
      return found;
    });
    return found;
  }
}
