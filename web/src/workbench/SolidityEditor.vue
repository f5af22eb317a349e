<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { setDiagnostics } from '@codemirror/lint';
import { Compartment, EditorState, type Extension } from '@codemirror/state';
import { oneDarkHighlightStyle } from '@codemirror/theme-one-dark';
import { syntaxHighlighting } from '@codemirror/language';
import { solidity } from '@replit/codemirror-lang-solidity';
import { basicSetup, EditorView } from 'codemirror';
import { onBeforeUnmount, onMounted, ref, watch } from 'vue';
import { isChinese, t } from '../text/language';
import { isDark } from '../theme';
import type { Problem } from './compiler';

const props = defineProps<{ problems: Problem[]; isReadOnly?: boolean }>();
const text = defineModel<string>({ required: true });
const box = ref<HTMLElement>(),
  looks = new Compartment();
let editor: EditorView;

const look = (): Extension => [
  EditorView.contentAttributes.of({ 'aria-label': t('Solidity source', 'Solidity 源码'), 'tabindex': '0' }),
  EditorView.theme({}, { dark: isDark.value }),
  isDark.value ? syntaxHighlighting(oneDarkHighlightStyle) : [],
];

function showProblems(): void {
  const within = (place = 0): number => Math.min(place, editor.state.doc.length);
  editor.dispatch(
    setDiagnostics(
      editor.state,
      props.problems.map(one => ({
        from: within(one.from),
        to: within(one.to),
        severity: one.isError ? 'error' : 'warning',
        message: one.brief,
      })),
    ),
  );
}

onMounted(() => {
  const onChange = EditorView.updateListener.of(update => {
    if (update.docChanged) text.value = update.state.doc.toString();
  });
  editor = new EditorView({
    parent: box.value,
    doc: text.value,
    extensions: [
      basicSetup,
      solidity,
      onChange,
      EditorState.readOnly.of(props.isReadOnly),
      props.isReadOnly ? EditorView.lineWrapping : [],
      looks.of(look()),
    ],
  });
  showProblems();
});
onBeforeUnmount(() => editor.destroy());
watch([isDark, isChinese], () => editor.dispatch({ effects: looks.reconfigure(look()) }));
watch(text, () => {
  if (text.value !== editor.state.doc.toString())
    editor.dispatch({ changes: { from: 0, to: editor.state.doc.length, insert: text.value } });
});
watch(() => props.problems, showProblems);
</script>

<template>
  <div ref="box" class="editor" :class="{ fitted: isReadOnly }" />
</template>

<style scoped>
.editor {
  overflow: hidden;
  border: 1px solid var(--line);
  border-radius: 6px;
}
.editor :deep(.cm-editor) {
  height: min(62vh, 640px);
}
.fitted :deep(.cm-editor) {
  height: auto;
  max-height: 80vh;
}
.editor :deep(.cm-scroller) {
  font-family: var(--mono);
  font-size: 13px;
}
.editor :deep(.cm-gutters) {
  background: var(--inset);
  color: var(--faint);
}
.editor :deep(.cm-activeLine) {
  background: transparent;
}
:root[data-theme='dark'] .editor {
  background: #0b0f15;
}
</style>
