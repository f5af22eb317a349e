<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
// Says whether entries are missing or altered, and compares the log with a checkpoint (its head) that the reader saved.
import { computed, ref, watch } from 'vue';
import { call } from '../api/client';
import { command, folder } from '../api/equivalents';
import { session } from '../api/node';
import { useAction, useQuery } from '../api/query';
import type { Verdict } from '../api/types';
import ErrorNote from '../components/ErrorNote.vue';
import TextField from '../components/TextField.vue';
import VerdictNote from '../components/VerdictNote.vue';
import { download } from '../text/files';
import { count, visible } from '../text/format';
import { t } from '../text/language';
import { NButton } from '../ui';

interface Verification {
  is_recording: boolean;
  write_error: string;
  records: number;
  first_sequence: number;
  last_sequence: number;
  head: string;
  is_partial: boolean;
  has_head: boolean;
  dropped_events: number;
  gaps: number;
  losses: number;
  unacknowledged_loss: string;
  problem: string;
  processes: string[];
}

const props = defineProps<{ process?: string; version: number }>();
const emit = defineEmits<{ services: [names: string[]] }>();
const check = useQuery(() => call<Verification>('audit-verify', { process: props.process }), [() => props.process], {
  on: [() => props.version],
});
watch(
  () => check.value,
  verified => emit('services', verified?.processes ?? []),
);
const range = computed(() => `${count(check.value?.first_sequence)}–${count(check.value?.last_sequence)}`);
const isOnlyLoss = computed(
  () => !!check.value?.unacknowledged_loss && check.value.problem.endsWith(check.value.unacknowledged_loss),
);
const earlier = ref(''),
  comparison = useAction<Verification>([earlier, () => props.process]);
const compared = computed(() => comparison.value);
const compare = (): Promise<void> =>
  comparison.run(() => call('audit-verify', { process: props.process, head: earlier.value }));

// The notes below the verdict say what is missing.
const verdict = computed((): Partial<Verdict> => {
  const {
    is_partial: isPartial,
    first_sequence: first,
    dropped_events: dropped,
    gaps,
    write_error: error,
  } = check.value!;
  return { verdict: isPartial || first > 1 || dropped || gaps || error ? 'incomplete' : 'passed' };
});

const reason = ref(''),
  acknowledgement = useAction();
const acknowledge = (): Promise<void> =>
  acknowledgement.run(async () => {
    await call('audit-acknowledge', { process: props.process, reason: reason.value });
    reason.value = '';
    await check.reload();
  });
const saveCheckpoint = (): void =>
  download(
    `audit-checkpoint-${props.process ?? session.value?.node}-${new Date().toISOString().slice(0, 10)}.txt`,
    `${check.value!.head}\n`,
  );
</script>

<template>
  <section class="panel" data-integrity>
    <h2>{{ t('Is anything missing or altered?', '日志是否缺失或被篡改？') }}</h2>
    <ErrorNote :error="check.error" />
    <template v-if="check.value">
      <p v-if="check.value.problem" class="note error" role="alert">
        <strong>{{ t('Yes. The log has been altered or damaged.', '是。日志已被篡改或损坏。') }}</strong>
        {{
          check.value.records && !isOnlyLoss
            ? t(`Entries ${range} are intact; do not rely on later ones.`, `第 ${range} 条完好，之后的记录不可信。`)
            : ''
        }}
        {{ t('Report this to your security team:', '请向安全团队报告：') }} {{ visible(check.value.problem) }}
      </p>
      <p v-else-if="check.value.losses" class="note warning">
        {{
          t(
            `Acknowledged losses: ${count(check.value.losses)}. The remaining entries are intact. To see what was lost, search for audit.loss.`,
            `已确认的记录丢失：${count(check.value.losses)} 次。其余记录完好。搜索 audit.loss 可查看丢失的内容。`,
          )
        }}
      </p>
      <VerdictNote v-else-if="check.value.records" :of="verdict">
        <strong>{{ t(`Entries ${range} are intact.`, `第 ${range} 条记录完好。`) }}</strong>
        {{
          t(
            'Each entry contains a fingerprint of the one before it, so changing or removing one of them would show here.',
            '每条记录都包含前一条的指纹，修改或删除其中任何一条都会在此显示。',
          )
        }}
      </VerdictNote>
      <p v-else-if="check.value.is_recording" class="note warning">
        {{
          t(
            'The protected log is empty. Either nothing has happened since it was turned on, or it was deleted.',
            '受保护的日志为空：要么启用后尚无事件，要么已被删除。',
          )
        }}
      </p>
      <form v-if="check.value.unacknowledged_loss" class="row fields" @submit.prevent="acknowledge">
        <TextField
          v-model="reason"
          :label="t('What happened', '事件说明')"
          :hint="t('The log records this text with your name', '日志会记录此说明和您的名称')" />
        <NButton attr-type="submit" :disabled="!reason.trim() || acknowledgement.isBusy">{{
          t('Acknowledge the loss', '确认记录丢失')
        }}</NButton>
      </form>
      <ErrorNote :error="acknowledgement.error" />
      <p v-if="!check.value.is_recording" class="note warning">
        {{
          t(
            'This node records only actions in the console, and you would not notice a missing entry. For a protected log that also covers applications, the operator must set [rpc] access_policy.',
            '本节点只记录控制台内的操作，且无法发现记录缺失。如需受保护且涵盖应用调用的日志，运维人员须设置 [rpc] access_policy。',
          )
        }}
      </p>
      <p v-if="check.value.dropped_events" class="note warning">
        {{
          t(
            `Events that the node could not record: ${count(check.value.dropped_events)}. To see when, search for audit.dropped.`,
            `节点未能记录的事件：${count(check.value.dropped_events)} 个。搜索 audit.dropped 可查看发生时间。`,
          )
        }}
      </p>
      <p v-if="check.value.gaps" class="note warning">
        {{
          t(
            `Times that the node stopped before it had written all entries: ${count(check.value.gaps)}. To see when, search for audit.gap.`,
            `节点在写完全部记录前停止的次数：${count(check.value.gaps)}。搜索 audit.gap 可查看发生时间。`,
          )
        }}
      </p>
      <p v-if="check.value.write_error" class="note error" role="alert">
        {{ t('New entries cannot be written:', '无法写入新记录：') }} {{ visible(check.value.write_error) }}
      </p>
      <p v-if="check.value.is_partial" class="note warning">
        {{
          t(
            'The log is large, so older entries were not checked. This command checks them all:',
            '日志较大，较早的记录未校验。以下命令可校验全部记录：',
          )
        }}
        <code>{{ command('audit', 'verify', folder()) }}</code>
      </p>
      <p v-else-if="check.value.first_sequence > 1" class="note warning">
        {{
          t(
            `Entries before number ${count(check.value.first_sequence)} are not on this node. Ask the operator for the archive.`,
            `第 ${count(check.value.first_sequence)} 条之前的记录不在本节点，请向运维人员索取归档。`,
          )
        }}
      </p>
      <template v-if="check.value.is_recording || check.value.records">
        <p class="faint">
          {{
            t(
              'Anyone who controls the node’s disk could still cut off the newest entries or rewrite the whole log. To notice that, save the checkpoint away from the node, and compare it at your next visit.',
              '能控制节点磁盘的人仍可截去最新记录或重写整个日志。要发现这种情况，请将校验点保存在节点之外，并在下次查看时比对。',
            )
          }}
        </p>
        <div class="columns">
          <div v-if="check.value.head && !check.value.problem" class="row fields">
            <div class="field">
              <span>
                {{ t('Current checkpoint (head hash)', '当前校验点（链头哈希）') }}
              </span>
              <code class="wraps" data-head>{{ check.value.head }}</code>
            </div>
            <NButton @click="saveCheckpoint">{{ t('Save checkpoint', '保存校验点') }}</NButton>
          </div>
          <form class="row fields" @submit.prevent="compare">
            <TextField
              v-model="earlier"
              :label="t('Earlier checkpoint', '之前的校验点')"
              :hint="t('Paste a checkpoint that you saved', '粘贴之前保存的校验点')" />
            <NButton attr-type="submit" :disabled="!earlier.trim() || comparison.isBusy">{{
              t('Compare', '比对')
            }}</NButton>
          </form>
        </div>
        <ErrorNote :error="comparison.error" />
        <p v-if="compared?.has_head" class="note good" role="status">
          {{
            t(
              'The log matches your checkpoint: it has not been cut off or rewritten up to that entry.',
              '日志与校验点一致：截至该条记录，日志未被截断或重写。',
            )
          }}
        </p>
        <p v-else-if="compared?.problem" class="note error" role="alert">
          <strong>{{ t('The log does not match your checkpoint.', '日志与校验点不一致。') }}</strong>
          {{ visible(compared.problem) }}
        </p>
        <p v-else-if="compared" class="note warning" role="status">
          {{
            t(
              'Your checkpoint is older than the entries checked here, so it could not be compared.',
              '该校验点早于此处校验的记录，无法比对。',
            )
          }}
        </p>
      </template>
    </template>
  </section>
</template>
