#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Each package of build/packages as people install it, on a bare system that has nothing of this machine's. There it runs
// `hanse dev` and a chain of four, and pays a file. The installed files also run a project template, on this machine, which
// has Node.js. Needs root. The arguments name the stages; the default is all of them: checksums, deb, rpm, tar, el8,
// debian11, wheel, source, container. The stage source is `pip install` from a git URL, which builds the last commit.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import {
  appendFileSync, cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, readdirSync, renameSync, rmSync, writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { scenario, skip } from './harness/runner.mjs';
import { openWorkspace } from './kit/workspace.mjs';

const root = fileURLToPath(new URL('../..', import.meta.url)), packages = join(root, 'build/packages');
process.env.SYSTEMD_NSPAWN_TMPFS_TMP = '0';       // /tmp of a system is its own from one command to the next
const home = mkdtempSync(join(tmpdir(), 'hanse-packages-'));
const packageOf = ending => join(packages, readdirSync(packages).find(name => name.endsWith(ending)));

function run(program, ...args) {
  try {
    return execFileSync(program, args, { encoding: 'utf8', stdio: ['ignore', 'pipe', 'pipe'], maxBuffer: 1 << 28 });
  } catch (error) {
    throw new Error(`${program} ${args.join(' ')}\n${error.stdout}\n${error.stderr}`, { cause: error });
  }
}

// A copy of a bare system, which debootstrap makes once; the files go to its /root.
function bareSystem(name, suite, ...files) {
  const made = join(root, 'build/systems', suite), own = join(home, name);
  if (!existsSync(made)) {
    rmSync(`${made}.part`, { recursive: true, force: true });
    mkdirSync(`${made}.part`, { recursive: true });
    run('debootstrap', '--variant=minbase', suite, `${made}.part`);
    renameSync(`${made}.part`, made);
  }
  run('cp', '-a', made, own);
  for (const file of files) cpSync(file, join(own, 'root', basename(file)));
  return own;
}

const container = ['--quiet', '--register=no', '--keep-unit'];
const offline = ['--private-network'], online = ['--resolv-conf=copy-host'];
const inside = (own, network, script, ...options) =>
  run('systemd-nspawn', ...container, '--as-pid2', '--pipe', ...network, ...options, '-D', own, 'bash', '-ec', script);
const install = (own, ...names) => inside(own, online, `export DEBIAN_FRONTEND=noninteractive
  apt-get update -qq && apt-get install -y -qq --no-install-recommends ${names.join(' ')}`);

const mainJob = `cd /tmp; export HOME=/tmp
  hanse dev --no-open >dev.log 2>&1 & dev=$!
  for i in {1..300}; do hanse block show latest >/dev/null 2>&1 && break; sleep 0.1; done
  hanse bench transfer --txs 100
  kill $dev; wait $dev
  hanse chain new chain --nodes 4 --fund-test-accounts
  hanse chain start chain
  hanse bench transfer --txs 100
  hanse chain status chain
  hanse chain stop chain`;

// Creates a project with the program in PREFIX/bin, and runs the project's tests, which start a chain.
async function runTemplate(prefix) {
  const workspace = openWorkspace(join(mkdtempSync(join(home, 'user-')), 'home'), prefix);
  const project = await workspace.generate('typescript');
  assert.equal((await workspace.run(project, 'command -v hanse')).trim(), join(prefix, 'bin/hanse'));
  assert.match(await workspace.run(project, 'npm install && npm test'), /pass [1-9]/);
}

// Installs into a new virtual environment of this machine, and returns the environment's directory.
function installWithPip(name, requirement) {
  const environment = join(home, `${name}-venv`);
  run('python3', '-m', 'venv', environment);
  run(join(environment, 'bin/pip'), 'install', requirement);
  return environment;
}

const hasManual = prefix => `test -s ${prefix}/share/doc/hanse/html/index.html`;
const scriptOf = name => readFileSync(join(root, 'tests/e2e/packages', name), 'utf8');

// Pays a file with the program in the system's PREFIX/bin. The package's Solidity compiler needs Node.js, so it compiles the
// token on this machine.
async function payFile(own, prefix) {
  const { directory, run: runInWorkspace } = openWorkspace(join(own, 'srv/payment'), join(own, prefix));
  await runInWorkspace(directory, `hanse contract library lib &&
    hanse contract compile lib/finance/HolderList.sol lib/finance/RegulatedToken.sol --out artifacts`);
  console.log(inside(own, offline, `PATH=${prefix}/bin:$PATH; cd /srv/payment\n${scriptOf('pay.sh')}`));
}

// Runs a chain from the tarball as a user without privileges, on a system whose glibc is too old for the binary.
function runOnOldGlibc(own) {
  cpSync(packageOf('.tar.gz'), join(own, 'srv/hanse.tar.gz'));
  writeFileSync(join(own, 'srv/job'), scriptOf('old-glibc.sh'));
  console.log(inside(own, offline, 'bash /srv/job', '--user=nobody'));
}

// Boots the system with systemd as its first process, which runs the script as a service and ends with its status.
function booted(own, script) {
  writeFileSync(join(own, 'root/job'), `set -ex\n${script}\n`);
  writeFileSync(join(own, 'etc/systemd/system/job.service'), `[Unit]\nSuccessAction=exit-force\nFailureAction=exit-force\n
    [Service]\nType=oneshot\nExecStart=bash /root/job\nStandardOutput=file:/root/job.log\nStandardError=inherit\n`);
  try {
    run('systemd-nspawn', ...container, ...offline, '--console=pipe', '-D', own, '-b', '--', '--unit=job.service');
  } finally {
    console.log(readFileSync(join(own, 'root/job.log'), 'utf8'));
  }
}
// \`enable --now\` returns when each node has told systemd that it is ready.
const startNodes = `hanse chain new /var/lib/hanse --nodes 4 --fund-test-accounts
  systemctl enable --now hanse@node{0..3}
  hanse bench transfer --txs 100
  test "$(stat -c %U /var/lib/hanse/node0/groups/group0/data)" = hanse
  systemctl reload hanse@node0`;
const stopNodes = `systemctl is-active hanse@node{0..3}
  hanse chain status /var/lib/hanse
  systemctl stop 'hanse@*'
  for i in {0..3}; do test "$(systemctl show -P Result -P ExecMainStatus hanse@node$i | xargs)" = 'success 0'; done
  if systemctl start hanse@absent; then exit 1; fi`;

const ways = {
  // SHA256SUMS covers each package and its SBOM, and the tarball's SBOM has the Debian package of each bundled library.
  checksums() {
    const checked = run('env', '-C', packages, 'sha256sum', '--check', '--strict', 'SHA256SUMS').trim().split('\n');
    const names = ['.deb', '.rpm', '.tar.gz', '.whl'].map(ending => basename(packageOf(ending)));
    assert.deepEqual(checked.sort(), names.flatMap(name => [`${name}: OK`, `${name}.cdx.json: OK`]).sort());

    const { components } = JSON.parse(readFileSync(packageOf('.tar.gz.cdx.json'), 'utf8'));
    const bundled = components.filter(one => one.purl?.startsWith('pkg:deb/') && one.properties[0].value === 'bundled');
    const described = run('dpkg', '--listfiles', ...bundled.map(one => one.name)).split('\n').map(path => basename(path));
    const libraries = run('tar', '-tzf', packageOf('.tar.gz')).split('\n').filter(path => /\/lib\/hanse\/.*\.so/.test(path));
    assert.ok(libraries.length > 0);
    assert.deepEqual(libraries.filter(path => !described.includes(basename(path).replace(/^hns/, 'lib'))), []);
  },

  async deb() {
    const own = bareSystem('deb', 'bookworm', packageOf('.deb'));
    install(own, 'systemd-sysv', '/root/*.deb');
    console.log(inside(own, offline, `systemd-analyze verify --man=no hanse@node0.service; ${hasManual('/usr')}; ${mainJob}`));
    await payFile(own, '/usr');
    await runTemplate(join(own, 'usr'));
    booted(own, `${startNodes}\napt-get install -y --reinstall /root/*.deb\n${stopNodes}
      apt-get purge -y hanse
      test -e /var/lib/hanse/node0/config.ini`);
  },

  // With the rpm, systemd and glibc of Debian 11, since no rpm-based distribution can be installed from Debian.
  async rpm() {
    const own = bareSystem('rpm', 'bullseye', packageOf('.rpm'));
    run(join(root, 'tests/e2e/packages/make-rpms'), packageOf('.tar.gz'), join(own, 'root'));
    install(own, 'systemd-sysv', 'rpm', 'procps');
    booted(own, `export HOME=/root\n${scriptOf('rpm.sh')}`);
    await payFile(own, '/usr');
    await runTemplate(join(own, 'usr'));
  },

  // On the next Debian, which has other versions of the libraries.
  async tar() {
    const own = bareSystem('tar', 'trixie');
    run('tar', '-xzf', packageOf('.tar.gz'), '-C', join(own, 'usr/local'), '--strip-components=1');
    console.log(inside(own, offline, `${hasManual('/usr/local')}; ${mainJob}`));
    await payFile(own, '/usr/local');
    await runTemplate(join(own, 'usr/local'));
    install(own, 'systemd-sysv');
    booted(own, `systemd-sysusers\nsystemctl daemon-reload\n${startNodes}\n${stopNodes}`);
  },

  // On the glibc 2.28 of Enterprise Linux 8, with a static shell and BusyBox as the only programs.
  el8() {
    const tools = join(root, 'build/tools'), own = join(home, 'el8');
    const sysroot = join(tools, 'el8/x86_64-conda-linux-gnu/sysroot');
    if (process.arch !== 'x64' || !existsSync(sysroot)) return skip('el8', "it needs x86-64 and conda-forge's sysroot_linux-64");
    for (const directory of ['bin', 'etc', 'srv', 'usr/bin']) mkdirSync(join(own, directory), { recursive: true });
    run('install', '-d', '-m', '1777', join(own, 'tmp'));
    run('cp', '-a', join(sysroot, 'lib64'), own);
    run('cp', join(sysroot, 'usr/bin/getent'), join(own, 'usr/bin'));
    run('cp', join(tools, 'bin/bash-static'), join(own, 'bin/bash'));
    run('cp', join(tools, 'bin/busybox'), join(own, 'bin'));
    writeFileSync(join(own, 'etc/os-release'), 'ID=el8\n');
    writeFileSync(join(own, 'etc/passwd'), 'root:x:0:0::/:/bin/bash\nnobody:x:65534:65534::/tmp:/bin/bash\n');
    inside(own, offline, "/bin/busybox --install -s /bin; /lib64/libc.so.6 | grep 'version 2.28'");
    runOnOldGlibc(own);

    // The library's RPATH leads to the old libpthread, and only the old ldconfig's cache leads to its other dependency.
    const compile = (output, ...options) => run('gcc', `--sysroot=${sysroot}`, `-L${sysroot}/usr/lib64`, '-shared', '-fPIC',
      join(root, 'tests/e2e/packages/vendor.c'), '-o', join(own, output), '-Wl,--no-as-needed', '-lpthread', ...options);
    mkdirSync(join(own, 'usr/lib64'));
    compile('usr/lib64/libdependency.so.1', '-Wl,-soname,libdependency.so.1');
    compile('srv/vendor.so', '-Wl,--disable-new-dtags,-rpath,/lib64', join(own, 'usr/lib64/libdependency.so.1'));
    run('cp', join(sysroot, 'sbin/ldconfig'), join(own, 'bin'));
    inside(own, offline, `ldconfig; cd /tmp
      links/hanse key link 'sdf:index=1?module-path=/srv/vendor.so' device.key 2>&1 | tee /dev/stderr | grep "library runs"`);
  },

  // On glibc 2.31, also with that system's own libraries loaded into the process.
  debian11() {
    const own = bareSystem('debian11', 'bullseye');
    runOnOldGlibc(own);
    install(own, 'softhsm2', 'postgresql', 'libmariadb3', 'librdkafka1', 'dnsmasq-base', 'libnss-extrausers');
    run('tar', '-xzf', packageOf('.tar.gz'), '-C', join(own, 'usr/local'), '--strip-components=1');
    console.log(inside(own, offline, scriptOf('system-libraries.sh')));
  },

  async wheel() {
    const own = bareSystem('wheel', 'bookworm', packageOf('.whl'));
    install(own, 'python3-venv');
    console.log(inside(own, offline, `python3 -m venv /venv; /venv/bin/pip install --no-index /root/*.whl
      PATH=/venv/bin:$PATH; ${mainJob}`));
    await payFile(own, '/venv');
    await runTemplate(installWithPip('wheel', packageOf('.whl')));
  },

  // A bare system is told what it lacks, in names that its apt knows; this machine has it all and builds.
  async source() {
    const own = bareSystem('source', 'bookworm'), url = `git+file://${root.replace(/\/$/, '')}`;
    // Debian's installer enables the security repository, which has Clang 22. debootstrap does not.
    const sources = join(own, 'etc/apt/sources.list');
    appendFileSync(sources, readFileSync(sources, 'utf8').replace('/debian bookworm', '/debian-security bookworm-security'));
    install(own, 'git', 'python3-venv');
    const said = inside(own, online, `python3 -m venv /venv; /venv/bin/pip install '${url}' 2>&1 && exit 1; true`, `--bind-ro=${root}`);
    const command = said.match(/sudo (apt-get install .* libtbb-dev.*)/)?.[1];
    if (!command) throw new Error(`pip does not name the packages:\n${said}`);
    inside(own, online, `${command} --simulate`);
    const commit = run('git', '-C', root, 'rev-parse', '--short=12', 'HEAD').trim();
    const environment = installWithPip('source', url);
    const program = join(environment, 'bin/hanse'), version = run(program, '--version');
    if (!version.trim().endsWith(`.${commit}`)) throw new Error(`built ${version} from ${commit}`);
    console.log(`pip built ${version}`);
    // The bare system has neither the checkout nor the libraries of the build.
    run('cp', '-a', environment, join(own, 'opt/venv'));
    console.log(inside(own, offline, `PATH=/opt/venv/bin:$PATH; ${mainJob}`));
    await payFile(own, '/opt/venv');
    await runTemplate(environment);
    // Another folder, the same bytes; a package of sources that were changed cannot be the same.
    run('tar', '-xzf', packageOf('.tar.gz'), '-C', home, '--strip-components=1', '--wildcards', '*/libexec/hanse', '*/lib/hanse/*');
    const packaged = join(home, 'libexec/hanse');
    if (run(packaged, '--version') === version) run('cmp', program, packaged);
  },

  // The lines of the Containerfile, one after the other.
  container() {
    const own = bareSystem('container', 'bookworm');
    const lines = readFileSync(join(root, 'packaging/Containerfile'), 'utf8').replaceAll('\\\n', '').split('\n');
    let user = 'root';
    for (const [keyword, ...words] of lines.map(line => line.split(' '))) {
      if (keyword === 'COPY') run('cp', packageOf('.deb'), join(own, words[1]));
      if (keyword === 'RUN') inside(own, online, words.join(' '));
      if (keyword === 'USER') user = words[0];
    }
    console.log(inside(own, offline, mainJob, `--user=${user}`));
  },
};

for (const way of process.argv[2] ? process.argv.slice(2) : Object.keys(ways)) await scenario(way, () => ways[way]());
rmSync(home, { recursive: true, force: true });
