<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { computed, nextTick, ref, watch } from 'vue';
import { RouterLink, useRoute } from 'vue-router';
import { CATEGORIES, descriptionOf, titleOf } from '../administration/catalogue';
import EnableNote from '../administration/EnableNote.vue';
import JobOutput from '../administration/JobOutput.vue';
import JobState from '../administration/JobState.vue';
import TaskForm from '../administration/TaskForm.vue';
import { taskLink, useTasks, type JobSummary } from '../administration/tasks';
import { call } from '../api/client';
import { link, may, readSession } from '../api/node';
import { useQuery } from '../api/query';
import CutOffNote from '../components/CutOffNote.vue';
import DataTable from '../components/DataTable.vue';
import ErrorNote from '../components/ErrorNote.vue';
import TextField from '../components/TextField.vue';
import TimeStamp from '../components/TimeStamp.vue';
import { visible } from '../text/format';
import { t } from '../text/language';

const route = useRoute(),
  tasks = useTasks(),
  filter = ref(''),
  top = ref<HTMLElement>();
const JOBS_MAX = 20; // The node's limit.
const jobs = useQuery(async () => (may('admin') ? call<JobSummary[]>('task-jobs') : undefined), [() => may('admin')], {
  everyMs: 3_000,
});
const chosen = computed(() => tasks.value?.find(task => task.name === route.query.task));
const jobId = computed(() => Number(route.query.job));
// A link can fill in only these fields, so that it cannot set a collapsed option such as `force`.
const initial = computed(() => ({
  node: String(route.query.node ?? ''),
  group: String(route.query.group ?? ''),
  proposal: String(route.query.proposal ?? ''),
}));

function matchesFilter(task: string): boolean {
  const text = `${task} ${titleOf(task)} ${descriptionOf(task)}`.toLowerCase();
  return filter.value
    .toLowerCase()
    .split(/\s+/)
    .every(term => text.includes(term));
}

const categories = computed(() =>
  CATEGORIES.filter(category => category.applies?.() ?? true)
    .map(category => ({
      title: t(...category.title),
      tasks: (tasks.value ?? []).filter(task => task.name in category.tasks && matchesFilter(task.name)),
    }))
    .filter(category => category.tasks.length),
);

// A job may have started or stopped a group.
const refresh = (): Promise<unknown> => Promise.allSettled([jobs.reload(), readSession()]);

// The link that had the focus disappears with the previous view.
watch(
  () => route.query,
  async () => {
    await nextTick();
    top.value?.focus({ preventScroll: true });
    scrollTo(0, 0);
  },
);
</script>

<template>
  <p v-if="!may('admin')" class="note">
    {{ t('Administrative tasks require the administrator role.', '运维任务需要管理员角色。') }}
  </p>
  <div v-else ref="top" class="stack administration" tabindex="-1">
    <ErrorNote :error="tasks.error" />
    <p v-if="chosen || jobId">
      <RouterLink :to="link('administration')">← {{ t('All tasks', '全部任务') }}</RouterLink>
    </p>
    <section v-if="chosen" class="panel">
      <h2>{{ titleOf(chosen.name) }}</h2>
      <TaskForm :key="route.fullPath" :task="chosen" :initial="initial" @finished="refresh" />
    </section>
    <JobOutput v-else-if="jobId" :id="jobId" :key="jobId" class="panel" @finished="refresh" />
    <template v-else-if="tasks.value">
      <EnableNote v-if="tasks.value.some(task => !task.is_enabled)" />
      <TextField
        v-model="filter"
        :label="t('Find a task', '查找任务')"
        :hint="t('For example, backup or API key', '例如：备份、API 密钥')" />
      <p v-if="!categories.length" class="faint">{{ t('No task matches.', '没有匹配的任务。') }}</p>
      <div class="categories">
        <section v-for="category in categories" :key="category.title" class="panel">
          <h2>{{ category.title }}</h2>
          <ul>
            <li v-for="task in category.tasks" :key="task.name" class="row spread">
              <RouterLink :to="taskLink(task.name)" :title="descriptionOf(task.name)">{{
                titleOf(task.name)
              }}</RouterLink>
              <span v-if="!task.is_enabled" class="tag">{{ t('CLI only', '仅命令行') }}</span>
            </li>
          </ul>
        </section>
      </div>
      <p class="faint">
        {{
          t(
            'Tasks that stop this node or need it stopped, such as upgrading, restoring and archiving, require the CLI.',
            '升级、恢复、归档等需要停止本节点的任务，请使用命令行。',
          )
        }}
      </p>
    </template>
    <section class="panel">
      <h2>{{ t('Recent jobs', '最近的任务') }}</h2>
      <ErrorNote :error="jobs.error" />
      <DataTable
        :label="t('Recent jobs', '最近的任务')"
        :count="jobs.value?.length"
        :heads="[t('Task', '任务'), t('Status', '状态'), t('User', '用户'), t('Started', '开始时间')]"
        :empty="
          t(
            'No jobs since this node started. The audit log lists earlier ones.',
            '节点启动以来尚无任务，更早的记录见审计日志。',
          )
        ">
        <tr v-for="job in jobs.value" :key="job.id">
          <td>
            <RouterLink :to="link(`administration?job=${job.id}`)">{{ titleOf(job.task) }}</RouterLink>
          </td>
          <td><JobState :verdict="job.verdict" /></td>
          <td>{{ visible(job.user) || t('local user', '本机用户') }}</td>
          <td><TimeStamp :ms="job.started_ms" /></td>
        </tr>
      </DataTable>
      <CutOffNote v-if="jobs.value?.length === JOBS_MAX" :shown="JOBS_MAX" />
    </section>
  </div>
</template>

<style scoped>
.administration {
  outline: none;
}
.categories {
  display: grid;
  grid-template-columns: repeat(auto-fill, minmax(min(260px, 100%), 1fr));
  gap: 12px;
}
ul {
  display: grid;
  gap: 6px;
  margin: 0;
  padding: 0;
  list-style: none;
}
</style>
