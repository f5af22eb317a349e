<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { onScopeDispose, ref, shallowRef, watch } from 'vue';
import { call, restarts, type Arguments } from '../api/client';
import { command, request } from '../api/equivalents';
import { may, session } from '../api/node';
import { useQuery, type Query } from '../api/query';
import ApiForm from '../components/ApiForm.vue';
import CutOffNote from '../components/CutOffNote.vue';
import DataTable from '../components/DataTable.vue';
import ErrorNote from '../components/ErrorNote.vue';
import SameAs from '../components/SameAs.vue';
import TextField from '../components/TextField.vue';
import { bytes, time, visible } from '../text/format';
import { t } from '../text/language';
import { NButton } from '../ui';

interface Inbox {
  items: { at_ms: number; text: string; size: number }[];
  readAt: number;
  hasGap: boolean;
  isFinal: boolean;
}

// The node's limits.
const LISTENS_FOR_MS = 10_000,
  MESSAGES_MAX = 50,
  SHOWN_BYTES_MAX = 4_096;
const typed = ref(''),
  subscription = shallowRef<{ topic: string; listener: number }>(),
  isListening = ref(false);

// Each read renews the subscription, so a hidden tab reads too. The last read ends it, and gets the last messages.
async function listen(): Promise<Inbox | undefined> {
  const before = messages.value,
    stop = !isListening.value;
  if (!subscription.value || before?.isFinal) return before;
  const items = await call<Inbox['items']>('amop-listen', { ...subscription.value, stop });
  const hasGap = before !== undefined && (before.hasGap || Date.now() - before.readAt > LISTENS_FOR_MS);
  return { items, readAt: Date.now(), hasGap, isFinal: stop };
}
const messages: Query<Inbox | undefined> = useQuery(listen, [subscription], {
  on: [isListening],
  everyMs: () => (isListening.value ? 1_000 : 0),
  whileHidden: true,
});
watch(restarts, () => {
  if (messages.value && !messages.value.isFinal) messages.value = { ...messages.value, hasGap: true };
});

function toggle(): void {
  const topic = typed.value.trim();
  if (!isListening.value && topic) subscription.value = { topic, listener: Math.floor(Math.random() * 2 ** 31) };
  isListening.value = !isListening.value && topic !== '';
}

// If this request fails, the subscription expires by itself.
function leave(): void {
  if (isListening.value) call('amop-listen', { ...subscription.value, stop: true }).catch(() => undefined);
  isListening.value = false;
}
addEventListener('pagehide', leave);
onScopeDispose(() => {
  removeEventListener('pagehide', leave);
  leave();
});

const amop = (verb: string, options: string[], ...words: unknown[]): string =>
  command('amop', verb, '--rpc', `http://${session.value?.native}`, ...options, '--', ...words.map(String));
const publishing = (given: Arguments): string =>
  amop('publish', given.all === 'true' ? ['--all'] : [], given.topic ?? 'TOPIC', given.text ?? 'TEXT');
function replyIn(published: unknown): string | undefined {
  const { answer } = published as { answer?: string };
  return answer === 'received by the console' ? t(answer, '控制台已收到') : answer;
}
</script>

<template>
  <p v-if="!may('developer')" class="note">
    {{ t('This page requires the developer role.', '此页面需要开发者角色。') }}
  </p>
  <div v-else class="columns">
    <section class="panel">
      <h2>{{ t('Subscribe', '订阅') }}</h2>
      <p class="faint">
        {{
          t(
            'Use a test topic: this page can consume unicast messages intended for your applications.',
            '单播消息可能被本页面而非业务程序接收，请使用测试专用的主题。',
          )
        }}
      </p>
      <form class="row fields" @submit.prevent="toggle">
        <TextField v-model="typed" :label="t('Subscription topic', '订阅主题')" />
        <NButton type="primary" attr-type="submit">{{
          isListening ? t('Stop', '停止') : t('Subscribe', '订阅')
        }}</NButton>
      </form>
      <SameAs :command="amop('subscribe', [], typed || 'TOPIC')" :request="request('amop-listen', { topic: typed })" />
      <ErrorNote :error="messages.error" />
      <h3 v-if="subscription" class="wraps">
        {{ visible(subscription.topic) }}
        <span v-if="messages.value?.isFinal" class="tag">{{ t('unsubscribed', '已取消订阅') }}</span>
      </h3>
      <p v-if="messages.value?.hasGap" class="note warning">
        {{ t('The subscription was interrupted, so messages may be missing.', '订阅曾中断，可能有消息遗漏。') }}
      </p>
      <DataTable
        :label="t('Messages', '消息')"
        :count="messages.value?.items.length"
        :heads="[t('Time', '时间'), t('Message', '消息'), t('Size', '大小')]"
        :empty="t('No messages yet.', '尚未收到消息。')">
        <tr v-for="(one, i) in messages.value?.items" :key="i">
          <td>{{ time(one.at_ms) }}</td>
          <td class="wraps message">
            {{ visible(one.size > SHOWN_BYTES_MAX ? one.text.replace(/\ufffd+$/, '') : one.text, false) }}
            <span v-if="one.size > SHOWN_BYTES_MAX" class="tag warning">{{ t('truncated', '已截断') }}</span>
          </td>
          <td>{{ bytes(one.size) }}</td>
        </tr>
      </DataTable>
      <CutOffNote v-if="messages.value?.items.length === MESSAGES_MAX" :shown="MESSAGES_MAX" />
    </section>
    <section class="panel">
      <h2>{{ t('Publish', '发布') }}</h2>
      <ApiForm
        v-slot="{ answer }"
        method="amop-publish"
        :button="t('Publish', '发布')"
        :command="publishing"
        :fields="[
          { name: 'topic', label: t('Topic', '主题') },
          { name: 'text', label: t('Message', '消息'), type: 'textarea' },
          {
            name: 'all',
            label: t('To', '发送给'),
            choices: [
              ['false', t('One subscriber (unicast)', '一个订阅者（单播）')],
              ['true', t('All subscribers (broadcast)', '所有订阅者（广播）')],
            ],
          },
        ]">
        <p v-if="replyIn(answer) !== undefined" class="note good" role="status">
          {{ t('Reply', '回复') }}: {{ visible(replyIn(answer)!) }}
        </p>
        <p v-else class="note" role="status">
          {{
            t(
              'The broadcast was sent. AMOP does not report whether anyone received it.',
              '广播已发出。AMOP 不会报告是否有订阅者收到。',
            )
          }}
        </p>
      </ApiForm>
    </section>
  </div>
</template>

<style scoped>
td.message {
  white-space: pre-line;
}
</style>
