// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A real nginx on loopback. It terminates TLS and serves a console under a path, as the manual describes.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { root, until } from '../../e2e/harness/chain.mjs';

/** The range from which nginx connects to the node. */
export const PROXY_RANGE = '127.0.3.0/24';

const configuration = (url, target, tls) => `daemon off;
master_process off;
pid nginx.pid;
events {}
http {
  access_log off;
  ${['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map(name => `${name}_temp_path ${name};`).join(' ')}
  server {
    listen ${url.host} ssl;
    ssl_certificate ${tls.certificate};
    ssl_certificate_key ${tls.key};
    location ${url.pathname} {
      proxy_pass ${target}/;
      proxy_bind 127.0.3.1;
      proxy_set_header Host $http_host;
      proxy_set_header X-Forwarded-For $proxy_add_x_forwarded_for;
      client_max_body_size 9m;
    }
  }
}
`;

/**
 * Starts nginx with its files in `directory`.
 * @param {string} directory
 * @param {{certificate: string, key: string}} tls
 * @param {string} url The console's address at the proxy, with a final slash.
 * @param {string} target The console's own address.
 */
export async function startProxy(directory, tls, url, target) {
  const program = [join(root, 'build/tools'), ''].map(prefix => `${prefix}/usr/sbin/nginx`).find(existsSync);
  if (program === undefined) throw new Error('nginx is not installed. Run: ./dev setup test --all');
  mkdirSync(directory);
  writeFileSync(join(directory, 'nginx.conf'), configuration(new URL(url), target, tls));
  const child = spawn(program, ['-p', directory, '-c', 'nginx.conf', '-e', 'stderr'], { stdio: ['ignore', 'ignore', 'inherit'] });
  const ended = once(child, 'exit');
  process.on('exit', () => child.kill('SIGKILL'));
  await until('nginx starts', 30_000, () => existsSync(join(directory, 'nginx.pid')));
  async function stop() {
    child.kill('SIGKILL');
    await ended;
  }
  return { stop };
}
