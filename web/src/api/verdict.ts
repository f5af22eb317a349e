// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
import type { Verdict } from './types';

/** The class that colours a verdict. Only a complete pass is green; a missing or unknown verdict is incomplete. */
export function colourOf(given?: Partial<Verdict>): 'good' | 'warning' | 'error' {
  if (given?.verdict === 'failed') return 'error';
  return given?.verdict === 'passed' && !given.unchecked?.length ? 'good' : 'warning';
}
