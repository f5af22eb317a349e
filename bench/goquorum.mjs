// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A session on four GoQuorum validators with QBFT, for the load generator of the other sessions.
// docs/internals/benchmarks.md explains the settings.
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, openSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { accounts, ethers, freePorts, option, rpc, until } from '../tests/e2e/harness/chain.mjs';
import { Session } from './session.mjs';

const kChainId = 20200, kNodeCount = 4;
const kForks = ['homestead', 'eip150', 'eip155', 'eip158', 'byzantium', 'constantinople', 'petersburg', 'istanbul', 'berlin'];
const gasLimit = option('quorum-gas', 700_000_000), blockSeconds = option('quorum-block-seconds', 1);
const kEnvironment = { PRIVATE_CONFIG: 'ignore', GOGC: String(option('quorum-gogc', 1000)) };
const kOptions = `--networkid ${kChainId} --nodiscover --nat none --ipcdisable --syncmode full --verbosity 2 --cache 1024
  --cache.noprefetch --miner.recommit 4s --miner.gasprice 0 --miner.gaslimit ${gasLimit} --miner.gastarget ${gasLimit}
  --txpool.globalslots 50000 --txpool.globalqueue 50000 --txpool.nolocals --http --http.addr 127.0.0.1 --http.api eth,net,miner
  ${option('quorum-options', '')}`;

/** @param {string[]} validators */
function genesisFor(validators) {
  // Without a long period for empty blocks, an empty proposal overtakes every large one, and the chain stalls.
  const qbft = { emptyBlockPeriodSeconds: 600, epochLength: 30_000, blockPeriodSeconds: blockSeconds, requestTimeoutSeconds: 20, policy: 0, ceil2Nby3Block: 0 };
  return {
    config: { chainId: kChainId, ...Object.fromEntries(kForks.map(fork => [`${fork}Block`, 0])), isQuorum: true, txnSizeLimit: 128, qbft },
    extraData: ethers.encodeRlp([ethers.ZeroHash, [...validators].sort(), [], '0x', []]),
    mixHash: ethers.hexlify(ethers.toUtf8Bytes('ctical byzantine fault tolerance')), // QBFT requires this value.
    difficulty: '0x1',
    gasLimit: ethers.toQuantity(gasLimit),
    alloc: { [accounts[0].address]: { balance: ethers.toQuantity(10n ** 24n) } },
  };
}

export class GoQuorumSession extends Session {
  batch = option('quorum-batch', 750);
  directory = mkdtempSync(join(tmpdir(), 'goquorum-'));
  /** @type {import('node:child_process').ChildProcess[]} */ children = [];

  /** @param {number} senders */
  async start(senders) {
    const port = await freePorts(28500, 2 * kNodeCount), genesis = join(this.directory, 'genesis.json');
    const keys = Array.from({ length: kNodeCount }, (_, i) => new ethers.SigningKey(ethers.id(`validator ${i}`)));
    writeFileSync(genesis, JSON.stringify(genesisFor(keys.map(key => ethers.computeAddress(key).toLowerCase()))));
    const urls = keys.map((_, i) => `http://127.0.0.1:${port + kNodeCount + i}`);
    for (const [i, key] of keys.entries()) {
      const data = join(this.directory, `node${i}`);
      const peers = keys.slice(0, i).map((peer, j) => `enode://${peer.publicKey.slice(4)}@127.0.0.1:${port + j}`);
      mkdirSync(data);
      writeFileSync(join(data, 'key'), key.privateKey.slice(2));
      writeFileSync(join(data, 'config.toml'), `[Node.P2P]\nListenAddr = "127.0.0.1:${port + i}"\nStaticNodes = ${JSON.stringify(peers)}\n`);
      execFileSync(this.program, ['--datadir', data, 'init', genesis], { stdio: 'ignore' });
      const log = openSync(join(data, 'log'), 'w');
      const args = ['--config', join(data, 'config.toml'), '--datadir', data, '--nodekey', join(data, 'key'), '--http.port', String(port + kNodeCount + i)];
      this.children.push(spawn('setpriv', ['--pdeathsig', 'KILL', this.program, ...args, ...kOptions.trim().split(/\s+/)],
        { stdio: ['ignore', log, log], env: { ...process.env, ...kEnvironment } }));
      await until(`GoQuorum's node ${i} responds`, 60_000, () => rpc(urls[i], 'eth_blockNumber'));
    }
    this.nodes = { urls, pids: this.children.map(child => child.pid) };
    // A validator that proposes before it has peers would stall the chain until the round times out.
    for (const url of urls) await until('GoQuorum has all its peers', 60_000, async () => Number(await rpc(url, 'net_peerCount')) === kNodeCount - 1);
    await Promise.all(urls.map(url => rpc(url, 'miner_start', 1)));
    await this.addSenders(senders);
  }

  finish() { return {}; }

  async discard() {
    const running = this.children.filter(child => child.exitCode === null && child.signalCode === null);
    await Promise.all(running.map(child => (child.kill('SIGKILL'), once(child, 'exit'))));
    rmSync(this.directory, { recursive: true });
  }
}
