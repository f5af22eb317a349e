<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { computed, ref, watch } from 'vue';
import { useAction } from '../api/query';
import ChoiceField from '../components/ChoiceField.vue';
import ErrorNote from '../components/ErrorNote.vue';
import SameAs from '../components/SameAs.vue';
import { t } from '../text/language';
import { NButton } from '../ui';
import { view } from './draft';
import PlanFindings from './PlanFindings.vue';
import PlanSteps from './PlanSteps.vue';
import { run, startRun, type Review } from './run';
import RunPanel from './RunPanel.vue';
import { call } from './session';
import type { Goal } from './types';
import { term } from './words';

const goal = ref<Goal>('apply'),
  accept = ref<string[]>([]);
// A plan is used once, and only with the options and the file that it was made for.
const planning = useAction<Review>([goal, accept, () => run.value?.id]),
  starting = useAction();
const review = computed(() => planning.value);

const goals = computed(() => [
  ['apply', t('Apply the file; running processes keep their release', '应用部署文件（运行中的进程保持当前版本）')],
  ['upgrade', t('Upgrade every process to the file’s release', '将所有进程升级到文件中的版本')],
  ['rollback', t('Roll back to the previous release', '回滚到上一个版本')],
]);
const risks = computed(() => [
  ['outage', t('Accept an outage', '接受服务中断')],
  ['version', t('Accept skipping a release or downgrading', '接受跨版本升级或降级')],
  ['outside-window', t('Ignore the upgrade window', '忽略升级时间窗')],
  ['overwrite', t('Replace what was set up by hand', '替换手动完成的配置')],
  ['data-loss', t('Accept leaving blocks behind', '接受丢弃区块')],
  ['two-primaries', t('Accept that a standby may still run', '接受备用节点可能仍在运行')],
]);
const steps = computed(() => review.value?.plan.steps ?? []);
const figures = computed(() => {
  const countOf = (action: string): number => steps.value.filter(step => step.action === action).length;
  return [
    [t('Steps', '步骤'), steps.value.length],
    [t('Reloads', '热加载'), countOf('reload')],
    [t('Restarts', '重启'), countOf('restart')],
    [t('Votes', '投票'), countOf('vote')],
  ];
});
const hasRefusal = computed(() => steps.value.some(step => step.refused));

async function makePlan(): Promise<Review> {
  const options = { goal: goal.value, accept: accept.value };
  starting.clear();
  return { ...options, ...(await call<Pick<Review, 'revision' | 'plan'>>('plan', options)) };
}

watch(
  () => view.value?.revision,
  revision => review.value && revision !== review.value.revision && planning.clear(),
);

async function start(reviewed: Review): Promise<void> {
  await starting.run(() => startRun(reviewed));
  planning.clear();
  accept.value = [];
}
</script>

<template>
  <div class="stack">
    <section class="panel">
      <form class="row fields" :inert="planning.isBusy" @submit.prevent="planning.run(makePlan)">
        <ChoiceField v-model="goal" class="goal" :label="t('Goal', '目标')" :choices="goals" />
        <NButton
          :type="review ? 'default' : 'primary'"
          attr-type="submit"
          :loading="planning.isBusy"
          :disabled="run?.running">
          {{ t('Show the plan', '生成计划') }}
        </NButton>
        <label v-for="[risk, label] in risks" :key="risk" class="risk">
          <input v-model="accept" type="checkbox" :value="risk" />
          {{ label }}
        </label>
      </form>
      <p v-if="goal === 'upgrade'" class="faint">
        {{ t('Set the new tarball first:', '请先设置新的发布包：') }}
        <a href="#/file">{{ t('Configuration', '配置') }}</a>
      </p>
      <ErrorNote :error="planning.error || starting.error" />
    </section>

    <template v-if="review">
      <dl v-if="steps.length" class="figures">
        <div v-for="[label, number] in figures" :key="label" class="panel">
          <dt>{{ label }}</dt>
          <dd>{{ number }}</dd>
        </div>
      </dl>
      <section class="panel" data-plan>
        <h2>
          {{ t('Plan', '计划') }} <code v-if="steps.length" class="faint">{{ review.plan.digest }}</code>
        </h2>
        <PlanSteps :steps="steps" />
        <PlanFindings :plan="review.plan" />
        <template v-if="steps.length">
          <div class="row">
            <NButton
              type="primary"
              :loading="starting.isBusy"
              :disabled="review.plan.errors.length > 0"
              @click="start(review)">
              {{ term(review.goal) }}
            </NButton>
            <span v-if="hasRefusal" class="bad">{{
              t('The run stops at the first refused step.', '执行将在第一个被拒绝的步骤处停止。')
            }}</span>
            <span v-else class="faint">{{
              t(
                'Nothing runs if the file or the steps have changed in the meantime.',
                '若文件或步骤在此期间发生变化，则不会执行任何操作。',
              )
            }}</span>
          </div>
          <SameAs
            :command="`hanse deploy ${review.goal} --plan ${review.plan.digest}${review.accept.map(risk => ` --accept ${risk}`).join('')}`" />
        </template>
      </section>
    </template>
    <RunPanel v-else-if="run?.id && !planning.isBusy" :run="run" />
  </div>
</template>

<style scoped>
.goal {
  flex: 0 1 420px;
}
.risk {
  flex-basis: 100%;
}
</style>
