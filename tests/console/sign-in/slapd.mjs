// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A real OpenLDAP server on loopback. Like Active Directory, it reports success for a bind with an empty password.
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { freePorts, root, until } from '../../e2e/harness/chain.mjs';

export const SERVICE_DN = 'cn=hanse,dc=example', SERVICE_PASSWORD = 'service pässword #1';
export const PEOPLE = 'ou=people,dc=example', GROUPS = 'ou=groups,dc=example';
export const ldapPassword = uid => `ldap pässword of ${uid}`;
export const dnOf = uid => `cn=${uid}\\, Test,${PEOPLE}`;
const MEMBERS = { 'admins': ['ada'], 'Developers\\, EMEA': ['dev', 'ada'], 'staff': ['vera', 'dev', 'ada', 'twin', 'o(hara)*', 'leaver'], 'visitors': ['nora'] };

// Like an Active Directory user, Paula belongs only to her primary group, which does not list her.
const DOMAIN_USERS = 'cn=Domain Users,dc=example', DOMAIN_SID = '010500000000000515000000a1b2c3d4002a28295c000000';
const sid = relativeId => `objectSid:: ${Buffer.from(DOMAIN_SID + relativeId, 'hex').toString('base64')}`;

function ldif(referral) {
  const entry = (dn, ...lines) => `${[`dn: ${dn}`, ...lines].join('\n')}\n\n`;
  const password = text => `userPassword:: ${Buffer.from(text).toString('base64')}`;
  const groupsOf = uid => Object.keys(MEMBERS).filter(group => MEMBERS[group].includes(uid));
  const person = (name, uid, ...more) => entry(dnOf(name), 'objectClass: inetOrgPerson', ...more, `cn: ${name}, Test`, 'sn: Test', `uid: ${uid}`, password(ldapPassword(uid)),
    ...groupsOf(uid).map(group => `memberOf: cn=${group},${GROUPS}`));
  return [
    entry('dc=example', 'objectClass: domain', 'dc: example'),
    entry(SERVICE_DN, 'objectClass: person', 'cn: hanse', 'sn: hanse', password(SERVICE_PASSWORD)),
    entry(PEOPLE, 'objectClass: organizationalUnit', 'ou: people'),
    entry(GROUPS, 'objectClass: organizationalUnit', 'ou: groups'),
    entry(`ou=abroad,${PEOPLE}`, 'objectClass: referral', 'objectClass: extensibleObject', 'ou: abroad', `ref: ${referral}/ou=abroad,${PEOPLE}`),
    ...[...new Set(Object.values(MEMBERS).flat())].map(uid => person(uid, uid)),
    person('other twin', 'twin'),
    person('paula', 'paula', 'objectClass: extensibleObject', sid('50040000'), 'primaryGroupID: 513'),
    entry(DOMAIN_USERS, 'objectClass: applicationProcess', 'objectClass: extensibleObject', 'cn: Domain Users', sid('01020000')),
    entry(`cn=everyone,${GROUPS}`, 'objectClass: groupOfNames', 'cn: everyone', `member: ${DOMAIN_USERS}`),
    ...Object.entries(MEMBERS).map(([group, uids]) => entry(`cn=${group},${GROUPS}`, 'objectClass: groupOfNames', `cn: ${group.replace('\\', '')}`,
      ...uids.map(uid => `member: ${dnOf(uid)}`))),
  ].join('');
}

const configuration = (prefix, directory, tls) => `${['core', 'cosine', 'inetorgperson'].map(name => `include ${prefix}/etc/ldap/schema/${name}.schema`).join('\n')}
attributetype ( 1.2.840.113556.1.4.146 NAME 'objectSid' EQUALITY octetStringMatch SYNTAX 1.3.6.1.4.1.1466.115.121.1.40 )
attributetype ( 1.2.840.113556.1.4.98 NAME 'primaryGroupID' SYNTAX 1.3.6.1.4.1.1466.115.121.1.27 )
attributetype ( 1.2.840.113556.1.4.8 NAME 'userAccountControl' SYNTAX 1.3.6.1.4.1.1466.115.121.1.27 )
modulepath ${prefix}/usr/lib/ldap
moduleload back_mdb.so
moduleload memberof.so
allow bind_anon_dn
TLSCertificateFile ${tls.certificate}
TLSCertificateKeyFile ${tls.key}
database mdb
suffix dc=example
directory ${directory}
dbnosync
access to attrs=userPassword by anonymous auth
access to * by dn.exact="${SERVICE_DN}" read
overlay memberof
`;

/**
 * Starts slapd with its files in `directory`. `log()` returns a line for each operation that it has received.
 * @param {string} directory
 * @param {{certificate: string, key: string}} tls
 * @param {string} referral The server to which the directory refers searches for users.
 */
export async function startSlapd(directory, tls, referral) {
  const prefix = [join(root, 'build/tools'), ''].find(one => existsSync(`${one}/usr/sbin/slapd`));
  if (prefix === undefined) throw new Error('slapd is not installed. Run: ./dev setup test --all');
  const program = `${prefix}/usr/sbin/slapd`, file = join(directory, 'slapd.conf');
  const env = { ...process.env, LD_LIBRARY_PATH: ['x86_64', 'aarch64'].map(machine => `${prefix}/usr/lib/${machine}-linux-gnu`).join(':') };
  mkdirSync(directory);
  writeFileSync(file, configuration(prefix, directory, tls));
  execFileSync(program, ['-T', 'add', '-q', '-f', file], { env, input: ldif(referral) });

  const port = await freePorts(23900, 2), plainUrl = `ldap://127.0.0.1:${port}`, tlsUrl = `ldaps://127.0.0.1:${port + 1}`;
  const child = spawn(program, ['-d', 'stats', '-f', file, '-h', `${plainUrl} ${tlsUrl}`], { env, stdio: ['ignore', 'ignore', 'pipe'] });
  const ended = once(child, 'exit');
  process.on('exit', () => child.kill('SIGKILL'));
  let log = '';
  child.stderr.on('data', text => { log += text; });
  await until('slapd starts', 30_000, () => log.includes('slapd starting') || Promise.reject(new Error(log)));
  // slapd reads its database for each request, so an offline tool can change it.
  const modify = (uid, ...lines) => execFileSync(program, ['-T', 'modify', '-f', file], { env, input: `dn: ${dnOf(uid)}\nchangetype: modify\n${lines.join('\n')}\n` });
  async function stop() {
    child.kill('SIGKILL');
    await ended;
  }
  return { port, plainUrl, tlsUrl, log: () => log, modify, stop };
}
