// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Connects the parts. Writes go to the chain, reads come from the export, and a timer closes each day.
import { join } from 'node:path';
import { createActions, type Fields } from './actions.ts';
import { Chain } from './chain.ts';
import { Exporter } from './exporter.ts';
import { Finance } from './finance.ts';
import { Operations } from './operations.ts';
import { readOverview, type Overview } from './overview.ts';
import { Queue } from './queue.ts';
import { Reconciler, type Reconciliation } from './reconciler.ts';
import { createServer } from './server.ts';
import { KEY_HEADER, type KeyHeader } from './signer.ts';
import { Statements } from './statements.ts';
import { toDay } from './units.ts';

export type State = Overview & { reconciliations: Reconciliation[] };

export interface Service {
  url: string;
  chain: Chain;
  stop: () => Promise<void>;
}

/** Deploys new contracts and serves the page on loopback. `directory` must be new or empty. Port 0 picks a free port. */
export async function startService(directory: string, port = 0, dayCheckIntervalMs = 60_000): Promise<Service> {
  const { HANSE_WEB3_URL: rpcUrl } = process.env;
  if (!rpcUrl) throw new Error('Set HANSE_WEB3_URL and HANSE_PRIVATE_KEY, or run: npm start');
  const chain = await Chain.deploy(rpcUrl, join(directory, 'signers'));
  const statements = new Statements(join(directory, 'statements'));
  const reconciler = new Reconciler(directory, statements, toDay(Number((await chain.block()).timestamp)));
  const finance = new Finance(chain, statements);
  await finance.openAccounts();
  const exporter = await Exporter.start(chain, directory);

  async function closeDays(): Promise<void> {
    await exporter.catchUp();
    await reconciler.closeDaysBefore(toDay(await chain.now()));
  }

  // The queue keeps other requests from running between an approval, its payment and the payment's booking.
  const queue = new Queue();
  const operations = new Operations(chain);
  const server = createServer();
  const actions = createActions(finance, () => closeDays().then(() => reconciler.preview()));
  for (const [name, { body, run }] of Object.entries(actions)) {
    server.post<{ Headers: KeyHeader; Body: Fields }>(`/api/${name}`, { schema: { headers: KEY_HEADER, body } }, async (request, reply) => {
      const key = request.headers['idempotency-key'];
      await queue.run(() => operations.run(key, [name, request.body], operation => run(request.body, operation)));
      return reply.code(204).send();
    });
  }
  server.get('/api/state', async (): Promise<State> => {
    await exporter.catchUp();
    const now = await chain.now();
    return { ...exporter.snapshot(() => readOverview(exporter, chain.addresses, now)), reconciliations: reconciler.results() };
  });
  const url = await server.listen({ host: '127.0.0.1', port });
  const timer = setInterval(() => {
    queue.run(closeDays).catch(error => console.error(`The daily reconciliation failed and will be retried: ${error.message}`));
  }, dayCheckIntervalMs);

  async function stop(): Promise<void> {
    clearInterval(timer);
    await server.close();
    await queue.drain();
    await exporter.stop();
  }
  return { url, chain, stop };
}
