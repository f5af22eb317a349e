<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { cut, visible } from '../text/format';
import { t } from '../text/language';
import type { Problem } from './compiler';
import PromptButton from './PromptButton.vue';
import { createFile, deleteFile, file, files, renameFile } from './workspace';

defineProps<{ problems: Problem[] }>();
</script>

<template>
  <div class="row spread">
    <div class="row" role="group" :aria-label="t('Files', '文件')">
      <button
        v-for="name in files.keys()"
        :key="name"
        class="tab mono wraps"
        :aria-pressed="name === file"
        @click="file = name">
        {{ cut(visible(name), 60) }}
        <span v-if="problems.some(one => one.isError && one.file === name)" class="tag error">{{
          t('error', '错误')
        }}</span>
      </button>
    </div>
    <div class="row">
      <PromptButton :button="t('New file', '新建文件')" :act="createFile" />
      <PromptButton :button="t('Rename', '重命名')" :act="renameFile" :initial="file" />
      <PromptButton
        v-if="files.size > 1"
        :button="t('Delete file', '删除文件')"
        :act="deleteFile"
        :warning="t(`Delete ${file}? You cannot undo this.`, `删除 ${file}？此操作无法撤销。`)" />
    </div>
  </div>
</template>

<style scoped>
.tab {
  padding: 5px 8px;
  border: 0;
  border-bottom: 2px solid transparent;
  background: none;
  color: var(--faint);
  cursor: pointer;
}
.tab[aria-pressed='true'] {
  border-color: var(--link);
  color: var(--text);
}
</style>
