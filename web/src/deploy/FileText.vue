<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { computed } from 'vue';
import { draft, setText, view } from './draft';

const text = computed(() => (draft.value.edits.length === 0 ? draft.value.text : undefined) ?? view.value?.text ?? '');
const lineCount = computed(() => text.value.split('\n').length);
</script>

<template>
  <div class="editor mono">
    <div class="numbers" aria-hidden="true">
      <div v-for="number in lineCount" :key="number" :data-problem="number === view?.problem?.line || undefined">
        {{ number }}
      </div>
    </div>
    <textarea
      :value="text"
      :rows="lineCount + 1"
      wrap="off"
      spellcheck="false"
      aria-label="deploy.ini"
      @input="setText(($event.target as HTMLTextAreaElement).value)" />
  </div>
</template>

<style scoped>
.editor {
  position: relative;
  display: flex;
  border: 1px solid var(--line);
  border-radius: 10px;
  background: var(--panel);
  line-height: 20px;
}
.numbers {
  min-width: 48px;
  padding: 10px;
  border-right: 1px solid var(--line);
  color: var(--faint);
  text-align: right;
}
[data-problem] {
  color: var(--bad);
  font-weight: 700;
}
[data-problem]::before {
  content: '';
  position: absolute;
  inset-inline: 0;
  height: 20px;
  background: var(--bad);
  opacity: 0.12;
  pointer-events: none;
}
textarea {
  flex: 1;
  min-width: 0;
  padding: 10px;
  overflow-y: hidden;
  border: 0;
  background: none;
  color: inherit;
  font: inherit;
  resize: none;
}
</style>
