<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { computed } from 'vue';
import ErrorNote from '../components/ErrorNote.vue';
import VerdictNote from '../components/VerdictNote.vue';
import { count, time, visible } from '../text/format';
import { t } from '../text/language';
import PlanFindings from './PlanFindings.vue';
import PlanSteps from './PlanSteps.vue';
import { appliedPlan } from './run';
import StateTag from './StateTag.vue';
import type { Progress, Run, StepName } from './types';
import { hostLabel, term } from './words';

const props = defineProps<{ run: Run }>();

const isSame = (a: StepName, b: StepName): boolean =>
  a.host === b.host && a.process === b.process && a.summary === b.summary;
const seconds = (ms: number): string => `${count(ms / 1000, 1)} s`;

const steps = computed((): Progress[] => {
  const planned = props.run.running && appliedPlan.value?.digest === props.run.plan ? appliedPlan.value.steps : [];
  const queued = planned.filter(step => !props.run.steps.some(started => isSame(started, step)));
  return [
    ...props.run.steps,
    ...queued.map(step => ({ ...step, state: 'queued' as const, remark: '', duration_ms: 0 })),
  ];
});
const hosts = computed(() =>
  [...new Set(steps.value.map(step => step.host))].sort((a, b) => a.localeCompare(b, 'en', { numeric: true })),
);
const doneCount = computed(() => steps.value.filter(step => step.state === 'done').length);
const outcome = computed(() => (props.run.running ? 'started' : (props.run.result?.outcome ?? 'failed')));
// After a failed step, the remaining plan describes the hosts before that step, and would mislead.
const remaining = computed(() =>
  steps.value.some(step => step.state === 'failed') ? undefined : props.run.result?.remaining,
);
</script>

<template>
  <section class="panel" :data-run="run.id" :data-outcome="outcome">
    <div class="row spread">
      <h2>
        {{ term(run.goal) }} <code class="faint">{{ run.plan }}</code>
      </h2>
      <span class="faint">{{ time(run.started_ms) }} · {{ seconds(run.elapsed_ms) }}</span>
    </div>
    <template v-if="run.running">
      <progress :value="doneCount" :max="steps.length + 1" :aria-label="t('Progress', '进度')" />
      <p class="faint">{{ t('The run continues if you close this page.', '关闭此页面不会中断执行。') }}</p>
    </template>
    <p v-else-if="outcome === 'done'" class="note good" role="status">
      {{ t('Done. All processes are ready.', '已完成，所有进程均已就绪。') }}
      <template v-if="run.goal === 'rollback'">{{
        t('Now set the release in the file back to the old tarball.', '请将文件中的发布包改回旧版本。')
      }}</template>
    </p>
    <p v-else-if="outcome === 'waiting'" class="note" role="status">
      {{
        t('Plan and apply again once the other organisations have acted.', '其他机构完成操作后，请重新生成计划并应用。')
      }}
    </p>
    <VerdictNote v-else-if="run.verdict === 'incomplete'" :of="{ verdict: run.verdict }">
      {{
        t(
          'Incomplete. Plan and apply again once all hosts can be reached.',
          '未完成。所有主机均可连接后，请重新生成计划并应用。',
        )
      }}
    </VerdictNote>
    <p v-else class="note error" role="alert">
      {{
        t(
          'Failed. Fix the cause, then plan and apply again to resume.',
          '执行失败。排除原因后，重新生成计划并应用即可继续。',
        )
      }}
    </p>
    <ErrorNote :error="run.error ?? ''" />

    <div v-if="hosts.length" class="hosts">
      <div v-for="host in hosts" :key="host" class="host" :data-host="host">
        <h3>{{ hostLabel(host) }}</h3>
        <div v-for="(step, i) in steps.filter(one => one.host === host)" :key="i" class="step" :data-state="step.state">
          <span><StateTag :state="step.state" /></span>
          <div class="wraps" lang="en">
            {{ step.process && `${visible(step.process)}:` }} {{ visible(step.summary) }}
            <p v-if="step.remark" class="remark" :class="step.state === 'failed' ? 'bad' : 'faint'">
              {{ visible(step.remark, false) }}
            </p>
          </div>
          <span class="faint">{{ step.duration_ms ? seconds(step.duration_ms) : '' }}</span>
        </div>
      </div>
    </div>
    <template v-if="remaining">
      <PlanFindings :plan="remaining" />
      <PlanSteps v-if="outcome === 'failed' && remaining.steps.length" :steps="remaining.steps" />
    </template>
  </section>
</template>

<style scoped>
.hosts {
  display: grid;
  grid-template-columns: repeat(auto-fill, minmax(min(400px, 100%), 1fr));
  gap: 12px;
}
.host {
  padding: 10px 12px;
  border: 1px solid var(--line);
  border-radius: 8px;
}
.step {
  display: grid;
  grid-template-columns: 68px minmax(0, 1fr) max-content;
  gap: 6px;
  margin-top: 6px;
}
.remark {
  white-space: pre-wrap;
}
</style>
