<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
// A form for one method of /api/v1. Fields that stay empty are left out, so they keep their stored values.
// The slot shows the answer, until the user edits the form.
import { computed, reactive, ref, watch } from 'vue';
import { change, type Arguments } from '../api/client';
import { consoleCommand, request } from '../api/equivalents';
import { useAction } from '../api/query';
import { t } from '../text/language';
import { NButton } from '../ui';
import ChoiceField from './ChoiceField.vue';
import ErrorNote from './ErrorNote.vue';
import SameAs from './SameAs.vue';
import TextField from './TextField.vue';

export interface FormField {
  name: string;
  label: string;
  hint?: string;
  first?: string;
  choices?: (string | string[])[];
  type?: 'password' | 'textarea';
  when?: (values: Record<string, string>) => boolean;
}

const props = defineProps<{
  method: string;
  fields: FormField[];
  button: string;
  fixed?: Arguments;
  command?: (given: Arguments) => string;
  stored?: (name: string) => object | undefined; // Finds the record that the form would change.
}>();
const emit = defineEmits<{ done: [sent: Arguments] }>();

const initialOf = (field: FormField): string => field.first ?? [field.choices?.[0] ?? ''].flat()[0];
const values = reactive(Object.fromEntries(props.fields.map(field => [field.name, initialOf(field)])));

const record = computed(() => props.stored?.(values.name.trim()) as Record<string, string> | undefined);
// A field that is never empty shows the stored value until the user edits it. Its default would change the record.
const edited = new Set<string>();
watch(record, stored => {
  for (const field of props.fields)
    if (initialOf(field) && !edited.has(field.name))
      values[field.name] = String(stored?.[field.name] ?? initialOf(field));
});
const shown = computed(() => props.fields.filter(field => field.when?.(values) ?? true));
// These apply to the stored record, but not to what it becomes.
const dropped = computed(() =>
  props.fields.filter(field => record.value && field.when?.(record.value) && !field.when(values)),
);
const given = computed(() => ({
  ...props.fixed,
  ...Object.fromEntries(dropped.value.map(field => [field.name, ''])),
  ...Object.fromEntries(shown.value.map(field => [field.name, values[field.name] || undefined])),
}));
// The form changes some values itself after it is sent, so only the user's edits count as a change of inputs.
const editCount = ref(0);
const action = useAction<{ answer: unknown; given: Arguments }>([editCount, () => JSON.stringify(props.fixed)]);

function noteEdit(name: string): void {
  edited.add(name);
  editCount.value++;
}

const submit = (): Promise<void> =>
  action.run(async () => {
    const sent = given.value,
      answer = await change(props.method, sent);
    emit('done', sent);
    for (const field of props.fields) if (field.type === 'password') values[field.name] = '';
    edited.clear();
    return { answer, given: sent };
  });
</script>

<template>
  <form class="stack" :aria-label="button" @submit.prevent="submit">
    <div class="row fields">
      <template v-for="field in shown" :key="field.name">
        <ChoiceField
          v-if="field.choices"
          v-model="values[field.name]"
          :label="field.label"
          :choices="field.choices"
          @change="noteEdit(field.name)" />
        <TextField
          v-else
          v-model="values[field.name]"
          :label="field.label"
          :hint="field.hint"
          :type="field.type"
          :autocomplete="field.type === 'password' ? 'new-password' : 'off'"
          @update:model-value="noteEdit(field.name)" />
      </template>
      <NButton type="primary" attr-type="submit" :disabled="action.isBusy">{{ button }}</NButton>
    </div>
    <ErrorNote :error="action.error" />
    <slot v-if="action.value" v-bind="action.value">
      <p class="good" role="status">{{ t('Done.', '操作成功。') }}</p>
    </slot>
    <SameAs :command="command?.(given) ?? consoleCommand(method, given)" :request="request(method, given)" />
  </form>
</template>
