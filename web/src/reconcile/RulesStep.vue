<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import FileField from '../components/FileField.vue';
import TextField from '../components/TextField.vue';
import { visible } from '../text/format';
import { t } from '../text/language';
import { readFiles, type NamedFile } from './types';

const text = defineModel<string>({ required: true });
const lookups = defineModel<NamedFile[]>('lookups', { required: true });

async function openLookups(files: File[]): Promise<void> {
  lookups.value = await readFiles(files);
}
</script>

<template>
  <section class="panel">
    <h2>{{ t('2. Rules', '2. 规则') }}</h2>
    <p class="faint">
      {{
        t(
          'The rules of “hanse reconcile”. This node and the selected group replace their [source].',
          '即“hanse reconcile”的规则文件。其中的 [source] 将替换为本节点和当前群组。',
        )
      }}
    </p>
    <div class="row fields">
      <FileField :label="t('Rules file', '规则文件')" :take="given => (text = given)" />
      <FileField :label="t('Lookup tables, if any', '对照表（可选）')" :open-all="openLookups" />
    </div>
    <p v-if="lookups.length" class="wraps">
      {{ t('Lookup tables:', '对照表：') }} {{ visible(lookups.map(([name]) => name).join(', ')) }}
    </p>
    <TextField v-model="text" type="textarea" :label="t('Or paste the rules', '或粘贴规则')" />
  </section>
</template>
