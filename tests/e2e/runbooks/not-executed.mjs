// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The sections with commands that no test executes from their text, by reason.
const sections = (page, ...anchors) => anchors.map(anchor => `${page}#${anchor}`);

export const kNotExecuted = {
  'It needs hosts with ssh and systemd. deploy.mjs tests its commands, but not from this text.': sections('runbooks/deployment.md',
    'hosts-are-down', 'a-database-is-damaged', 'an-api-key-has-leaked', 'the-directory-is-out-of-date', 'apply-would-undo-a-revocation'),
  'It needs hosts with ssh and systemd. The stage `rebuild` of deploy.mjs executes it.': sections('runbooks/deployment.md',
    'a-host-is-lost', 'a-member-has-lost-every-host', 'the-deployment-directory-is-lost'),
  'It applies only to a node of an earlier release.': sections('backup-and-archive.md', 'the-recovery-key'),
  'It needs an exporter and its destination. export.mjs tests its commands, but not from this text.': sections('runbooks/export.md',
    'export-lag', 'stopped-exporter'),
  'It needs a Fabric channel. fabric.mjs tests its commands, but not from this text.': sections('runbooks/fabric.md',
    'stopped-channel', 'channel-problems', 'forked-orderer', 'diverged-peer', 'chaincode-hangs', 'restore-a-channel'),
  'It needs a faulty executor, etcd or TiKV, or a rolled-back disk. max.mjs, standby.mjs, etcd.mjs and tikv.mjs cause those.':
    sections('runbooks/sites.md', 'executor-failure', 'stale-process', 'etcd-errors', 'tikv-lost-data'),
  'It needs a backup schedule. backup.mjs tests its commands, but not from this text.':
    ['backup-and-archive.md#schedule-backups', 'runbooks/node.md#failing-backups'],
  'The test cannot cause the fault without changing the machine, or without another binary or a key device.': [
    ...sections('runbooks/node.md', 'resource-limits', 'low-disk-space', 'version-mismatch'),
    ...sections('runbooks/consensus.md', 'clock-skew', 'misconduct'), 'runbooks/network.md#key-unavailable'],
  'Its commands only find the cause, and the remedy is manual or another runbook.': [
    ...sections('runbooks/consensus.md', 'stalled-group', 'lagging-node', 'non-voting-sealer'),
    ...sections('runbooks/network.md', 'rejected-connections', 'duplicate-node-key'),
    ...sections('runbooks/node.md', 'port-in-use', 'interrupted-command'),
    'runbooks/deployment.md#a-group-has-no-margin', 'runbooks/sites.md#failed-copy'],
};
