<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import DataTable from '../components/DataTable.vue';
import { visible } from '../text/format';
import { t } from '../text/language';
import StateTag from './StateTag.vue';
import type { Step } from './types';
import { hostLabel } from './words';

defineProps<{ steps: Step[] }>();
</script>

<template>
  <DataTable
    :label="t('Steps', '步骤')"
    :count="steps.length"
    :heads="['#', t('Effect', '操作'), t('Host', '主机'), t('Process', '进程'), t('Step', '步骤')]"
    :empty="t('Nothing to do.', '无需任何操作。')">
    <tr v-for="(step, i) in steps" :key="i" :data-action="step.action">
      <td class="faint">{{ i + 1 }}</td>
      <td><StateTag :state="step.action" /></td>
      <td>{{ hostLabel(step.host) }}</td>
      <td>{{ visible(step.process) }}</td>
      <td class="wraps step" lang="en">
        {{ visible(step.summary) }}
        <p v-for="(detail, j) in step.details" :key="j" class="faint">{{ visible(detail) }}</p>
        <p v-if="step.refused" class="bad">
          <strong>{{ t('Refused:', '已拒绝：') }}</strong> {{ visible(step.obstacle) }}
        </p>
      </td>
    </tr>
  </DataTable>
</template>

<style scoped>
.step {
  width: 65%;
}
</style>
