// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A chain whose folder some build has stored: packed, and opened again as a copy on free ports.
import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Chain, freePorts, rpc, until } from '../e2e/harness/chain.mjs';

const keys = { listen_port: ['p2p', 25000], native_port: ['rpc', 20500], web3_port: ['web3', 10100], console_port: ['console', 15000] };

export const sibling = (chain, name) => join(chain.dir, '..', name);

// `others` are further entries of the chain's parent directory.
export const pack = (chain, archive, others = []) => execFileSync('tar', ['cJf', archive, '-C', join(chain.dir, '..'), '--sort=name', '--owner=0', '--group=0',
  '--exclude=node.pid', '--exclude=log/*', '--exclude=wal/*.tmp', 'chain', ...others], { env: { ...process.env, XZ_OPT: '-9e' } });

// Gives the nodes the chain's ports, and services, standbys, etcd and TiKV other free ones. Starts etcd and TiKV if they were stored.
async function movePorts(chain, files) {
  const texts = files.map(file => readFileSync(file, 'utf8')), moved = new Map(), anyPort = /(_port = |^port = |\d:)(\d{4,5})\b/gm;
  for (let i = 0; i < chain.count; i++) {
    const text = ['', 'rpc0', 'gateway0'].map(service => texts[files.indexOf(join(chain.dir, `node${i}`, service, 'config.ini'))]).join('\n');
    const p2p = text.match(/^\[p2p\]\n(?:(?!\[).*\n)*/gm).join('');
    for (const [key, [name]] of Object.entries(keys))
      moved.set((name === 'p2p' ? p2p : text).match(new RegExp(`^${key} = (\\d+)$`, 'm'))[1], chain.ports[name] + i);
  }
  const serversFile = join(chain.dir, '../servers.json'), portOf = address => address.split(':')[1];
  if (existsSync(serversFile))
    for (const [name, address] of Object.entries(JSON.parse(readFileSync(serversFile)))) moved.set(portOf(address), portOf((await chain.servers())[name].address));
  const others = new Set([...texts.join('\n').matchAll(anyPort)].map(match => match[2]).filter(port => !moved.has(port)));
  let next = await freePorts(28_500, others.size);
  for (const port of others) moved.set(port, next++);
  files.forEach((file, i) => writeFileSync(file, texts[i].replace(anyPort, (_, before, port) => before + moved.get(port))));
}

export async function openStored(archive) {
  const chain = new Chain(), home = mkdtempSync(join(tmpdir(), 'hanse-'));
  execFileSync('tar', ['xJf', archive, '-C', home]);
  chain.dir = join(home, 'chain');
  chain.count = readdirSync(chain.dir).filter(name => /^node\d+$/.test(name)).length;
  chain.ports = {};
  for (const [name, from] of Object.values(keys)) chain.ports[name] = await freePorts(from, chain.count);

  const filesNamed = name => readdirSync(home, { recursive: true }).filter(path => path.endsWith(`/${name}`)).map(path => join(home, path));
  await movePorts(chain, filesNamed('config.ini'));
  // A backup's copy is covered by its checksums, and a restore reads the node's.
  for (const file of filesNamed('encryption.ini').filter(path => !existsSync(join(path, '../SHA256SUMS'))))
    writeFileSync(file, readFileSync(file, 'utf8').replace(/\/\S*\/password$/m, join(home, 'password')));
  return chain;
}

// Returns true while the node catches up, or checks whether its peers have newer blocks.
export const isBehind = node => node.problems?.some(({ problem }) => problem === 'behind');

// Every node has the last block of each group, and sees all others.
export async function startInStep(chain) {
  let groups;
  chain.start();
  await until('node 0 lists its groups', 10_000, async () => { groups = (await rpc(chain.native(0), 'getGroupList')).groupList; return groups; });
  for (const group of groups)
    await until(`all are in step in ${group}`, 60_000, () => {
      const { nodes } = chain.report('chain', 'status', chain.dir, '--group', group);
      return nodes.every(node => node.peers === chain.count - 1 && node.block_hash === nodes[0].block_hash && !isBehind(node));
    });
}

// Everything of a group is gone but who the node is.
export function loseDisk(chain, node) {
  const folder = join(chain.dir, `node${node}/groups/group0`);
  rmSync(join(folder, 'data'), { recursive: true });
  renameSync(join(folder, 'data.initialised'), join(folder, 'data.lost'));
}
