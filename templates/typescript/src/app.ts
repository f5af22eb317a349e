// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Assembles the service: the routes derived from the contracts, your own routes in src/routes, and the page.
import { existsSync, readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import staticFiles from '@fastify/static';
import swagger from '@fastify/swagger';
import swaggerUi from '@fastify/swagger-ui';
import fastify, { type FastifyInstance, type FastifyRequest } from 'fastify';
import { stringify } from 'viem';
import { contracts } from '../generated/contracts.ts';
import { checkJsonText } from './abi-json.ts';
import { addContractRoutes, type Artifact } from './contract-routes.ts';
import { describeError } from './errors.ts';
import { TransactionError } from './signer.ts';

const ROUTES = new URL('routes/', import.meta.url);
const PAGE = fileURLToPath(new URL('../generated/page', import.meta.url));

/** Every caller acts with the service's key. Replace this check with authentication before you serve other machines. */
function isAllowed({ hostname, headers }: FastifyRequest): boolean {
  const isSameOrigin = headers.origin === undefined || headers.origin === `http://${headers.host}`;
  return isSameOrigin && ['127.0.0.1', 'localhost'].includes(hostname);
}

export async function createApp(): Promise<FastifyInstance> {
  // Type coercion would turn a rounded JSON number into a valid amount.
  const app = fastify({ ajv: { customOptions: { coerceTypes: false, removeAdditional: false, allowUnionTypes: true } } });
  app.setReplySerializer(payload => stringify(payload)); // Unlike JSON.stringify, it accepts bigint.
  const parseJson = app.getDefaultJsonParser('error', 'error');
  app.addContentTypeParser('application/json', { parseAs: 'string' }, async (request: FastifyRequest, text: string) => {
    const body = await promisify(parseJson)(request, text);
    checkJsonText(text);
    return body;
  });
  app.addHook('onRequest', async (request, reply) => {
    reply.header('X-Frame-Options', 'DENY');
    if (!isAllowed(request)) return reply.code(403).send({ error: 'only local, same-origin requests are allowed' });
  });
  app.setErrorHandler((error: Error, _request, reply) => {
    const [status, message] = describeError(error);
    if (status === 500) console.error(error);
    const { idempotencyKey, transactionHash }: Partial<TransactionError> = error instanceof TransactionError ? error : {};
    return reply.code(status).send({ error: message, idempotencyKey, transactionHash });
  });

  const artifacts = Object.entries(contracts) as [string, Artifact][];
  const tags = artifacts.map(([name, { notice }]) => ({ name, description: notice }));
  await app.register(swagger, { openapi: { openapi: '3.1.0', info: { title: 'hanse-app', version: '0.1.0' }, tags } });
  await app.register(swaggerUi, { routePrefix: '/docs' });
  app.get('/openapi.json', { schema: { hide: true } }, () => app.swagger());

  for (const [name, artifact] of artifacts) addContractRoutes(app, name, artifact);
  for (const file of existsSync(ROUTES) ? readdirSync(ROUTES) : []) {
    if (file.endsWith('.ts')) await app.register(import(new URL(file, ROUTES).href));
  }
  if (existsSync(PAGE)) await app.register(staticFiles, { root: PAGE });
  else app.get('/', { schema: { hide: true } }, (_request, reply) => reply.redirect('/docs'));
  return app;
}
