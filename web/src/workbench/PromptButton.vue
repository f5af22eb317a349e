<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
// A button that asks for a name or, if it has a `warning`, for confirmation. The dialog shows any error that `act` throws.
import { ref } from 'vue';
import { useAction } from '../api/query';
import ErrorNote from '../components/ErrorNote.vue';
import ModalDialog from '../components/ModalDialog.vue';
import TextField from '../components/TextField.vue';
import { visible } from '../text/format';
import { t } from '../text/language';
import { NButton } from '../ui';

const props = defineProps<{ button: string; act: (name: string) => unknown; initial?: string; warning?: string }>();
const isOpen = ref(false),
  name = ref(''),
  action = useAction([name, isOpen]);

function open(): void {
  [name.value, isOpen.value] = [props.initial ?? '', true];
}

const submit = (): Promise<void> =>
  action.run(async () => {
    if (isOpen.value) await props.act(name.value); // The dialog still receives clicks while it fades out.
    isOpen.value = false;
  });
</script>

<template>
  <NButton size="small" @click="open">{{ button }}</NButton>
  <ModalDialog :title="button" :is-open="isOpen" @close="isOpen = false">
    <form class="stack" @submit.prevent="submit">
      <p v-if="warning" class="note warning">{{ visible(warning) }}</p>
      <TextField v-else v-model="name" :label="t('Name', '名称')" />
      <ErrorNote :error="action.error" />
      <div class="row">
        <NButton @click="isOpen = false">{{ t('Cancel', '取消') }}</NButton>
        <NButton type="primary" attr-type="submit">{{ warning ? t('Delete', '删除') : t('Save', '保存') }}</NButton>
      </div>
    </form>
  </ModalDialog>
</template>
