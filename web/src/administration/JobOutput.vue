<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
// Polls a job until it ends, and shows its output and result files.
import { shallowRef } from 'vue';
import { call } from '../api/client';
import { command } from '../api/equivalents';
import { useQuery } from '../api/query';
import ApiButton from '../components/ApiButton.vue';
import ErrorNote from '../components/ErrorNote.vue';
import SameAs from '../components/SameAs.vue';
import { download } from '../text/files';
import { visible } from '../text/format';
import { t } from '../text/language';
import { NButton } from '../ui';
import { titleOf } from './catalogue';
import JobState from './JobState.vue';
import TaskLinks from './TaskLinks.vue';
import type { Job } from './tasks';

const props = defineProps<{ id: number }>();
const emit = defineEmits<{ finished: [] }>();
const job = shallowRef<Job>();

// A finished job is not read again, because the node returns a secret output only once.
const poll = useQuery(
  async () => {
    if (job.value && job.value.state !== 'running') return;
    job.value = await call<Job>('task-job', { id: props.id });
    if (job.value.state !== 'running') emit('finished');
  },
  [],
  { everyMs: 500 },
);

const save = (name: string, base64: string): void =>
  download(
    name,
    Uint8Array.from(atob(base64), byte => byte.charCodeAt(0)),
  );
const saveOutput = ({ task, arguments: words, output }: Job): void =>
  download(`${task}.${words.includes('--csv') ? 'csv' : 'txt'}`, output ?? '');
</script>

<template>
  <div class="stack" :data-job="job?.state">
    <ErrorNote :error="poll.error" />
    <template v-if="job">
      <p class="row" role="status">
        <strong>{{ titleOf(job.task) }}</strong> <JobState :verdict="job.verdict" />{{ ' '
        }}<span class="faint">{{ visible(job.error) }}</span>
      </p>
      <pre v-if="job.output" tabindex="0" data-shows="output">{{ visible(job.output, false) }}</pre>
      <p v-else-if="job.output === null" class="faint">
        {{
          t(
            'The output can contain an API key, so only the user who started the job can see it, and only once.',
            '输出可能包含 API 密钥，仅向发起人显示一次。',
          )
        }}
      </p>
      <div v-if="job.state === 'running'" class="row">
        <span class="faint">{{ t('The job continues if you leave this page.', '离开本页后任务仍会继续。') }}</span>
        <ApiButton method="cancel-task" :given="{ id }" :button="t('Interrupt', '中断')" :subject="titleOf(job.task)">
          <p class="note warning">
            {{ t('Changes that the job has already made are not undone.', '任务已完成的修改不会撤销。') }}
          </p>
        </ApiButton>
      </div>
      <div v-else class="row">
        <NButton
          v-for="(content, name) in job.files"
          :key="name"
          size="small"
          type="primary"
          @click="save(name, content)">
          {{ t('Download', '下载') }} {{ name }}
        </NButton>
        <NButton v-if="job.output" size="small" @click="saveOutput(job)">{{ t('Save output', '保存输出') }}</NButton>
      </div>
      <TaskLinks v-if="job.task === 'client-add' && job.state === 'failed'" :tasks="['client-init']" />
      <SameAs :command="command(...job.arguments)" :is-open="job.task === 'backup'" />
    </template>
  </div>
</template>
