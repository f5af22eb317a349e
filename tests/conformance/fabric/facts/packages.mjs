// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The functions of _lifecycle that need no channel: installing packages and asking for them; and how a peer dials chaincode.
import { createServer } from 'node:net';
import { once } from 'node:events';
import { gzipSync } from 'node:zlib';
import { install, lifecycleProposal, lifecycleResult } from '../wire/lifecycle.mjs';
import { archive, ccaasPackage, chaincodePackage } from '../wire/packages.mjs';
import { byName, each, kGarbage, kNothing, responseOf, shown } from './shapes.mjs';

function installedOf({ references, ...rest }) {
  const sorted = Object.entries(references).map(([channel, { chaincodes }]) => [channel, chaincodes.sort(byName('name')).map(({ name, version }) => `${name} ${version}`)]);
  return { ...rest, references: Object.fromEntries(sorted) };
}

async function dialFacts(suite) {
  const { org1 } = suite;
  async function served(label, tls) {
    await suite.startProbe(label, tls);
    await suite.define(label, { runs: label });
    return suite.run([['label']], { chaincode: label });
  }
  // The port is held by a server that hangs up on everybody.
  async function unreachable() {
    const server = createServer(socket => socket.destroy()).listen(0, '127.0.0.1');
    await once(server, 'listening');
    try {
      const address = `127.0.0.1:${server.address().port}`, made = ccaasPackage('deaf', address, { dial_timeout: '200ms' });
      suite.name(address, 'address of deaf');
      suite.namePackage(made);
      await install(suite, made);
      await suite.define('deaf', { packageId: made.id });
      return await suite.run([], { chaincode: 'deaf' });
    } finally { server.close(); }
  }
  await suite.facts({
    'a chaincode behind TLS': () => served('secured', org1.tls),
    'a chaincode that wants a client certificate': () => served('mutual', { ...org1.tls, mutual: true }),
    'a chaincode that does not answer': unreachable,
  });
}

export async function gather(suite) {
  const { org1, org2, probes } = suite;
  async function call(name, fields, options, shape = shown) {
    const answer = await (options?.org ?? org1).peer.process(lifecycleProposal(suite, name, fields, { signer: (options?.org ?? org1).admin, channel: '', ...options }));
    return answer.response.status === 200 ? shape(lifecycleResult(name, answer)) : responseOf(answer);
  }
  const put = (bytes, options) => call('InstallChaincode', { chaincodeInstallPackage: bytes }, options);
  const named = made => {
    suite.namePackage(made);
    return made.bytes;
  };
  const labelled = label => named(ccaasPackage(label, probes.probe.address));
  const connecting = (label, fields) => named(ccaasPackage(label, probes.probe.address, fields));
  const spare = ccaasPackage('spare', probes.probe.address), code = archive({ 'connection.json': '{}' });

  await suite.facts({
    'install': () => put(named(spare)),
    'install again': () => put(spare.bytes),
    'install another package of the same label': () => put(connecting('spare', { dial_timeout: '4s' })),
    'install with every sign that a label may have': () => put(labelled('0a_B.c+d-e')),
    'install with a channel in the header': () => put(labelled('channelled'), { channel: suite.channel }),
    'install by a client': () => put(labelled('refused'), { signer: org1.user }),
    'install by the administrator of the other organisation': () => put(labelled('refused'), { signer: org2.admin, channel: suite.channel }),
    ...each('install ', {
      'no bytes': kNothing,
      'what is no gzip': Buffer.from('plain text, not compressed'),
      'what is no tar': gzipSync(Buffer.alloc(1024, 'x')),
      'a package without metadata': archive({ 'code.tar.gz': code }),
      'a package without code': archive({ 'metadata.json': '{"type":"ccaas","label":"refused"}' }),
      'metadata that is no JSON': archive({ 'metadata.json': 'label', 'code.tar.gz': code }),
      'an empty label': ccaasPackage('', probes.probe.address).bytes,
      'a label with a blank': ccaasPackage('a b', probes.probe.address).bytes,
      'a label that begins with a dash': ccaasPackage('-a', probes.probe.address).bytes,
      'a package of an unknown type': named(chaincodePackage('typed', { 'connection.json': '{}' }, 'unknown')),
      'a package without connection.json': named(chaincodePackage('unconnected', { 'other.json': '{}' })),
    }, put),
    'QueryInstalledChaincode of a package that nothing uses': () => call('QueryInstalledChaincode', { packageId: spare.id }, {}, installedOf),
    'QueryInstalledChaincode names the definitions that use it': () => call('QueryInstalledChaincode', { packageId: probes.probe.package.id }, {}, installedOf),
    'QueryInstalledChaincode on a peer that lacks it': () => call('QueryInstalledChaincode', { packageId: spare.id }, { org: org2 }),
    'QueryInstalledChaincode by a client': () => call('QueryInstalledChaincode', { packageId: spare.id }, { signer: org1.user }),
    'QueryInstalledChaincodes': () => call('QueryInstalledChaincodes', {}, { org: org2 }, result => result.installedChaincodes.sort(byName('label')).map(installedOf)),
    'QueryInstalledChaincodes by a client': () => call('QueryInstalledChaincodes', {}, { signer: org1.user }),
    'GetInstalledChaincodePackage': () => call('GetInstalledChaincodePackage', { packageId: spare.id }, {}, result => result.chaincodeInstallPackage.equals(spare.bytes)),
    'GetInstalledChaincodePackage of an unknown package': () => call('GetInstalledChaincodePackage', { packageId: 'unknown:00' }),
    'GetInstalledChaincodePackage by a client': () => call('GetInstalledChaincodePackage', { packageId: spare.id }, { signer: org1.user }),
    ...each('_lifecycle with ', {
      'no arguments': [],
      'one argument': ['QueryInstalledChaincodes'],
      'three arguments': ['QueryInstalledChaincodes', '', ''],
      'an unknown function': ['Unknown', ''],
      'arguments that are no message': ['InstallChaincode', kGarbage],
    }, async args => responseOf(await suite.system('_lifecycle', args, { signer: org1.admin, channel: '' }))),
  });
  await dialFacts(suite);
}
