<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { computed } from 'vue';
import { cut, visible } from '../text/format';
import { introduced, t } from '../text/language';
import { NInput } from '../ui';
import { baseSections, headersOf, nameOf, sections, setValue, view } from './draft';
import type { Field } from './schema';

/** Clearing a field removes its key, unless it is a setting, for which an empty value has a meaning. */
const props = defineProps<{ header: string; field: Field; isSetting?: boolean }>();

const value = computed(() => sections.value.get(props.header)?.get(props.field.key) ?? '');
const original = computed(() => baseSections.value.get(props.header)?.get(props.field.key));
const problem = computed(() => {
  const found = view.value?.problem;
  return found?.section === props.header && found.key === props.field.key ? found : undefined;
});
const attributes = computed(() => ({
  'aria-label': `${props.header} ${props.field.key}`,
  'aria-invalid': problem.value?.is_error ?? false,
  'autocomplete': 'off',
  'spellcheck': false,
}));

const options = computed(() => {
  const { choices, refers } = props.field;
  const offered = refers ? ['', ...headersOf(refers).map(nameOf)] : choices;
  if (!offered) return undefined;
  const values = new Set([...offered, value.value || offered[0]]);
  return { values, selected: value.value || offered[0] };
});

function update(text: string): void {
  const isDefault = original.value === undefined && text === props.field.choices?.[0];
  const isAbsent = !props.isSetting && (isDefault || (text === '' && original.value !== ''));
  setValue(props.header, props.field.key, isAbsent ? null : text);
}
</script>

<template>
  <div class="field" :class="{ wide: field.key === 'release', changed: value !== (original ?? '') }">
    <span v-if="isSetting">
      <code class="setting">{{ visible(field.key) }}</code>
    </span>
    <span v-else>
      {{ t(...field.label) }}
      <code
        v-if="
          t(...field.label)
            .toLowerCase()
            .replace(' ', '_') !== field.key
        ">
        {{ field.key }}
      </code>
    </span>
    <div class="control">
      <select
        v-if="options"
        v-bind="attributes"
        :value="options.selected"
        @change="update(($event.target as HTMLSelectElement).value)">
        <option v-for="one in options.values" :key="one" :value="one">{{ visible(one) }}</option>
      </select>
      <NInput
        v-else
        :value="value"
        :placeholder="field.hint?.replace('e.g.', t('e.g.', '例如')) ?? ''"
        :status="problem && (problem.is_error ? 'error' : 'warning')"
        :input-props="attributes"
        @update:value="update" />
      <slot />
    </div>
    <small v-if="problem" :class="problem.is_error ? 'bad' : 'caution'" data-problem>{{
      introduced('此处配置有问题。', visible(problem.text.replace(`[${header}] `, '')))
    }}</small>
    <small v-else-if="original && value !== original" class="faint">
      {{ t('was', '原值') }} {{ visible(cut(original, 60)) }}
    </small>
  </div>
</template>

<style scoped>
.wide {
  grid-column: span 2;
}
.control {
  display: flex;
  gap: 4px;
}
select {
  flex: 1;
  min-width: 0;
}
select[aria-invalid='true'] {
  border-color: var(--bad);
}
code {
  font-size: 11.5px;
}
span > code:not(.setting) {
  margin-left: 2px;
  padding: 0 4px;
  border-radius: 4px;
  background: var(--inset);
}
.changed > span::after {
  content: ' ●';
  color: var(--link);
}
small {
  font-size: 12.5px;
  overflow-wrap: anywhere;
}
.caution {
  color: var(--warning);
}
@media (max-width: 800px) {
  .wide {
    grid-column: auto;
  }
}
</style>
