<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
// The verdict, with everything that qualifies it in the same box. The other notes follow.
import { computed } from 'vue';
import { count, visible } from '../text/format';
import { t } from '../text/language';
import type { Reconciliation } from './types';

const props = defineProps<{ result: Reconciliation }>();
const summary = computed(() => props.result.summary);
const qualifies = (note: string): boolean =>
  note.startsWith('In doubt') || note.startsWith('The rules have no [amount]');
const tone = computed(() => {
  if (summary.value.differences !== 0 || summary.value.doubts !== 0) return 'error';
  return props.result.is_currency_checked ? 'good' : 'warning';
});
</script>

<template>
  <div class="note stack" :class="tone" role="status" data-verdict>
    <p>
      <strong>
        <template v-if="summary.doubts">{{ t('The result is in doubt.', '结果存疑。') }}</template>
        {{ t('Differences:', '差异数：') }} {{ count(summary.differences) }}
      </strong>
    </p>
    <p v-for="note in summary.notes.filter(qualifies)" :key="note" lang="en">{{ visible(note) }}</p>
    <p v-if="!result.is_currency_checked">
      {{
        t(
          'The currency was not checked, so dollars would match euros. Enter the token’s currency in the form, or set [amount] currency in the rules.',
          '未核对币种，因此美元也会与欧元匹配。请在表单中填写代币币种，或在规则中设置 [amount] currency。',
        )
      }}
    </p>
    <p v-if="!summary.is_completeness_checked">
      {{
        t(
          'Completeness was not checked: no balances show that the file has every entry.',
          '未核对完整性：没有余额可证明文件包含全部记录。',
        )
      }}
    </p>
  </div>
  <p v-for="note in summary.notes.filter(one => !qualifies(one))" :key="note" class="note" lang="en">
    {{ visible(note) }}
  </p>
</template>
