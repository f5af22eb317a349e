<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { computed, ref, watch } from 'vue';
import { RouterLink } from 'vue-router';
import { taskLink } from '../administration/tasks';
import { may } from '../api/node';
import ChoiceField from '../components/ChoiceField.vue';
import SendButton from '../components/SendButton.vue';
import TextField from '../components/TextField.vue';
import { t } from '../text/language';
import { kinds, proposalOrder } from './changes';
import { isTimed, VOTING_BLOCKS } from './committee';

const name = ref('setting'),
  typed = ref<string[]>([]),
  period = ref('');
const kind = computed(() => kinds().find(one => one.name === name.value)!);
watch(
  name,
  () => {
    typed.value = kind.value.fields.map(field => [field.choices?.[0] ?? ''].flat()[0]);
  },
  { immediate: true, flush: 'sync' },
);
</script>

<template>
  <ChoiceField
    v-model="name"
    :label="t('Proposal type', '提案类型')"
    :choices="kinds().map(one => [one.name, one.title])" />
  <form class="stack" @submit.prevent>
    <div :key="name" class="row fields">
      <template v-for="(field, i) in kind.fields" :key="i">
        <ChoiceField v-if="field.choices" v-model="typed[i]" :label="field.label" :choices="field.choices" />
        <TextField v-else v-model="typed[i]" :label="field.label" />
      </template>
      <TextField
        v-model="period"
        :label="isTimed() ? t('Voting period', '投票期限') : t('Voting period in blocks', '投票期限（区块数）')"
        :hint="isTimed() ? '7d' : String(VOTING_BLOCKS)" />
    </div>
    <p v-if="kind.note" class="faint">{{ kind.note }}</p>
    <SendButton
      :button="t('Propose and approve', '发起提案并同意')"
      :order="() => proposalOrder(kind, typed, period.trim())" />
  </form>
  <RouterLink v-if="may('admin')" :to="taskLink('proposal-new')">{{
    t('Propose with the organisation’s keys on the node', '使用节点上的机构密钥发起提案')
  }}</RouterLink>
</template>
