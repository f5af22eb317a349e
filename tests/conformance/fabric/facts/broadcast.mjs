// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What the orderer's Broadcast takes and refuses.
import { common, encode, make } from '../wire/messages.mjs';
import { envelopeBytes } from '../wire/nodes.mjs';
import { envelope, signPayload } from '../wire/transactions.mjs';
import { broadcastOf, each, kGarbage, kNothing, transcript } from './shapes.mjs';
import { strangers } from './strangers.mjs';

const { HeaderType } = common;

export async function gather(suite) {
  const { org1, orderer, channel } = suite;
  const made = (options, data = 'no transaction') => envelope({ signer: org1.user, channel, type: HeaderType.ENDORSER_TRANSACTION, ...options }, data);
  function exchange(...messages) {
    const stream = orderer.broadcastStream();
    for (const bytes of messages) stream.write(bytes);
    return transcript(stream.end(), broadcastOf);
  }
  const endorsed = async () => envelopeBytes(await suite.endorsed([]));

  await suite.facts({
    ...each('', {
      'an empty envelope': make(common.Envelope),
      'a payload that is no message': signPayload(org1.user, kGarbage),
      'a payload without a header': signPayload(org1.user, encode(common.Payload, { data: 'x' })),
      'no channel header': made({ channelHeader: kNothing }),
      'a channel header that is no message': made({ channelHeader: kGarbage }),
      'a signature header that is no message': made({ signatureHeader: kGarbage }),
      'no creator': made({ creator: kNothing }),
      'an unknown channel': made({ channel: 'nowhere' }),
      'no channel': made({ channel: '' }),
      'the header type CONFIG': made({ type: HeaderType.CONFIG }),
      'the header type ORDERER_TRANSACTION': made({ type: 4 }),
      'an update that is no message': made({ type: HeaderType.CONFIG_UPDATE }, kGarbage),
      'an update for an unknown channel': made({ type: HeaderType.CONFIG_UPDATE, channel: 'nowhere' }),
      'a creator that is a peer': made({ signer: org1.node }),
      ...Object.fromEntries(Object.entries(strangers(suite)).map(([name, signer]) => [name, made({ signer })])),
    }, async sent => broadcastOf(await orderer.broadcast(sent))),
    'an envelope that is no message': () => exchange(kGarbage),
    'a stream without envelopes': () => exchange(),
    'each envelope is answered': async () => exchange(await endorsed(), await endorsed(), await endorsed()),
    'a refusal ends the stream': async () => exchange(await endorsed(), envelopeBytes(made({ channel: 'nowhere' })), await endorsed()),
    'envelopes of one stream keep their order': async () => {
      const envelopes = await Promise.all(Array.from({ length: 20 }, () => suite.endorsed([])));
      await exchange(...envelopes.map(envelopeBytes));
      const places = await Promise.all(envelopes.map(one => suite.committed(one)));
      return places.every((place, i) => i === 0 || (place.number - places[i - 1].number || place.index - places[i - 1].index) > 0);
    },
  });
}
