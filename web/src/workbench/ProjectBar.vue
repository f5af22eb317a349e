<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import ChoiceField from '../components/ChoiceField.vue';
import ErrorNote from '../components/ErrorNote.vue';
import { t } from '../text/language';
import { NButton } from '../ui';
import { hasUnsavedFiles, projects } from './file-store';
import { sourceFiles } from './projects';
import PromptButton from './PromptButton.vue';
import { createProject, deleteProject, files, project } from './workspace';
import { downloadZip } from './zip';

const save = (): void => downloadZip(`${project.value}.zip`, sourceFiles({ sources: Object.fromEntries(files.value) }));
</script>

<template>
  <div class="row fields">
    <ChoiceField
      v-model="project"
      :label="t('Project (saved in this browser as you type)', '项目（自动保存在本浏览器）')"
      :choices="projects.map(name => [name, name])" />
    <PromptButton :button="t('New project', '新建项目')" :act="createProject" />
    <NButton size="small" @click="save">{{ t('Download project', '下载项目') }}</NButton>
    <PromptButton
      :button="t('Delete project', '删除项目')"
      :act="deleteProject"
      :warning="
        t(
          `Delete ${project} and all its files? You cannot undo this.`,
          `删除 ${project} 及其全部文件？此操作无法撤销。`,
        )
      " />
  </div>
  <ErrorNote
    v-if="hasUnsavedFiles"
    :error="
      t(
        'Your changes are not saved, because the browser\'s storage is full. Download the project, or delete files that you no longer need.',
        '浏览器存储空间已满，更改未保存。请下载项目，或删除不再需要的文件。',
      )
    " />
</template>
