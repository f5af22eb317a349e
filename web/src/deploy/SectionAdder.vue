<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { computed, ref } from 'vue';
import { t } from '../text/language';
import { NButton, NInput } from '../ui';
import { addSection, sections } from './draft';
import type { SectionKind } from './schema';

/** With several kinds, the user chooses one. */
const props = defineProps<{ kinds: SectionKind[] }>();

const chosen = ref(''),
  name = ref('');
const entry = computed(() => props.kinds.find(one => one.kind === chosen.value) ?? props.kinds[0]);
const kind = computed(() => entry.value.kind);
const suggestion = computed(() => {
  let number = 0;
  while (sections.value.has(`${kind.value} ${kind.value}${number}`)) number++;
  return `${kind.value}${number}`;
});
const header = computed(() =>
  entry.value.isNamed ? `${kind.value} ${name.value.trim() || suggestion.value}` : kind.value,
);

function add(): void {
  addSection(header.value);
  name.value = '';
}
</script>

<template>
  <form class="row" :data-add="kinds.length > 1 ? 'other' : kind" @submit.prevent="add">
    <select
      v-if="kinds.length > 1"
      :value="kind"
      :aria-label="t('Kind', '类型')"
      @change="chosen = ($event.target as HTMLSelectElement).value">
      <option v-for="one in kinds" :key="one.kind" :value="one.kind">{{ t(...one.title) }}</option>
    </select>
    <NInput
      v-if="entry.isNamed"
      v-model:value="name"
      class="name"
      :placeholder="suggestion"
      :input-props="{ 'aria-label': t('Name', '名称'), 'spellcheck': false }" />
    <NButton attr-type="submit" :disabled="sections.has(header)">{{ t('Add', '添加') }}</NButton>
  </form>
</template>

<style scoped>
.name {
  width: 170px;
}
</style>
