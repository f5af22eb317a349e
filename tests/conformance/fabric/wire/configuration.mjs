// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A channel's configuration, and updates of it.
import { randomBytes } from 'node:crypto';
import { envelopesOf } from './blocks.mjs';
import { common, decode, encode, make } from './messages.mjs';
import { envelope, openEnvelope } from './transactions.mjs';

export const configEnvelopeOf = block => decode(common.ConfigEnvelope, openEnvelope(envelopesOf(block)[0]).data);

const kMembers = { groups: common.ConfigGroup, values: common.ConfigValue, policies: common.ConfigPolicy };
const groupAt = version => make(common.ConfigGroup, { version, groups: {}, values: {}, policies: {} });

// The read set and write set that turn one group into another, or nothing if they are equal. A group whose members come or go
// gets a new version and names all that stay.
function difference(before, after) {
  const names = group => Object.keys(kMembers).map(kind => Object.keys(group[kind]).sort()).join(';');
  const isReshaped = names(before) !== names(after) || before.modPolicy !== after.modPolicy;
  const readSet = groupAt(before.version), writeSet = groupAt(before.version);
  let isChanged = isReshaped;
  if (isReshaped) Object.assign(writeSet, { version: before.version + 1, modPolicy: after.modPolicy });
  for (const [kind, Type] of Object.entries(kMembers)) {
    for (const [name, member] of Object.entries(after[kind])) {
      const old = before[kind][name], inner = old && kind === 'groups' ? difference(old, member) : undefined;
      if (inner) [readSet.groups[name], writeSet.groups[name]] = [inner.readSet, inner.writeSet];
      else if (!old) writeSet[kind][name] = member;
      else if (!encode(Type, old).equals(encode(Type, member))) writeSet[kind][name] = { ...member, version: old.version + 1 };
      else {
        if (isReshaped) readSet[kind][name] = writeSet[kind][name] = make(Type, { version: old.version });
        continue;
      }
      isChanged = true;
    }
  }
  return isChanged ? { readSet, writeSet } : undefined;
}

// The ConfigUpdate for what `change` does to a copy of the channel group.
export function configUpdate(channelId, config, change) {
  const changed = decode(common.ConfigGroup, encode(common.ConfigGroup, config.channelGroup));
  change(changed);
  return make(common.ConfigUpdate, { channelId, readSet: groupAt(0), writeSet: groupAt(0), ...difference(config.channelGroup, changed) });
}

export function setValue(group, name, Type, fields) {
  group.values[name] = make(common.ConfigValue, { modPolicy: 'Admins', ...group.values[name], value: encode(Type, fields) });
}

// `approvers` sign the update; the options are those of the envelope's header.
export function updateEnvelope(update, approvers, options) {
  const bytes = encode(common.ConfigUpdate, update);
  const signatures = approvers.map(approver => {
    const signatureHeader = encode(common.SignatureHeader, { creator: approver.creator, nonce: randomBytes(24) });
    return make(common.ConfigSignature, { signatureHeader, signature: approver.sign(Buffer.concat([signatureHeader, bytes])) });
  });
  return envelope({ type: common.HeaderType.CONFIG_UPDATE, channel: update.channelId, ...options }, encode(common.ConfigUpdateEnvelope, { configUpdate: bytes, signatures }));
}
