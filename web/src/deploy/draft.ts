// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The unsaved changes to deploy.ini. They stay in the tab, across reloads, until they are saved or discarded. The
// server applies them to the file's bytes and validates the result.
import { computed, ref, shallowRef, watch } from 'vue';
import { messageOf } from '../text/format';
import { t } from '../text/language';
import { call, filePath, stored } from './session';
import type { Edit, FileView } from './types';

/** `revision` is that of the file when the first change was made. The edits apply to `text` if it is set. */
interface Draft {
  revision: string;
  text?: string;
  edits: Edit[];
}
type Sections = Map<string, Map<string, string>>;

const PREVIEW_DELAY_MS = 250;
const storageKey = (): string => `deploy-draft ${filePath.value}`;
const emptyDraft = (): Draft => ({ revision: '', edits: [] });

export const draft = shallowRef(emptyDraft());
export const view = shallowRef<FileView>();
export const viewError = ref('');
export const isDirty = computed(() => draft.value.edits.length > 0 || draft.value.text !== undefined);
export const isStale = computed(
  () => isDirty.value && view.value !== undefined && view.value.revision !== draft.value.revision,
);

/** The values before the form's edits, by header and key. */
export const baseSections = computed(() => {
  const sections: Sections = new Map();
  let current = new Map<string, string>();
  for (const line of view.value?.lines ?? []) {
    if ('key' in line) current.set(line.key, line.value);
    else sections.set(line.header, (current = sections.get(line.header) ?? new Map()));
  }
  return sections;
});

export const sections = computed(() => {
  const result: Sections = structuredClone(baseSections.value);
  for (const { section, key, value } of draft.value.edits) {
    if (value !== null && !result.has(section)) result.set(section, new Map());
    if (key && value !== null) result.get(section)?.set(key, value);
    else if (key) result.get(section)?.delete(key);
    else if (value === null) result.delete(section);
  }
  return result;
});

export const kindOf = (header: string): string => header.split(/\s/)[0];
export const nameOf = (header: string): string => header.slice(kindOf(header).length).trim();
export const headersOf = (kind: string): string[] =>
  [...sections.value.keys()].filter(header => kindOf(header) === kind);

let previewCount = 0,
  previewTimer: ReturnType<typeof setTimeout> | undefined;

/** Reads the file again and validates the draft. Only the latest response counts. */
export async function refreshView(): Promise<void> {
  clearTimeout(previewTimer);
  const number = ++previewCount;
  const outcome = await call<FileView>('preview', draft.value).catch(messageOf);
  if (number !== previewCount) return;
  viewError.value = typeof outcome === 'string' ? outcome : '';
  if (typeof outcome !== 'string') view.value = outcome;
}

export function restoreDraft(): Promise<void> {
  draft.value = stored(storageKey(), stored(storageKey(), emptyDraft()), sessionStorage);
  return refreshView();
}

function change(next: Partial<Draft>): void {
  draft.value = {
    ...draft.value,
    revision: isDirty.value ? draft.value.revision : (view.value?.revision ?? ''),
    ...next,
  };
  clearTimeout(previewTimer);
  previewTimer = setTimeout(refreshView, PREVIEW_DELAY_MS);
}

// Each tab keeps its own draft. A new tab starts with the last one edited, so that closing the browser loses nothing.
watch(draft, (value, before) => {
  sessionStorage.setItem(storageKey(), JSON.stringify(value));
  if (isDirty.value || localStorage.getItem(storageKey()) === JSON.stringify(before))
    localStorage.setItem(storageKey(), JSON.stringify(value));
});

/** Sets a key, or removes it if `value` is null. An edit that restores the original value is dropped. */
export function setValue(section: string, key: string, value: string | null): void {
  const edits = draft.value.edits;
  const index = edits.findIndex(edit => edit.section === section && edit.key === key);
  const isReplaced = edits.some(edit => edit.section === section && !edit.key);
  const original = (isReplaced ? undefined : baseSections.value.get(section)?.get(key)) ?? null;
  const replacement = value === original ? [] : [{ section, key, value }];
  change({ edits: index < 0 ? [...edits, ...replacement] : edits.toSpliced(index, 1, ...replacement) });
}

export function addSection(section: string): void {
  change({ edits: [...draft.value.edits, { section, key: '', value: '' }] });
}

export function removeSection(section: string): void {
  const others = draft.value.edits.filter(edit => edit.section !== section);
  change({ edits: baseSections.value.has(section) ? [...others, { section, key: '', value: null }] : others });
}

export function setText(text: string): void {
  change({ text, edits: [] });
}

/** Accepts that the draft will be saved over the version that is currently on disk. */
export function keepDraft(): void {
  change({ revision: view.value?.revision });
}

export function discardDraft(): Promise<void> {
  draft.value = emptyDraft();
  return refreshView();
}

export async function saveDraft(): Promise<void> {
  clearTimeout(previewTimer);
  previewCount++;
  try {
    view.value = await call<FileView>('save', draft.value);
    draft.value = emptyDraft();
  } catch (error) {
    await refreshView();
    // The form itself explains these two causes.
    throw isStale.value || view.value?.problem?.is_error
      ? new Error(t('The file was not saved.', '文件未保存。'))
      : error;
  }
}
