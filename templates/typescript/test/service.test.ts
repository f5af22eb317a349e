// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Abi } from 'viem';
import { contracts } from '../generated/contracts.ts';
import { createApp } from '../src/app.ts';

const app = await createApp();

test('the OpenAPI description has a route for every function', async () => {
  const paths = Object.keys((await app.inject('/openapi.json')).json().paths);
  assert.notEqual(paths.length, 0);
  for (const [name, { abi }] of Object.entries<{ abi: Abi }>(contracts)) {
    const routes = paths.filter(path => path.startsWith(`/api/${name}/{address}/`));
    assert.equal(routes.length, abi.filter(entry => entry.type === 'function').length, name);
  }
});

test('other websites cannot use the service', async () => {
  for (const headers of [{ origin: 'https://example.com' }, { host: 'example.com' }]) {
    assert.equal((await app.inject({ url: '/openapi.json', headers })).statusCode, 403);
  }
});
