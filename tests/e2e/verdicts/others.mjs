// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The commands that verdicts.mjs does not run. They change or create something, run a service, or show a file or a log.
// A command that checks, verifies, backs up or reports health needs a row in one of the stages instead.
const verbs = (noun, names) => names.split(' ').map(verb => `${noun} ${verb}`);

export const kWithoutVerdict = [
  'dev', 'new', 'transfer', 'pay', 'shell', 'console', 'restore', 'man', 'completion',
  ...verbs('contract', 'compile deploy send add list remove library'), ...verbs('chain', 'new assemble invite join start stop'),
  ...verbs('account', 'new list import export convert mnemonic derive split recover'), ...verbs('outbox', 'finish cancel'),
  ...verbs('amop', 'publish subscribe'), ...verbs('profile', 'add list remove'), 'light run',
  ...verbs('confidential', 'new-key register replace-key deposit transfer withdraw refresh hold release cancel receipt set-auditor seize recover'),
  ...verbs('crypto paillier', 'new encrypt add decrypt'), ...verbs('crypto group', 'new join sign open'),
  ...verbs('crypto ring', 'parameters new'), ...verbs('crypto zkp', 'commit prove'), ...verbs('crypto vrf', 'new prove'),
  ...verbs('deploy', 'init apply upgrade rollback backup rebuild recover vote logs monitoring console agent'),
  ...verbs('node', 'run request enrol approve configure add promote demote remove replace-keys suspend'),
  ...verbs('site', 'split merge add sync remove renew switch promote accept-files upgrade log'), 'rpc run', 'gateway run', 'executor run',
  ...verbs('bench', 'run prepare transfer erc20 precompiled flood native crypto'), ...verbs('org', 'new trust distrust'),
  ...verbs('group', 'key new join start stop leave remove recover usage'), ...verbs('proposal', 'new vote protect signers withdraw'),
  ...verbs('committee', 'new account sign send'),
  ...verbs('certificate', 'show inspect renew request issue install web3 revoke trust distrust new-authority'),
  ...verbs('client', 'init add rotate revoke list explain reload new renew request issue'), ...verbs('revocation', 'list lift'),
  ...verbs('key', 'new link show'), ...verbs('signer', 'add-key allow run serve'), ...verbs('encryption', 'on rotate decrypt'),
  ...verbs('audit', 'search acknowledge'), ...verbs('recover', 'chain lost collect apply resume'),
  ...verbs('archive', 'make restore prove'), ...verbs('storage', 'move rebuild-journal prune'),
  ...verbs('migrate ethereum', 'init import manifest sign switch'),
  ...verbs('migrate', 'init import import-orderer export-orderer maintenance'), ...verbs('export', 'init run replay'),
  ...verbs('channel', 'new join update prove snapshot join-snapshot leave archive unarchive'),
  ...verbs('chaincode', 'run deploy invoke query'), ...verbs('ca', 'new import run password pseudonyms trace'),
];
