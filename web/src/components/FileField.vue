<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { useAction } from '../api/query';
import { readText } from '../text/files';
import ErrorNote from './ErrorNote.vue';

/** `take` receives the file's text, `open` the file itself, and `openAll` several files. The field shows any error that they throw. */
const props = defineProps<{
  label: string;
  take?: (text: string, name: string) => unknown;
  open?: (file: File) => unknown;
  openAll?: (files: File[]) => unknown;
}>();
const action = useAction();

async function read(event: Event): Promise<void> {
  const input = event.target as HTMLInputElement,
    files = [...(input.files ?? [])],
    [file] = files;
  if (file && props.openAll) await action.run(async () => props.openAll?.(files));
  else if (file)
    await action.run(async () => (props.open ? props.open(file) : props.take?.(await readText(file), file.name)));
  input.value = '';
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
