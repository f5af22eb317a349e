<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { ref } from 'vue';
import { useQuery } from '../api/query';
import DataTable from '../components/DataTable.vue';
import ErrorNote from '../components/ErrorNote.vue';
import SameAs from '../components/SameAs.vue';
import VerdictNote from '../components/VerdictNote.vue';
import { count, time, visible } from '../text/format';
import { t } from '../text/language';
import { NButton } from '../ui';
import { view } from './draft';
import PlanFindings from './PlanFindings.vue';
import PlanSteps from './PlanSteps.vue';
import { run } from './run';
import { call } from './session';
import StateTag from './StateTag.vue';
import type { Observed, Process } from './types';
import { term } from './words';

const comparisons = ref(0);
const query = useQuery(async () => {
  const { status, verdict } = await call<Observed>('status', { verify: true });
  return { ...status, verdict, at: Date.now() };
}, [comparisons, () => view.value?.revision, () => run.value?.running]);
const headlineOf = (verdict: Observed['verdict']): string =>
  ({
    passed: t('The hosts match the file, and every process is ready.', '主机与部署文件一致，所有进程均已就绪。'),
    failed: t(
      'The hosts differ from the file, or a process has a problem.',
      '主机与部署文件不一致，或有进程存在问题。',
    ),
    incomplete: t('Incomplete. Not everything could be checked.', '未完成。部分内容无法检查。'),
  })[verdict];
const blocksOf = (process: Process): string =>
  process.groups
    .filter(group => !group.error)
    .map(group => `${group.id} ${count(group.block)}`)
    .join(', ');
</script>

<template>
  <div class="stack">
    <section class="panel">
      <div class="row spread">
        <NButton :loading="query.isBusy" @click="comparisons++">{{ t('Compare again', '重新比对') }}</NButton>
        <span v-if="query.value" class="faint">{{ time(query.value.at) }}</span>
      </div>
      <ErrorNote :error="query.error" />
      <template v-if="query.value">
        <VerdictNote :of="{ verdict: query.value.verdict }">{{ headlineOf(query.value.verdict) }}</VerdictNote>
        <PlanFindings :plan="query.value.plan" />
      </template>
      <SameAs command="hanse deploy status" />
    </section>
    <template v-if="query.value">
      <section v-if="query.value.plan.steps.length" class="panel">
        <div class="row spread">
          <h2>{{ t('Steps that would make the hosts match the file', '使主机与文件一致所需的步骤') }}</h2>
          <a href="#/plan">{{ t('Plan and apply', '计划与应用') }}</a>
        </div>
        <PlanSteps :steps="query.value.plan.steps" />
      </section>
      <section class="panel">
        <h2>{{ t('Processes', '进程') }}</h2>
        <DataTable
          :label="t('Processes', '进程')"
          :count="query.value.processes.length"
          :heads="[
            t('Name', '名称'),
            t('Kind', '类型'),
            t('Host', '主机'),
            t('State', '状态'),
            t('Version', '版本'),
            t('Block', '块高'),
            t('Problems', '问题'),
          ]">
          <tr v-for="process in query.value.processes" :key="process.name">
            <td>{{ process.name }}</td>
            <td>{{ term(process.kind) }}</td>
            <td>{{ process.host }}</td>
            <td><StateTag :state="process.state" /></td>
            <td class="mono">{{ visible(process.version) }}</td>
            <td>{{ visible(blocksOf(process)) }}</td>
            <td class="wraps" lang="en">
              <p v-for="(problem, i) in process.problems" :key="i">{{ visible(problem) }}</p>
            </td>
          </tr>
        </DataTable>
      </section>
    </template>
  </div>
</template>
