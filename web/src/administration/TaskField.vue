<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
// The input for one parameter. Its model is text: "true" for a set flag, base64 for a file, and empty if unset.
import { computed, ref } from 'vue';
import { session } from '../api/node';
import ChoiceField from '../components/ChoiceField.vue';
import FileField from '../components/FileField.vue';
import TextField from '../components/TextField.vue';
import { readBytes, readText } from '../text/files';
import { bytes, cut, visible } from '../text/format';
import { t } from '../text/language';
import { NButton } from '../ui';
import { choiceLabel, defaultGroupLabel, presentationOf } from './labels';
import type { Parameter } from './tasks';

const props = defineProps<{ task: string; parameter: Parameter }>();
const value = defineModel<string>({ required: true });
const upload = ref({ name: '', size: 0, text: '' });
const presentation = computed(() => presentationOf(props.task, props.parameter.name));
const label = computed(
  () => presentation.value.label + (props.parameter.is_required ? t(' (required)', '（必填）') : ''),
);

const choices = computed(() => {
  const { name, type, is_required: isRequired } = props.parameter;
  const unset = (text: string): string[] => ['', isRequired ? t('Choose…', '请选择…') : text];
  if (type === 'choice')
    return [unset(t('Default', '默认')), ...props.parameter.choices.map(choice => [choice, choiceLabel(choice)])];
  if (name !== 'group' && name !== 'voting_group') return undefined;
  const groups = new Set([...(session.value?.groups ?? []).map(group => group.id), value.value].filter(Boolean));
  return [unset(defaultGroupLabel(props.task)), ...[...groups].map(id => [id, visible(id)])];
});

async function open(file: File): Promise<void> {
  value.value = '';
  if (!file.size) throw new Error(t(`${file.name} is empty`, `${file.name} 是空文件`));
  const content = await readBytes(file);
  upload.value = { name: file.name, size: file.size, text: await readText(file).catch(() => '') };
  value.value = btoa(Array.from(content, byte => String.fromCharCode(byte)).join(''));
}
</script>

<template>
  <label v-if="parameter.type === 'flag'" class="row flag">
    <input v-model="value" type="checkbox" true-value="true" false-value="" />{{ label }}
  </label>
  <div v-else-if="parameter.type === 'upload'" class="stack upload">
    <FileField :label="label" :open="open" />
    <p v-if="value" class="row wraps">
      {{ visible(upload.name) }} ({{ bytes(upload.size) }})
      <NButton size="small" @click="value = ''">{{ t('Remove', '移除') }}</NButton>
    </p>
    <pre v-if="value && upload.text" tabindex="0">{{ visible(cut(upload.text, 100_000), false) }}</pre>
  </div>
  <ChoiceField v-else-if="choices" v-model="value" :label="label" :choices="choices" />
  <TextField
    v-else
    v-model="value"
    :label="label"
    :hint="presentation.hint"
    :type="parameter.type === 'password' ? 'password' : 'text'" />
</template>

<style scoped>
.flag,
.upload {
  grid-column: 1 / -1;
  flex-wrap: nowrap;
}
</style>
