<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
// The verdict, with everything that qualifies it in the same box. The other notes follow.
import { computed } from 'vue';
import VerdictNote from '../components/VerdictNote.vue';
import { count, visible } from '../text/format';
import { t } from '../text/language';
import type { Reconciliation } from './types';

const props = defineProps<{ result: Reconciliation }>();
const summary = computed(() => props.result.summary);
const qualifies = (note: string): boolean => note.startsWith('The rules have no [amount]');
const notes = computed(() => summary.value.notes.filter(note => !note.startsWith('In doubt')));
</script>

<template>
  <VerdictNote :of="summary" class="stack">
    <p>
      <strong>
        <template v-if="summary.unchecked.length">{{ t('The result is in doubt.', '结果存疑。') }}</template>
        {{ t('Differences:', '差异数：') }} {{ count(summary.differences) }}
      </strong>
    </p>
    <p v-for="note in notes.filter(qualifies)" :key="note" lang="en">{{ visible(note) }}</p>
    <p v-if="!summary.is_completeness_checked">
      {{
        t(
          'Completeness was not checked: no balances show that the file has every entry.',
          '未核对完整性：没有余额可证明文件包含全部记录。',
        )
      }}
    </p>
  </VerdictNote>
  <p v-for="note in notes.filter(one => !qualifies(one))" :key="note" class="note" lang="en">
    {{ visible(note) }}
  </p>
</template>
