// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
import { readFileSync } from 'node:fs';

const file = JSON.parse(readFileSync(new URL('../../../tests/proofs/vectors.json', import.meta.url), 'utf8'));

export const [good, bad] = [file.good, file.bad].map(list => list.map(vector => ({ ...vector, genesis: file.geneses[vector.genesis] })));
export const named = name => structuredClone(good.find(vector => vector.name === name));
