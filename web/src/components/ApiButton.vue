<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
// A button for one method of /api/v1, which asks before it acts.
import { ref } from 'vue';
import { change, type Arguments } from '../api/client';
import { consoleCommand, request } from '../api/equivalents';
import { useAction } from '../api/query';
import { visible } from '../text/format';
import { t } from '../text/language';
import { NButton } from '../ui';
import ErrorNote from './ErrorNote.vue';
import ModalDialog from './ModalDialog.vue';
import SameAs from './SameAs.vue';

const props = defineProps<{
  method: string;
  given: Arguments;
  button: string;
  subject: string;
  command?: string;
  success?: string;
}>();
const emit = defineEmits<{ open: []; done: [] }>();
const isOpen = ref(false),
  action = useAction([() => JSON.stringify(props.given)]);

function open(): void {
  action.clear();
  isOpen.value = true;
  emit('open');
}

const act = (): Promise<void> =>
  action.run(async () => {
    await change(props.method, props.given).finally(() => emit('done'));
    isOpen.value = Boolean(props.success);
  });
</script>

<template>
  <NButton size="small" :aria-label="`${button}: ${subject}`" @click="open">{{ button }}</NButton>
  <ModalDialog :title="`${button}: ${visible(subject)}`" :is-open="isOpen" @close="isOpen = false">
    <slot />
    <SameAs :command="command ?? consoleCommand(method, given)" :request="request(method, given)" is-open />
    <ErrorNote :error="action.error" />
    <p v-if="action.isDone && success" class="note good" role="status">{{ success }}</p>
    <div class="row">
      <NButton type="primary" :disabled="action.isBusy" @click="act">{{ button }}</NButton>
      <NButton @click="isOpen = false">{{ t('Close', '关闭') }}</NButton>
    </div>
  </ModalDialog>
</template>
