// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Keeps the Workbench's files in the browser's local storage. Each file has its own key, so tabs that edit different
// files do not overwrite each other.
import { computed, shallowReactive } from 'vue';

const PREFIX = 'workbench:';
const keyOf = (project: string, file: string): string => `${PREFIX}${project}\n${file}`;

const texts = shallowReactive(
  new Map<string, string>(Object.entries(localStorage).filter(([key]) => key.startsWith(PREFIX))),
);
const unsaved = shallowReactive(new Set<string>());

/** True while the browser rejects a write, usually because its storage is full. The text stays in memory. */
export const hasUnsavedFiles = computed(() => unsaved.size > 0);
export const projects = computed(() =>
  [...new Set([...texts.keys()].map(key => key.slice(PREFIX.length, key.indexOf('\n'))))].sort(),
);

export function filesOf(project: string): Map<string, string> {
  const prefix = keyOf(project, '');
  return new Map(
    [...texts.keys()]
      .filter(key => key.startsWith(prefix))
      .sort()
      .map(key => [key.slice(prefix.length), texts.get(key)!]),
  );
}

function saveAll(): void {
  for (const key of [...unsaved]) {
    try {
      localStorage.setItem(key, texts.get(key)!);
      unsaved.delete(key);
    } catch {
      /* The next change tries again. */
    }
  }
}

export function writeFile(project: string, file: string, text: string): void {
  texts.set(keyOf(project, file), text);
  unsaved.add(keyOf(project, file));
  saveAll();
}

export function removeFile(project: string, file: string): void {
  const key = keyOf(project, file);
  texts.delete(key);
  unsaved.delete(key);
  localStorage.removeItem(key);
  saveAll();
}

addEventListener('storage', ({ key, newValue }) => {
  if (!key?.startsWith(PREFIX) || unsaved.has(key)) return;
  if (newValue === null) texts.delete(key);
  else texts.set(key, newValue);
});
addEventListener('beforeunload', event => {
  if (hasUnsavedFiles.value) event.preventDefault();
});
