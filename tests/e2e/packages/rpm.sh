#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# Copyright the Hanse authors
# Runs under systemd as root. /root has the rpm, an older one, and one that describes the system to rpm's empty database.
set -ex
cd /root
main_pids() { systemctl show -P MainPID hanse@node{0..3} | xargs; }

rpm --install base-system.rpm
rpm --install older.rpm
test "$(getent passwd hanse | cut -d: -f6)" = /var/lib/hanse
test -e /usr/share/hanse/only-in-older

# systemd 239 blocks the system calls that are newer than itself, and ignores some of the unit's settings. The namespace
# restriction is lifted because a later systemd implements it with its own rule for clone3.
mkdir /etc/systemd/system/hanse@.service.d
printf '%s\n' '[Service]' 'RestrictNamespaces=no' \
  'SystemCallFilter=~clone3 close_range faccessat2 openat2 pidfd_open pidfd_send_signal rseq statx' \
  >/etc/systemd/system/hanse@.service.d/old-systemd.conf
hanse chain new /var/lib/hanse --nodes 4 --fund-test-accounts

# The imitation is effective: if blocked calls failed with EPERM, a node could not start a thread.
printf '%s\n' '[Service]' 'SystemCallErrorNumber=EPERM' 'Restart=no' >/etc/systemd/system/hanse@.service.d/eperm.conf
if systemctl start hanse@node0; then exit 1; fi
rm /etc/systemd/system/hanse@.service.d/eperm.conf
systemctl daemon-reload

systemctl enable --now hanse@node{0..3}
hanse bench transfer --txs 100
systemctl reload hanse@node0
before=$(main_pids)
test "${before%% *}" = "$(cat /var/lib/hanse/node0/node.pid)"
test "$(pgrep -x -u hanse hanse | sort | xargs)" = "$(xargs -n1 <<<"$before" | sort | xargs)"

rpm --upgrade hanse-*.rpm
rpm --verify hanse
test "$(rpm --query --queryformat 'hanse %{VERSION}' hanse)" = "$(hanse --version | tr - '~')"
test ! -e /usr/share/hanse/only-in-older
test "$(main_pids)" = "$before"
hanse bench transfer --txs 100
for node in hanse@node{0..3}; do systemctl restart "$node"; done
hanse bench transfer --txs 100
hanse block show 1 -o json >block-before

rpm --erase hanse
if pgrep -x hanse; then exit 1; fi
for path in /usr/{bin,lib,libexec,share,share/doc}/hanse /usr/lib/systemd/system/hanse@.service; do test ! -e "$path"; done
test "$(stat -c %U /var/lib/hanse/node0/groups/group0/data)" = hanse

# A new installation continues the chain.
rpm --install hanse-*.rpm
systemctl start hanse@node{0..3}
hanse block show 1 -o json | cmp - block-before
hanse bench transfer --txs 100
systemctl stop 'hanse@*'
