<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { computed } from 'vue';
import { useAction } from '../api/query';
import type { Verdict } from '../api/types';
import ErrorNote from '../components/ErrorNote.vue';
import SameAs from '../components/SameAs.vue';
import VerdictNote from '../components/VerdictNote.vue';
import { time, visible } from '../text/format';
import { t } from '../text/language';
import { NButton } from '../ui';
import { view } from './draft';
import { run } from './run';
import { call } from './session';
import StateTag from './StateTag.vue';
import type { CheckReport } from './types';

type Checked = CheckReport & Verdict & { at: number };

const checking = useAction<Checked>([() => view.value?.revision, () => run.value?.id]);
const report = computed(() => checking.value);
async function check(): Promise<Checked> {
  const { report: found, ...verdict } = await call<Verdict & { report: CheckReport }>('check');
  return { ...found, ...verdict, at: Date.now() };
}

// Findings without a host concern the whole deployment.
const subjects = computed(() =>
  [...(report.value?.hosts ?? []), { name: '', summary: '' }].flatMap(({ name, summary }) => {
    const findings = report.value?.findings.filter(finding => finding.host === name) ?? [];
    const state = findings.some(finding => finding.severity === 'error') ? 'error' : (findings[0]?.severity ?? 'ok');
    return name || findings.length ? [{ name, summary, findings, state }] : [];
  }),
);
</script>

<template>
  <div class="stack">
    <section class="panel">
      <div class="row">
        <NButton type="primary" :loading="checking.isBusy" @click="checking.run(check)">{{
          t('Check the hosts', '检查主机')
        }}</NButton>
        <span class="faint">{{
          t(
            'Checks logins, systems, clocks, ports, disks and limits. It installs the agent and starts no service.',
            '检查登录、系统、时钟、端口、磁盘和资源限制。仅安装代理程序，不启动任何服务。',
          )
        }}</span>
      </div>
      <SameAs command="hanse deploy check" />
      <ErrorNote :error="checking.error" />
    </section>
    <section v-if="report" class="panel" :data-check="report.ok">
      <div class="row spread">
        <h2 v-if="report.verdict === 'failed'">{{ t('Fix the errors before you apply', '请在应用前修复错误') }}</h2>
        <h2 v-else>{{ t('No errors found', '未发现错误') }}</h2>
        <span class="faint">{{ time(report.at) }}</span>
      </div>
      <VerdictNote v-if="report.unchecked.length" :of="report" />
      <div v-for="one in subjects" :key="one.name" class="item stack">
        <div class="row">
          <h3>{{ one.name || t('Whole deployment', '整体部署') }}</h3>
          <StateTag :state="one.state" />
          <span class="faint wraps" lang="en">{{ visible(one.summary) }}</span>
        </div>
        <div v-for="(finding, i) in one.findings" :key="i" class="note" :class="finding.severity" lang="en">
          <p>
            <strong>{{ visible(finding.subject) }}:</strong> {{ visible(finding.text) }}
          </p>
          <p v-if="finding.fix">{{ t('Fix:', '解决方法：') }} {{ visible(finding.fix) }}</p>
        </div>
      </div>
    </section>
  </div>
</template>
