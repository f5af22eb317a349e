// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Signature policies, and the collections that are defined with them.
import { common, encode, make, peer } from './messages.mjs';

// A principal is written 'Org1MSP.peer', or is an Identity.
function principal(who) {
  const { ROLE, IDENTITY } = common.MSPPrincipal.Classification;
  if (typeof who !== 'string') return make(common.MSPPrincipal, { principalClassification: IDENTITY, principal: who.creator });
  const [mspIdentifier, role] = who.split('.');
  const bytes = encode(common.MSPRole, { mspIdentifier, role: common.MSPRole.MSPRoleType[role.toUpperCase()] });
  return make(common.MSPPrincipal, { principalClassification: ROLE, principal: bytes });
}

export const outOf = (n, ...rules) => ({ n, rules });
export const or = (...rules) => outOf(1, ...rules);
export const and = (...rules) => outOf(rules.length, ...rules);

export function signaturePolicy(root) {
  const identities = [];
  const compile = rule => make(common.SignaturePolicy, rule.rules
    ? { nOutOf: make(common.SignaturePolicy.NOutOf, { n: rule.n, rules: rule.rules.map(compile) }) }
    : { signedBy: identities.push(principal(rule)) - 1 });
  return make(common.SignaturePolicyEnvelope, { rule: compile(root), identities });
}

// Of a rule, or of the path of a policy in the channel's configuration.
const applicationPolicy = policy =>
  make(peer.ApplicationPolicy, typeof policy === 'string' ? { channelConfigPolicyReference: policy } : { signaturePolicy: signaturePolicy(policy) });

export const chaincodePolicy = policy => encode(peer.ApplicationPolicy, applicationPolicy(policy));
export const keyPolicy = rule => encode(common.SignaturePolicyEnvelope, signaturePolicy(rule));

// Each is a StaticCollectionConfig with `members` and `policy` as rules.
export function collections(...list) {
  const config = list.map(({ members, policy, ...fields }) => make(peer.CollectionConfig, {
    staticCollectionConfig: make(peer.StaticCollectionConfig, {
      memberOrgsPolicy: members && make(peer.CollectionPolicyConfig, { signaturePolicy: signaturePolicy(members) }),
      endorsementPolicy: policy && applicationPolicy(policy),
      ...fields,
    }),
  }));
  return make(peer.CollectionConfigPackage, { config });
}
