<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import ChoiceField from '../components/ChoiceField.vue';
import { t } from '../text/language';
import { useQueryParameter } from './filters';

defineProps<{ hasDirection?: boolean; hasStatus?: boolean }>();
const [direction, status, since, until] = ['direction', 'status', 'since', 'until'].map(useQueryParameter);
</script>

<template>
  <div class="row fields filters">
    <ChoiceField
      v-if="hasDirection"
      v-model="direction"
      :label="t('Direction', '方向')"
      :choices="[
        ['', t('All', '全部')],
        ['in', t('Incoming', '转入')],
        ['out', t('Outgoing', '转出')],
      ]" />
    <ChoiceField
      v-if="hasStatus"
      v-model="status"
      :label="t('Result', '结果')"
      :choices="[
        ['', t('All', '全部')],
        ['success', t('Successful', '成功')],
        ['failed', t('Unsuccessful', '失败')],
      ]" />
    <label class="field">
      <span>
        {{ t('First day', '开始日期') }}
      </span>
      <input v-model="since" type="date" max="9999-12-31" />
    </label>
    <label class="field">
      <span>
        {{ t('Last day', '结束日期') }}
      </span>
      <input v-model="until" type="date" max="9999-12-31" />
    </label>
    <slot />
  </div>
  <p v-if="until && since > until" class="note warning">
    {{ t('The first day is after the last day.', '开始日期晚于结束日期。') }}
  </p>
</template>

<style scoped>
.filters > .field {
  flex: 0 1 150px;
}
</style>
