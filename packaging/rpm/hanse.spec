# SPDX-License-Identifier: Apache-2.0
# Copyright the Hanse authors
# Packs a directory that packaging/archives.py has staged, and which defines the hanse_ macros.

# Nothing is stripped, compressed or otherwise changed, and nothing depends on the build machine or the time.
%global __os_install_post %{nil}
%global debug_package %{nil}
%global _build_id_links none
%global _buildhost localhost
%global use_source_date_epoch_as_buildtime 1
%global clamp_mtime_to_source_date_epoch 1
# The rpm of every supported system reads gzip and SHA-256.
%global _binary_payload w9.gzdio
%global _binary_filedigest_algorithm 8

Name: hanse
Version: %{hanse_version}
Release: 1
Summary: %{hanse_summary}
# Hanse, the bundled glibc and the Solidity compiler. notices.gz has the licences of all other libraries.
License: Apache-2.0 AND LGPL-2.1-or-later AND GPL-3.0-only
# The package needs no library of the system, and its own are private.
AutoReqProv: no
Requires(pre): /usr/sbin/useradd
Recommends: ca-certificates, tzdata, libedit

%description
%{hanse_description}

The service hanse@NAME runs the node in the directory /var/lib/hanse/NAME.

%install
cp -a '%{hanse_staged}/.' '%{buildroot}'

%pre
if ! getent passwd hanse >/dev/null; then
  group=--user-group
  if getent group hanse >/dev/null; then group=--gid=hanse; fi
  /usr/sbin/useradd --system "$group" --no-create-home --home-dir /var/lib/hanse --shell /sbin/nologin \
    --comment 'Hanse nodes' hanse
fi

%post
# Running nodes are not restarted: restarting all of a machine's nodes together could halt the chain.
if [ -d /run/systemd/system ]; then systemctl daemon-reload || true; fi

%preun
# $1 is the number of versions that remain, so it is 0 on erasure and 1 on an upgrade.
if [ "$1" = 0 ] && [ -d /run/systemd/system ]; then
  systemctl stop 'hanse-export@*.service' || true
  systemctl stop 'hanse-rpc@*.service' 'hanse-gateway@*.service' 'hanse-executor@*.service' 'hanse@*.service' || true
fi

%postun
# Node directories and the user that owns them are kept.
if [ -d /run/systemd/system ]; then systemctl daemon-reload || true; fi

%files
%defattr(-,root,root)
/usr/bin/hanse
/usr/libexec/hanse
/usr/lib/hanse
/usr/lib/systemd/system/*
/usr/lib/sysusers.d/hanse.conf
/usr/share/bash-completion/completions/hanse
/usr/share/fish/vendor_completions.d/hanse.fish
/usr/share/zsh/site-functions/_hanse
/usr/share/man/man1/hanse.1.gz
/usr/share/hanse
/usr/share/doc/hanse
%dir /var/lib/hanse
