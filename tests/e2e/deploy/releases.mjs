// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The tarballs that the tests deploy. Each is packed once per run.
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { releasedProgram } from '../../released/program.mjs';
import { hanse, root } from '../harness/chain.mjs';

function pack(name, program, ...options) {
  const file = join(tmpdir(), `${name}.tar.gz`);
  if (!existsSync(file)) execFileSync(join(root, 'tests/e2e/deploy/make-release'), [program, file, ...options]);
  return file;
}

// The binary under test.
export const currentRelease = () => pack('current', hanse);

// The same binary in a tarball with another digest.
export const nextRelease = () => pack('next', hanse, '--mark', 'next');

/**
 * The binary of an earlier commit. The first call on a machine builds it.
 * @param {string} commit
 */
export const oldRelease = commit => pack(commit, releasedProgram(commit));

/**
 * A release whose binary is a shell script. `cases` are branches of a `case` statement on its first two arguments; it
 * passes other commands on to `installed`, the path of a working binary on the hosts.
 * @param {string} name
 * @param {string} installed
 * @param {string} cases
 */
export function scriptedRelease(name, installed, cases) {
  const script = join(tmpdir(), `${name}.sh`);
  writeFileSync(script, `#!/bin/sh\ncase "$1 $2" in\n${cases}\nesac\nexec ${installed} "$@"\n`, { mode: 0o755 });
  return pack(name, script, '--version', name);
}

/** @param {string} file */
export const digestOf = file => createHash('sha256').update(readFileSync(file)).digest('hex');

/**
 * The name of the directory into which a host unpacks this tarball.
 * @param {string} file
 */
export const releaseId = file => digestOf(file).slice(0, 16);
