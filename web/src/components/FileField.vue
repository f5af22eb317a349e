<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { useAction } from '../api/query';
import { readFilledText } from '../text/files';
import ErrorNote from './ErrorNote.vue';

/** `take` receives the file's text, `open` the file itself, and `openAll` several files. The field shows any error that they throw. */
const props = defineProps<{
  label: string;
  take?: (text: string, name: string) => unknown;
  open?: (file: File) => unknown;
  openAll?: (files: File[]) => unknown;
}>();
const action = useAction();

let reading: Promise<void> = Promise.resolve();

// A busy action ignores further runs, so choices wait their turn, and the last one wins.
function read(event: Event): void {
  const input = event.target as HTMLInputElement,
    files = [...(input.files ?? [])],
    [file] = files;
  input.value = '';
  if (!file) return;
  const open = async (): Promise<unknown> =>
    props.openAll
      ? props.openAll(files)
      : props.open
        ? props.open(file)
        : props.take?.(await readFilledText(file), file.name);
  reading = reading.then(() => action.run(open));
}
</script>

<template>
  <div class="field">
    <span>{{ label }}</span>
    <input type="file" :multiple="Boolean(openAll)" :aria-label="label" @change="read" />
    <ErrorNote :error="action.error" />
  </div>
</template>

<style scoped>
/* The input is cleared after each file, so the browser would always show "No file chosen". */
input {
  color: transparent;
}
input::file-selector-button {
  color: var(--text);
}
</style>
