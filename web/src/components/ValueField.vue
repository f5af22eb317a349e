<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
// The fields for one parameter of an ABI, as deep as its type nests.
import { computed } from 'vue';
import { blank, itemsOf, typeOf, type Parameter, type Typed } from '../abi/values';
import { cut, visible } from '../text/format';
import { t } from '../text/language';
import { NButton } from '../ui';
import ChoiceField from './ChoiceField.vue';
import TextField from './TextField.vue';

const props = defineProps<{ parameter: Parameter; name: string }>();
const typed = defineModel<Typed>({ required: true });

const list = computed(() => itemsOf(props.parameter));
const label = computed(() => `${cut(visible(props.name), 80)} (${cut(typeOf(props.parameter), 60)})`);
const parts = computed(() => (Array.isArray(typed.value) ? typed.value : []));
const isPlain = computed(() => !list.value && !props.parameter.components);
const hint = computed(() =>
  !isPlain.value ? '[…]' : /int/.test(props.parameter.type) ? '0' : props.parameter.type === 'string' ? '' : '0x…',
);
const partOf = (i: number): { parameter: Parameter; name: string } =>
  list.value
    ? { parameter: list.value.item, name: `${props.name}[${i}]` }
    : { parameter: props.parameter.components![i], name: `${props.name}.${props.parameter.components![i].name || i}` };

// Texts have fields that grow, and browsers submit no form from those. Shift Enter begins a line.
function submitForm(event: KeyboardEvent): void {
  if (!(event.target instanceof HTMLTextAreaElement) || event.isComposing) return;
  event.preventDefault();
  event.target.form?.querySelector<HTMLElement>('[type=submit]')?.click();
}
</script>

<template>
  <ChoiceField
    v-if="parameter.type === 'bool' && typeof typed === 'string'"
    v-model="typed"
    :label="label"
    :choices="['false', 'true']" />
  <TextField
    v-else-if="typeof typed === 'string'"
    v-model="typed"
    :label="label"
    :hint="hint"
    :type="!isPlain || /^(string|bytes)$/.test(parameter.type) ? 'textarea' : 'text'"
    @keydown.enter.exact="submitForm" />
  <fieldset v-else class="stack">
    <legend class="faint wraps">{{ label }}</legend>
    <ValueField
      v-for="(part, i) in parts"
      :key="i"
      v-bind="partOf(i)"
      :model-value="part"
      @update:model-value="typed = parts.with(i, $event)" />
    <div v-if="list" class="row">
      <template v-if="list.length === undefined">
        <NButton
          size="small"
          :aria-label="`${t('Add to', '添加到')} ${name}`"
          @click="typed = [...parts, blank(list.item)]">
          {{ t('Add', '添加') }}
        </NButton>
        <NButton size="small" :disabled="!parts.length" @click="typed = parts.slice(0, -1)">{{
          t('Remove last', '删除最后一项')
        }}</NButton>
      </template>
      <NButton size="small" @click="typed = JSON.stringify(parts)">{{ t('Edit as JSON', '以 JSON 编辑') }}</NButton>
    </div>
  </fieldset>
</template>
