// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The wall clock of all processes that this script starts from now on. The script's own clock does not change.
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const kDayMs = 86_400_000;

export class Clock {
  day = 0;
  #file;

  constructor(directory) {
    const library = join(directory, 'clock.so');
    execFileSync('cc', ['-O1', '-shared', '-fPIC', '-o', library, fileURLToPath(new URL('clock.c', import.meta.url))]);
    this.#file = join(directory, 'clock');
    writeFileSync(this.#file, Buffer.alloc(8));
    // FAKETIME tells the certificate commands that the date is deliberate.
    Object.assign(process.env, { LD_PRELOAD: library, HANSE_CLOCK_FILE: this.#file, FAKETIME: 'ageing' });
  }

  get nowMs() { return Date.now() + this.day * kDayMs; }
  dayOf(date) { return Math.round((Date.parse(date) - Date.now()) / kDayMs); }

  advanceTo(day) {
    this.day = Math.max(this.day, day);
    writeFileSync(this.#file, new Uint8Array(BigInt64Array.of(BigInt(this.day * 86_400)).buffer), { flag: 'r+' });
  }
}
