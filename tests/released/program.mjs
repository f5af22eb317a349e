// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The binaries of releases.
import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';

// The only release whose binaries must work together with this build, and whose surface this build must keep.
export const kLastRelease = '0.4.0';

/**
 * Returns the path of a release's binary. The first call on a machine builds it.
 * @param {string} release a version or a commit
 */
export function releasedProgram(release = kLastRelease) {
  const build = fileURLToPath(new URL('build', import.meta.url));
  return execFileSync(build, [release], { encoding: 'utf8', stdio: ['ignore', 'pipe', 'inherit'] }).trim();
}
