<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { computed, ref } from 'vue';
import { visible } from '../text/format';
import { introduced, t } from '../text/language';
import { NButton, NInput } from '../ui';
import { nameOf, removeSection, sections, setValue, view } from './draft';
import FormField from './FormField.vue';
import type { Field, SectionKind } from './schema';

const props = defineProps<{ header: string; kind: SectionKind }>();

const values = computed(() => sections.value.get(props.header) ?? new Map<string, string>());
const known = computed(() => new Set([...props.kind.fields, ...(props.kind.more ?? [])].map(field => field.key)));
const settings = computed(() =>
  [...values.value.keys()].filter(key => !known.value.has(key)).map((key): Field => ({ key, label: [key, key] })),
);
const problem = computed(() => (view.value?.problem?.section === props.header ? view.value.problem : undefined));

const canFold = computed(() => props.kind.fields.length > 0 && Boolean(props.kind.more || props.kind.hasSettings));
const isOpen = ref(!canFold.value);
// A field that has had a value stays visible, so that it does not vanish while it is being retyped.
const seen = new Set<string>();
const fields = computed(() => {
  for (const [key, value] of values.value) if (value) seen.add(key);
  const more = props.kind.more?.filter(({ key }) => isOpen.value || seen.has(key) || problem.value?.key === key);
  return [...props.kind.fields, ...(more ?? [])];
});
const isProblemAtField = computed(() =>
  [...fields.value, ...settings.value].some(field => field.key === problem.value?.key),
);

const newKey = ref('');
function addSetting(): void {
  const key = newKey.value.trim();
  if (key && !values.value.has(key)) setValue(props.header, key, '');
  newKey.value = '';
}
</script>

<template>
  <div class="section" :class="{ item: kind.isNamed }" :data-section="header">
    <h3 v-if="kind.isNamed" class="wraps">{{ visible(nameOf(header)) }}</h3>
    <div class="stack body">
      <div v-if="fields.length + settings.length" class="grid">
        <FormField v-for="field in fields" :key="field.key" :header="header" :field="field" />
        <FormField v-for="field in settings" :key="field.key" :header="header" :field="field" is-setting>
          <NButton
            quaternary
            :aria-label="`${t('Remove', '删除')} ${field.key}`"
            @click="setValue(header, field.key, null)"
            >✕</NButton
          >
        </FormField>
      </div>
      <form v-if="kind.hasSettings && isOpen" class="row" @submit.prevent="addSetting">
        <NInput
          v-model:value="newKey"
          class="new-key"
          placeholder="SECTION.KEY"
          :input-props="{
            'aria-label': t('New setting', '新配置项'),
            'list': 'common-settings',
            'spellcheck': false,
          }" />
        <NButton attr-type="submit" :disabled="!newKey.trim()">{{ t('Add setting', '添加配置项') }}</NButton>
      </form>
      <p v-if="problem && !isProblemAtField" class="note error" data-problem>
        {{ introduced('此处配置有问题。', visible(problem.text)) }}
      </p>
    </div>
    <div class="actions">
      <NButton v-if="canFold" quaternary :aria-expanded="isOpen" @click="isOpen = !isOpen">{{
        isOpen ? t('Less', '收起') : t('More', '更多')
      }}</NButton>
      <NButton v-if="kind.isNamed" quaternary @click="removeSection(header)">{{ t('Delete', '删除') }}</NButton>
    </div>
  </div>
</template>

<style scoped>
.section {
  display: flex;
  align-items: start;
  gap: 12px;
}
h3 {
  flex: 0 0 96px;
  padding-top: 27px;
}
.body {
  flex: 1;
}
.grid {
  display: grid;
  grid-template-columns: repeat(auto-fill, minmax(min(220px, 100%), 1fr));
  gap: 10px 12px;
}
.actions {
  display: flex;
  padding-top: 21px;
}
.new-key {
  width: 260px;
  max-width: 100%;
}
@media (max-width: 800px) {
  .section {
    flex-direction: column;
    align-items: stretch;
    gap: 6px;
  }
  h3,
  .actions {
    flex: none;
    padding-top: 0;
  }
}
</style>
