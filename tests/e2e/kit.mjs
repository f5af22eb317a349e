#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The developer kit, used from an installed package outside the checkout. Projects download their own dependencies.
//   --stages a,b    the stages to run (default: all)
//   --skip a,b      the stages to leave out
//   --prefix DIR    use the package that is installed in DIR, such as /usr (default: install this build temporarily)
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';
import { hanse, option, root } from './harness/chain.mjs';
import { scenario } from './harness/runner.mjs';
import { selectStages } from './harness/stages.mjs';
import { openWorkspace } from './kit/workspace.mjs';

const kStages = ['compile', 'library', 'typescript', 'fabric', 'supply-chain', 'confidential', 'java', 'gradle', 'rust'];
const kInstall = 'import pathlib, sys, staging; staging.stage_program(pathlib.Path(sys.argv[1]), staging.THIS)';

const stages = selectStages(kStages);

const directory = mkdtempSync(join(tmpdir(), 'hanse-kit-'));
process.on('exit', () => rmSync(directory, { recursive: true, force: true }));
writeFileSync(join(directory, 'package.json'), '{}');   // Many home directories have one, above the installation.
const prefix = option('prefix', '') || join(directory, 'usr');
if (!option('prefix', '')) {
  const env = { ...process.env, HANSE_PRESET: relative(join(root, 'build'), dirname(hanse)) };
  execFileSync('python3', ['-B', '-c', kInstall, prefix], { cwd: join(root, 'packaging'), env });
}

for (const stage of stages) {
  const { default: check } = await import(`./kit/${stage}.mjs`);
  await scenario(stage, () => check(openWorkspace(join(directory, stage), prefix)));
}
