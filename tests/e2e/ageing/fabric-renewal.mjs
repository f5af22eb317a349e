// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Renews all certificates of a Fabric network with their old keys. openssl acts as the organisations' CA software, and
// the update is built as configtxlator would build it.
import { execFileSync } from 'node:child_process';
import { X509Certificate } from 'node:crypto';
import { readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { waitUntilReady } from '../fabric/administration.mjs';
import { load } from '../fabric/channel.mjs';
import { until } from '../harness/chain.mjs';

const { configEnvelopeOf, configUpdate, setValue, updateEnvelope } = await load('wire/configuration.mjs');
const { common, decode, encode, msp } = await load('wire/messages.mjs');
const { readOrganisation } = await load('wire/identities.mjs');

const resign = (pem, ...args) => execFileSync('openssl', ['x509', '-days', '3650', ...args], { input: pem, encoding: 'utf8', stdio: 'pipe' });

// A renewed CA must not start later than the old one. openssl 3.0 takes the start from its clock, which is set back here.
function renewAuthority(chain, pem, key) {
  const clockFile = join(chain.dir, '../yesterday');
  writeFileSync(clockFile, new Uint8Array(BigInt64Array.of(-86_400n).buffer));
  const env = { ...process.env, HANSE_CLOCK_FILE: clockFile };
  return execFileSync('openssl', ['x509', '-days', '7300', '-signkey', key], { input: pem, encoding: 'utf8', stdio: 'pipe', env });
}

export function listCertificateFiles(chain) {
  const root = join(chain.dir, 'organizations');
  return readdirSync(root, { recursive: true, encoding: 'utf8' }).filter(name => /\.(pem|crt)$/.test(name)).map(name => join(root, name));
}

// Returns the renewed certificates by their old text.
function replaceFiles(chain) {
  const files = listCertificateFiles(chain).map(path => ({ path, pem: readFileSync(path, 'utf8') }));
  const authorities = files.filter(({ path }) => ['ca', 'tlsca'].includes(basename(dirname(path))))
    .map(file => ({ ...file, key: join(dirname(file.path), 'priv_sk'), parsed: new X509Certificate(file.pem) }));
  const renewed = new Map(authorities.map(({ pem, key }) => [pem, renewAuthority(chain, pem, key)]));
  for (const { path, pem } of files) {
    if (renewed.has(pem)) continue;
    const issuer = authorities.find(({ parsed }) => new X509Certificate(pem).checkIssued(parsed));
    const key = path.endsWith('.crt') ? path.replace(/crt$/, 'key') : join(dirname(path), '../keystore/priv_sk');
    const request = resign(pem, '-x509toreq', '-copy_extensions', 'copy', '-signkey', key);
    renewed.set(pem, resign(request, '-req', '-copy_extensions', 'copy', '-CA', issuer.path, '-CAkey', issuer.key));
  }
  for (const { path, pem } of files) writeFileSync(path, renewed.get(pem));
  return renewed;
}

function replaceAuthorities(group, renewed) {
  for (const inner of Object.values(group.groups)) replaceAuthorities(inner, renewed);
  if (!group.values.MSP) return;
  const replace = pem => Buffer.from(renewed.get(Buffer.from(pem).toString()));
  const config = decode(msp.FabricMSPConfig, decode(msp.MSPConfig, group.values.MSP.value).config);
  config.rootCerts = config.rootCerts.map(replace);
  config.tlsRootCerts = config.tlsRootCerts.map(replace);
  for (const unit of Object.values(config.fabricNodeOus)) if (unit?.certificate?.length) unit.certificate = replace(unit.certificate);
  setValue(group, 'MSP', msp.MSPConfig, { config: encode(msp.FabricMSPConfig, config) });
}

// The channel must still have the configuration of its genesis block.
export async function renewFabric(chain, descriptor) {
  const renewed = replaceFiles(chain);
  for (let i = 0; i < chain.count; i++) {
    chain.run('chain', 'stop', join(chain.dir, `node${i}`));
    chain.start();
    await waitUntilReady(chain, i);
  }
  const { config } = configEnvelopeOf(decode(common.Block, readFileSync(descriptor.block)));
  const update = configUpdate(descriptor.channel, config, group => replaceAuthorities(group, renewed));
  const { admin } = readOrganisation('OrdererMSP', join(chain.dir, 'organizations/ordererOrganizations/example.com'), 'example.com', 'orderers/orderer.example.com');
  const file = join(chain.dir, '../renewal.pb');
  writeFileSync(file, encode(common.Envelope, updateEnvelope(update, [], { signer: admin })));
  await until('the channel has the renewed CAs', 30_000, () => chain.jsonLater('channel', 'update', descriptor.channel, '--dir', chain.dir, '--from', file));
}
