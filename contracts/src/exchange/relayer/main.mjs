#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The options and output of the hanse-exchange command.
import { createPrivateKey } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { BaseError, ContractFunctionRevertedError, getAddress } from 'viem';
import { privateKeyToAccount } from 'viem/accounts';
import { deployExchange } from './deploy.mjs';
import { Group } from './group.mjs';
import { Relayer } from './relayer.mjs';

/** @typedef {Record<string, any>} Options */

const kUsage = `Usage: hanse-exchange deploy|relay OPTIONS

  --asset-rpc URL               Web3 URL of the group where sellers lock assets
  --payment-rpc URL             Web3 URL of the group where buyers pay
  --key-file FILE               private key (PEM or hex) that signs in both groups
  --asset-auth-file FILE        file with an API key or JWT, if the node requires one
  --payment-auth-file FILE      the same for the payment group

deploy: deploy and connect the contracts, and print their addresses
  --asset-fingerprint HEX       genesis fingerprint, from a member's \`hanse group list\`
  --payment-fingerprint HEX     the same for the payment group
  --artifacts DIR               output of \`hanse contract compile\` (default: artifacts)

relay: follow epoch changes, and list, cancel, settle and release orders
  --escrow ADDRESS              the escrow in the asset group
  --asset ADDRESS               relay only orders that sell this token; repeatable
  --interval-ms NUMBER          pause between passes (default: 1000)
  --once                        run one pass; exit with status 1 if a step failed`;

/** @type {import('node:util').ParseArgsConfig['options']} */
const kOptions = {
  'asset-rpc': { type: 'string' },
  'payment-rpc': { type: 'string' },
  'key-file': { type: 'string' },
  'asset-auth-file': { type: 'string' },
  'payment-auth-file': { type: 'string' },
  'asset-fingerprint': { type: 'string' },
  'payment-fingerprint': { type: 'string' },
  artifacts: { type: 'string', default: 'artifacts' },
  escrow: { type: 'string' },
  asset: { type: 'string', multiple: true },
  'interval-ms': { type: 'string', default: '1000' },
  once: { type: 'boolean' },
  help: { type: 'boolean', short: 'h' },
};

/**
 * @param {Options} options
 * @param {string} name
 * @returns {string}
 */
function required(options, name) {
  if (!options[name]) throw new Error(`--${name} is required; see --help`);
  return options[name];
}

/** @param {string} pem */
function pemToHex(pem) {
  const { crv, d } = createPrivateKey(pem).export({ format: 'jwk' });
  if (crv !== 'secp256k1' || !d) throw new Error('unsupported key type');
  return Buffer.from(d, 'base64url').toString('hex');
}

/** @param {string} file */
function readAccount(file) {
  const text = readFileSync(file, 'utf8').trim();
  try {
    const digits = text.startsWith('-----') ? pemToHex(text) : text.replace(/^0x/, '');
    return privateKeyToAccount(`0x${digits}`);
  } catch {
    // The library's message can contain the key.
    throw new Error(`${file} must contain a secp256k1 private key as unencrypted PEM or 64 hex digits`);
  }
}

/** @param {string} file */
function readToken(file) {
  const token = readFileSync(file, 'utf8').trim();
  if (!/^[!-~]+$/.test(token)) throw new Error(`${file} must contain one API key or JWT`);
  return token;
}

/**
 * @param {Options} options
 * @param {'asset' | 'payment'} side
 */
function openGroup(options, side) {
  const url = required(options, `${side}-rpc`);
  if (!URL.canParse(url) || !/^https?:/.test(url)) throw new Error(`--${side}-rpc must be an HTTP or HTTPS URL`);
  const account = readAccount(required(options, 'key-file'));
  const authFile = options[`${side}-auth-file`];
  if (!authFile) return new Group(url, account);
  const { protocol, hostname } = new URL(url);
  if (protocol !== 'https:' && !['127.0.0.1', '[::1]', 'localhost'].includes(hostname)) {
    throw new Error(`--${side}-auth-file requires HTTPS, except on loopback connections`);
  }
  return new Group(url, account, () => readToken(authFile));
}

/**
 * Omits the request's URL and calldata, which viem includes in its messages.
 * @param {Error} error
 */
function describe(error) {
  if (!(error instanceof BaseError)) return error.message;
  const revert = error.walk(cause => cause instanceof ContractFunctionRevertedError);
  const details = revert instanceof ContractFunctionRevertedError ? revert.data?.errorName : error.details;
  return `${error.shortMessage} ${details ?? ''}`.replace(/\s+/g, ' ').trim();
}

/**
 * @param {string} subject
 * @param {string | Error} outcome
 */
function report(subject, outcome) {
  const result = typeof outcome === 'string' ? { step: outcome } : { error: describe(outcome) };
  console.log(JSON.stringify({ time: new Date(), subject, ...result }));
  if ('error' in result) process.exitCode = 1;
}

/** @param {Options} options */
async function deploy(options) {
  const addresses = await deployExchange({
    assetGroup: openGroup(options, 'asset'),
    paymentGroup: openGroup(options, 'payment'),
    assetFingerprint: required(options, 'asset-fingerprint'),
    paymentFingerprint: required(options, 'payment-fingerprint'),
    artifacts: options.artifacts,
  });
  console.log(JSON.stringify(addresses, null, 2));
}

/** @param {Options} options */
async function relay(options) {
  const intervalMs = Number(options['interval-ms']);
  if (!(intervalMs >= 1 && intervalMs <= 3_600_000)) throw new Error('--interval-ms must be between 1 and 3600000');
  const relayer = await Relayer.connect({
    assetGroup: openGroup(options, 'asset'),
    paymentGroup: openGroup(options, 'payment'),
    escrow: getAddress(required(options, 'escrow')),
    assets: options.asset?.map((/** @type {string} */ address) => getAddress(address)),
    report,
  });
  await relayer.poll();
  while (!options.once) {
    await sleep(intervalMs);
    await relayer.poll();
  }
}

try {
  /** @type {{values: Options, positionals: string[]}} */
  const { values, positionals } = parseArgs({ options: kOptions, allowPositionals: true });
  const command = positionals.join(' ');
  if (values.help) console.log(kUsage);
  else if (command === 'deploy') await deploy(values);
  else if (command === 'relay') await relay(values);
  else throw new Error('the command must be deploy or relay; see --help');
} catch (error) {
  console.error(`hanse-exchange: ${describe(error)}`);
  process.exitCode = 1;
}
