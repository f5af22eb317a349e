// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The open project and file, and the actions on them. No action overwrites a file. A project exists while it has files.
import { computed, ref, watch } from 'vue';
import { t } from '../text/language';
import { templates } from './compiler';
import { filesOf, hasUnsavedFiles, projects, removeFile, writeFile } from './file-store';

const FIRST_PROJECT = 'default',
  OPEN_KEY = 'workbench-open';
const EMPTY_SOURCE = '// SPDX-License-Identifier: UNLICENSED\npragma solidity ^0.8.24;\n\n';
const NAME = /^[\p{L}\p{N}_@][\p{L}\p{M}\p{N} ()_@.+-]*$/u,
  NAME_SIZE_MAX = 200;

const [lastProject = '', lastFile = ''] = localStorage.getItem(OPEN_KEY)?.split('\n') ?? [];
const chosenProject = ref(lastProject),
  chosenFile = ref(lastFile);

export const project = computed({
  get: () =>
    projects.value.includes(chosenProject.value) ? chosenProject.value : (projects.value[0] ?? FIRST_PROJECT),
  set: name => {
    chosenProject.value = name;
  },
});
export const files = computed(() => filesOf(project.value));
export const file = computed({
  get: () => (files.value.has(chosenFile.value) ? chosenFile.value : ([...files.value.keys()][0] ?? 'Contract.sol')),
  set: name => {
    chosenFile.value = name;
  },
});
export const text = computed({
  get: () => files.value.get(file.value) ?? '',
  set: content => writeFile(project.value, file.value, content),
});

function checkName(name: string): void {
  if (!name.split('/').every(part => NAME.test(part)))
    throw new Error(
      t(
        'Use letters, digits, spaces and _ - . / in the name, and start it with a letter or digit.',
        '名称只能包含字母、数字、空格和 _ - . /，且须以字母或数字开头。',
      ),
    );
  if (new TextEncoder().encode(name).length > NAME_SIZE_MAX)
    throw new Error(t(`The name exceeds ${NAME_SIZE_MAX} bytes.`, `名称超过 ${NAME_SIZE_MAX} 字节。`));
}

function unusedFileName(typed: string): string {
  const name = `${typed.trim().replace(/\.sol$/i, '')}.sol`;
  checkName(name);
  if (files.value.has(name)) throw new Error(t(`${name} already exists.`, `${name} 已存在。`));
  return name;
}

/** Adds a file and opens it. If another text has that name, the new file gets a number. Returns the name. */
export function addFile(wanted: string, content: string): string {
  let name = wanted;
  for (let copy = 2; (files.value.get(name) ?? content) !== content; copy++)
    name = `${wanted.replace(/\.sol$/i, '')}-${copy}.sol`;
  writeFile(project.value, name, content);
  return (file.value = name);
}

export function createFile(typed: string): void {
  addFile(unusedFileName(typed), EMPTY_SOURCE);
}

export function renameFile(typed: string): void {
  const oldName = file.value;
  if (typed.trim() === oldName) return;
  addFile(unusedFileName(typed), text.value);
  removeFile(project.value, oldName);
}

export function createProject(typed: string): void {
  const name = typed.trim();
  if (projects.value.includes(name)) throw new Error(t(`${name} already exists.`, `${name} 已存在。`));
  addProject(name, [['Contract.sol', EMPTY_SOURCE]]);
}

/** Adds a project and opens it. If the name is taken, the new project gets a number. */
export function addProject(wanted: string, sources: [string, string][]): void {
  checkName(wanted);
  let name = wanted;
  for (let copy = 2; projects.value.includes(name); copy++) name = `${wanted}-${copy}`;
  for (const [path, content] of sources) writeFile(name, path, content);
  project.value = name;
}

export const deleteFile = (): void => removeFile(project.value, file.value);

export function deleteProject(): void {
  const name = project.value;
  for (const one of filesOf(name).keys()) removeFile(name, one);
}

// Migration: earlier releases kept a single file under this key.
function migrateDraft(): void {
  const draft: { name: string; text: string } | null = JSON.parse(localStorage.getItem('draft') ?? 'null');
  if (!draft) return;
  addFile(draft.name.trim() || 'Contract.sol', draft.text);
  if (!hasUnsavedFiles.value) localStorage.removeItem('draft');
}

// Pins the selection, so that a file which another tab adds does not take the place of the open one.
function rememberSelection(): void {
  [chosenProject.value, chosenFile.value] = [project.value, file.value];
  try {
    localStorage.setItem(OPEN_KEY, `${project.value}\n${file.value}`);
  } catch {
    /* With full storage, the next visit opens another file. */
  }
}

migrateDraft();
if (!projects.value.length) addFile('Greeter.sol', templates.get('Greeter.sol')!);
watch([project, file], rememberSelection, { immediate: true });
