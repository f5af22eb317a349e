<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
// A task's form, its equivalent command and the job that it starts. The node validates the values and builds the command.
import { computed, reactive, ref } from 'vue';
import { call, change } from '../api/client';
import { command } from '../api/equivalents';
import { group, status } from '../api/node';
import { useAction, useQuery } from '../api/query';
import ErrorNote from '../components/ErrorNote.vue';
import ModalDialog from '../components/ModalDialog.vue';
import SameAs from '../components/SameAs.vue';
import { visible } from '../text/format';
import { t } from '../text/language';
import { NButton } from '../ui';
import { descriptionOf, titleOf } from './catalogue';
import EnableNote from './EnableNote.vue';
import JobOutput from './JobOutput.vue';
import { presentationOf, TASKS_FOR_ALL_GROUPS } from './labels';
import TaskField from './TaskField.vue';
import type { Parameter, Task } from './tasks';

const props = defineProps<{ task: Task; initial?: Record<string, string>; button?: string }>();
const emit = defineEmits<{ finished: [] }>();
const defaultOf = (name: string): string =>
  name === 'group' && !TASKS_FOR_ALL_GROUPS.includes(props.task.name) ? group.value : '';
const fields = reactive(
  Object.fromEntries(props.task.parameters.map(({ name }) => [name, props.initial?.[name] || defaultOf(name)])),
);
const action = useAction(),
  isConfirming = ref(false),
  jobId = ref(0),
  confirmedCommand = ref('');

const labelOf = (name: string): string => presentationOf(props.task.name, name).label;
const advanced = computed(() =>
  props.task.parameters.filter(one => presentationOf(props.task.name, one.name).isAdvanced),
);
const basic = computed(() => props.task.parameters.filter(one => !advanced.value.includes(one)));
const filled = computed(() => props.task.parameters.filter(one => fields[one.name].trim()));
const uploads = computed(() => filled.value.filter(one => one.type === 'upload'));
const member = computed(() => status.value?.members.find(one => one.id === fields.node));

const valueOf = ({ name, is_list: isList }: Parameter): string | string[] =>
  isList ? fields[name].split(/[\s,，]+/).filter(Boolean) : fields[name].trim();
const values = computed(() =>
  Object.fromEntries(
    filled.value.filter(one => one.type !== 'upload' && one.type !== 'password').map(one => [one.name, valueOf(one)]),
  ),
);

async function readCommand(): Promise<string> {
  const file = uploads.value.map(one => [one.name, '']);
  const response = await call<{ arguments: string[] }>('task-command', {
    name: props.task.name,
    values: values.value,
    file,
  });
  return command(...response.arguments);
}
const preview = useQuery(readCommand, [values]);
const error = computed(() => (preview.error || action.error).replace(/^\w+(?=: )/, labelOf));

async function start(): Promise<void> {
  const confirm = isConfirming.value,
    file = uploads.value.map(one => [one.name, fields[one.name]]);
  isConfirming.value = false;
  const job = await change<{ id: number }>('start-task', {
    name: props.task.name,
    values: values.value,
    file: file.length ? file : undefined,
    password: fields.password,
    confirm,
  });
  jobId.value = job.id;
  if (fields.password) fields.password = '';
}

async function submit(): Promise<void> {
  const missing = props.task.parameters.find(one => one.is_required && !filled.value.includes(one));
  if (missing) throw new Error(t(`${labelOf(missing.name)} is required.`, `请填写${labelOf(missing.name)}。`));
  if (props.task.is_dangerous) {
    confirmedCommand.value = await readCommand();
    isConfirming.value = true;
  } else {
    await start();
  }
}
</script>

<template>
  <form class="stack" :data-task="task.name" @submit.prevent="action.run(submit)" @input="action.clear">
    <p class="faint">{{ descriptionOf(task.name) }}</p>
    <EnableNote v-if="!task.is_enabled" />
    <div v-if="basic.length" class="task-fields">
      <TaskField v-for="one in basic" :key="one.name" v-model="fields[one.name]" :task="task.name" :parameter="one" />
    </div>
    <p v-if="member" class="faint">
      {{ t(`This is the ID of ${visible(member.name)}.`, `这是 ${visible(member.name)} 的节点 ID。`) }}
    </p>
    <details v-if="advanced.length">
      <summary>{{ t('More options', '更多选项') }}</summary>
      <div class="task-fields">
        <TaskField
          v-for="one in advanced"
          :key="one.name"
          v-model="fields[one.name]"
          :task="task.name"
          :parameter="one" />
      </div>
    </details>
    <ErrorNote :error="error" />
    <SameAs v-if="!preview.error" :command="preview.value ?? '…'" is-open />
    <div v-if="task.is_enabled">
      <NButton type="primary" attr-type="submit" :disabled="action.isBusy">{{ button ?? t('Run', '执行') }}</NButton>
    </div>
  </form>
  <JobOutput v-if="jobId" :id="jobId" :key="jobId" class="item" @finished="emit('finished')" />
  <ModalDialog
    :title="titleOf(task.name) + (member ? `: ${visible(member.name)}` : '')"
    :is-open="isConfirming"
    @close="isConfirming = false">
    <p class="note warning">{{ descriptionOf(task.name) }}</p>
    <template v-for="risk in ['force', 'lose_history', 'irreversible']" :key="risk">
      <p v-if="fields[risk]" class="note error">{{ labelOf(risk) }}</p>
    </template>
    <SameAs :command="confirmedCommand" is-open />
    <div class="row">
      <NButton type="primary" :disabled="!isConfirming" @click="action.run(start)">{{ t('Confirm', '确认') }}</NButton>
      <NButton @click="isConfirming = false">{{ t('Cancel', '取消') }}</NButton>
    </div>
  </ModalDialog>
</template>

<style scoped>
.task-fields {
  display: grid;
  grid-template-columns: repeat(auto-fill, minmax(min(300px, 100%), 1fr));
  gap: 10px 16px;
}
</style>
