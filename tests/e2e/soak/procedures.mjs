// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The procedures of the random operations test that apply to a consortium with fixed members, and a network partition.
import { sleep } from '../harness/chain.mjs';
import { certificateProcedures } from '../operations/certificates.mjs';
import { checkProgress } from '../operations/invariants.mjs';
import { memberProcedures } from '../operations/members.mjs';
import { retentionProcedures } from '../operations/retention.mjs';
import { rollbackProcedures } from '../operations/rollbacks.mjs';
import { siteProcedures } from '../operations/sites.mjs';
import { storageProcedures } from '../operations/storage.mjs';

const all = { ...siteProcedures, ...certificateProcedures, ...memberProcedures, ...storageProcedures, ...retentionProcedures, ...rollbackProcedures };
const select = (...names) => Object.fromEntries(names.map(name => [name, all[name]]));

// These can restart any node.
export const networkProcedures = select('crashEverything', 'demoteAndPromote', 'recoverQuorum');

// These restart only their target.
export const nodeProcedures = {
  ...select('crashProcesses', 'freezeProcess', 'stopNode', 'split', 'merge', 'addService', 'removeService', 'switchPrimary', 'renewSiteCertificates',
    'rollingRestart', 'renewCertificate', 'revokeClient', 'stopAndStartGroup', 'loseDisk', 'restoreOneStore', 'verifyStorage', 'archiveChannel',
    'rotateEncryptionKey', 'restoreScheduledBackup', 'pruneWhileRunning', 'rollBackNode'),
  replaceCa: {
    targets: all.replaceCa.targets,
    async run(network, owner) {
      await all.replaceCa.run(network, owner);
      await network.issueApplicationCertificate(owner);
    },
  },
  disconnectHost: {
    targets: network => network.owners,
    async run(network, { machine }) {
      machine.setLink('down');
      await sleep(network.random.below(10_000));
      await checkProgress(network.loads);
      machine.setLink('up');
    },
  },
};
