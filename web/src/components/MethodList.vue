<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { computed, reactive, ref, watch } from 'vue';
import { onlyReads, signatureOf, type Entry } from '../abi/coding';
import { cut, visible } from '../text/format';
import { t } from '../text/language';
import MethodForm from './MethodForm.vue';
import PartTurner from './PartTurner.vue';
import TextField from './TextField.vue';

const props = defineProps<{ address: string; abi: Entry[] }>();
const SIZE = 25,
  first = ref(0),
  filter = ref(''),
  opened = reactive(new Set<string>());
const all = computed(() => [
  ...new Map(props.abi.filter(one => one.type === 'function').map(one => [signatureOf(one), one])),
]);
const found = computed(() =>
  all.value.filter(([signature]) => signature.toLowerCase().includes(filter.value.trim().toLowerCase())),
);
watch(filter, () => {
  first.value = 0;
});
</script>

<template>
  <TextField v-if="all.length > 10" v-model="filter" :label="t('Filter methods', '筛选方法')" />
  <details
    v-for="[signature, entry] in found.slice(first, first + SIZE)"
    :key="signature"
    class="item"
    :data-method="entry.name"
    @toggle="opened.add(signature)">
    <summary>
      <code> {{ cut(visible(signature), 200) }} </code>{{ ' '
      }}<span class="tag" :class="{ warning: !onlyReads(entry) }">{{
        onlyReads(entry) ? t('read', '只读') : t('write', '写入')
      }}</span>
    </summary>
    <MethodForm v-if="opened.has(signature)" :address="address" :entry="entry" />
  </details>
  <PartTurner v-model="first" :total="found.length" :size="SIZE" />
</template>
