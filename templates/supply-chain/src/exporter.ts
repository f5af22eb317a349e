// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs `hanse export`, which follows the chain and writes ledger.db, and reads that database.
import { execFile, spawn } from 'node:child_process';
import { copyFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { contractNames, type Chain } from './chain.ts';

const catchUpTimeoutMs = 30_000;

export class Exporter {
  private readonly database;
  private readonly child;
  private readonly closed;
  private log = '';
  private readonly chain: Chain;

  private constructor(chain: Chain, directory: string) {
    this.chain = chain;
    this.database = new DatabaseSync(join(directory, 'ledger.db'), { readOnly: true, timeout: 5000 });
    this.child = spawn('hanse', ['export', 'run'], { cwd: directory, stdio: ['ignore', 'ignore', 'pipe'] });
    this.child.stderr.on('data', chunk => {
      this.log = (this.log + chunk).slice(-1000);
    });
    this.closed = new Promise(resolve => this.child.once('close', resolve));
    process.once('exit', () => this.child.kill());
  }

  /** Writes the configuration to `directory`, exports the existing blocks, and then follows the chain. */
  static async start(chain: Chain, directory: string): Promise<Exporter> {
    let config = readFileSync('config/export.ini', 'utf8').replace('{url}', chain.url);
    for (const name of contractNames) {
      config = config.replace(`{${name}}`, chain.addresses[name]);
      copyFileSync(`artifacts/${name}.abi`, join(directory, `${name}.abi`));
    }
    writeFileSync(join(directory, 'export.ini'), config);
    await promisify(execFile)('hanse', ['export', 'run', '--to-block', 'latest'], { cwd: directory });
    return new Exporter(chain, directory);
  }

  query<Row = Record<string, string>>(sql: string, ...parameters: string[]): Row[] {
    return this.database.prepare(sql).all(...parameters) as Row[];
  }

  /** Runs several queries against the same block. */
  snapshot<T>(read: () => T): T {
    this.database.exec('BEGIN');
    try {
      return read();
    } finally {
      this.database.exec('COMMIT');
    }
  }

  lastBlock(): number {
    return this.query<{ number: number }>('SELECT max(block_number) AS number FROM blocks')[0].number;
  }

  /** Waits until the database has the chain's latest block, so that users see their own changes. */
  async catchUp(): Promise<void> {
    const { number } = await this.chain.block();
    const deadline = Date.now() + catchUpTimeoutMs;
    while (this.lastBlock() < number) {
      if (this.child.exitCode !== null || this.child.signalCode !== null) throw new Error(`hanse export has stopped. ${this.log}`);
      if (Date.now() > deadline) throw new Error(`hanse export has not reached block ${number}. ${this.log}`);
      await sleep(25);
    }
  }

  async stop(): Promise<void> {
    this.child.kill();
    await this.closed;
    this.database.close();
  }
}
