// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The orderer's channel participation API, which osnadmin calls. The area "joining" has the first join.
// An update of an unknown channel is left out: Fabric 3.1 answers it and then serves nothing more.
import { blockHash } from '../wire/blocks.mjs';
import { configEnvelopeOf, configUpdate, setValue, updateEnvelope } from '../wire/configuration.mjs';
import { common, decode, orderer as protocol } from '../wire/messages.mjs';
import { until } from '../wire/network.mjs';
import { envelopeBytes, form, kChannelsPath } from '../wire/nodes.mjs';
import { genesisLike } from './genesis.mjs';
import { each, kGarbage, restOf, statusName } from './shapes.mjs';

const kSpare = 'spare';

function spareChannelFacts(suite, rest) {
  const { orderer, ordererOrg, org1 } = suite, genesis = genesisLike(suite.genesis, { channel: kSpare }), path = `${kChannelsPath}/${kSpare}`;
  const { config } = configEnvelopeOf(decode(common.Block, genesis));
  const update = configUpdate(kSpare, config, group => setValue(group.groups.Orderer, 'ChannelRestrictions', protocol.ChannelRestrictions, { maxCount: 7 }));
  const put = approver => rest('PUT', kChannelsPath, form({ 'config-update-envelope': envelopeBytes(updateEnvelope(update, [approver], { signer: approver })) }));
  const isListed = async () => (await rest('GET', kChannelsPath)).body.channels.some(({ name }) => name === kSpare);
  return {
    'a further channel is joined and listed': async () => {
      const joined = restOf(await orderer.join(genesis));
      await suite.ordering(kSpare);
      return [joined, await isListed()];
    },
    'an update with the wrong signature': () => put(org1.admin),
    'an update': async () => {
      const answer = await put(ordererOrg.admin);
      return { ...answer, body: { ...answer.body, height: undefined } };
    },
    'the update is the newest configuration': async () => {
      await until('the update is ordered', 60_000, async () => (await rest('GET', path)).body.height === 2);
      const block = decode(common.Block, (await orderer.admin('GET', `${path}/blocks/config`)).body);
      return { number: block.header.number, sequence: configEnvelopeOf(block).config.sequence };
    },
    'the channel is removed': () => rest('DELETE', path),
    'a removed channel is not listed': () => until('it is gone', 60_000, async () => !await isListed()),
    'a removed channel is not described': () => rest('GET', path),
    'a removed channel is not delivered': async () => statusName((await orderer.deliver(suite.seek({ channel: kSpare, start: 0, stop: 0 })).first()).status),
    'a removed channel is joined afresh': async () => restOf(await orderer.join(genesis)),
  };
}

export async function gather(suite) {
  const { orderer, org1, ledger, genesis } = suite, path = `${kChannelsPath}/${suite.channel}`;
  const rest = async (...request) => restOf(await orderer.admin(...request));
  const bare = async (...request) => ({ ...await rest(...request), type: undefined, body: undefined });
  const isRefused = tls => orderer.admin('GET', kChannelsPath, { tls }).then(({ status }) => status >= 400, () => true);
  async function fetched(which, number) {
    const { status, headers, body } = await orderer.admin('GET', `${path}/blocks/${which}`);
    return { status, type: headers['content-type'], isTheBlock: blockHash(decode(common.Block, body)).equals(blockHash(await ledger.block(number))) };
  }
  const text = { headers: { 'content-type': 'text/plain' }, body: 'text' };

  await suite.facts({
    'the height is that of the peers': async () => (await rest('GET', path)).body.height === await suite.newestNumber() + 1,
    'answers are not to be cached': async () => (await orderer.admin('GET', path)).headers['cache-control'],
    'the oldest block': () => fetched('oldest', 0),
    'the newest block': async () => fetched('newest', await suite.newestNumber()),
    'the configuration block': () => fetched('config', 0),
    'a block by its number': () => fetched(2, 2),
    'a block that is named by a word': () => bare('GET', `${path}/blocks/first`),
    'the base path redirects': () => bare('GET', '/participation/v1/'),
    'an unknown path': () => bare('GET', '/participation/v1/unknown'),
    'any type is accepted': () => bare('GET', kChannelsPath, { headers: { accept: 'text/html, */*' } }),
    ...each('', {
      'an unknown channel': ['GET', `${kChannelsPath}/nowhere`],
      'a channel name with capitals': ['GET', `${kChannelsPath}/Nowhere`],
      'a channel name of 250 letters': ['GET', `${kChannelsPath}/${'a'.repeat(250)}`],
      'a block of an unknown channel': ['GET', `${kChannelsPath}/nowhere/blocks/0`],
      'a block to come': ['GET', `${path}/blocks/1000000`],
      'only HTML is accepted': ['GET', kChannelsPath, { headers: { accept: 'text/html' } }],
      'removing an unknown channel': ['DELETE', `${kChannelsPath}/nowhere`],
      'DELETE of the list': ['DELETE', kChannelsPath],
      'POST to a channel': ['POST', path],
      'POST to a block': ['POST', `${path}/blocks/0`],
      'a join that is no form': ['POST', kChannelsPath, text],
      'a join whose form is cut short': ['POST', kChannelsPath, { ...form({}), body: 'text' }],
      'a join without the block': ['POST', kChannelsPath, form({ other: genesis })],
      'a join with a further part': ['POST', kChannelsPath, form({ 'config-block': genesis, other: 'x' })],
      'an update that is no form': ['PUT', kChannelsPath, text],
      'an update without the envelope': ['PUT', kChannelsPath, form({ other: 'x' })],
      'an update that is no message': ['PUT', kChannelsPath, form({ 'config-update-envelope': kGarbage })],
      'an update of another type': ['PUT', kChannelsPath, form({ 'config-update-envelope': envelopeBytes(suite.seek({ start: 0, stop: 0 })) })],
    }, request => rest(...request)),
    'a client without a certificate is refused': () => isRefused({ ca: orderer.tls.ca }),
    'a client of another organisation is refused': () => isRefused({ ...org1.tls, ca: orderer.tls.ca }),
    ...spareChannelFacts(suite, rest),
  });
}
