<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { computed, ref } from 'vue';
import { parseAbi } from '../abi/coding';
import { forgetAbis } from '../abi/contracts';
import { call } from '../api/client';
import { consoleCommand, request } from '../api/equivalents';
import { callGroup, group, may } from '../api/node';
import { useAction, useQuery } from '../api/query';
import { messageOf, visible } from '../text/format';
import { t } from '../text/language';
import { NButton } from '../ui';
import ErrorNote from './ErrorNote.vue';
import FileField from './FileField.vue';
import SameAs from './SameAs.vue';
import TextField from './TextField.vue';

const props = defineProps<{ address: string }>();
const emit = defineEmits<{ saved: [] }>();
const abi = ref(''),
  source = ref(''),
  action = useAction();

useQuery(async () => {
  const saved = await callGroup<{ abi: string; source: string }>('contract', {
    address: props.address,
    with_source: true,
  });
  abi.value ||= saved.abi;
  source.value ||= saved.source;
});

const read = computed(() => {
  try {
    return {
      given: {
        group: group.value,
        address: props.address,
        abi: parseAbi(abi.value),
        source: source.value || undefined,
      },
    };
  } catch (error) {
    return { error: `ABI: ${messageOf(error)}` };
  }
});

const save = (): Promise<void> =>
  action.run(async () => {
    if (!read.value.given) throw new Error(read.value.error);
    await call('save-contract', read.value.given);
    forgetAbis();
    emit('saved');
  });
</script>

<template>
  <template v-if="may('developer')">
    <TextField v-model="abi" :label="t('ABI or compiler artifact (JSON)', 'ABI 或编译产物（JSON）')" type="textarea" />
    <div class="row">
      <FileField :label="t('Import ABI', '导入 ABI')" :take="text => (abi = text)" />
      <FileField
        :label="t('Attach source code without verifying it', '附加源码（不验证）')"
        :take="text => (source = text)" />
    </div>
    <div>
      <NButton type="primary" :disabled="action.isBusy" @click="save">{{ t('Save ABI', '保存 ABI') }}</NButton>
    </div>
    <ErrorNote :error="action.error" />
    <SameAs
      v-if="read.given"
      :command="consoleCommand('save-contract', read.given)"
      :request="request('save-contract', read.given)" />
  </template>
  <pre v-else tabindex="0">{{ visible(abi) || t('No ABI has been saved.', '尚未保存 ABI。') }}</pre>
  <template v-if="source">
    <p class="faint">
      {{
        t(
          'Unverified source code: it was uploaded by a user and has not been checked against the deployed bytecode.',
          '源码未经验证：由用户上传，未与链上字节码比对。',
        )
      }}
    </p>
    <pre tabindex="0">{{ visible(source, false) }}</pre>
  </template>
</template>
