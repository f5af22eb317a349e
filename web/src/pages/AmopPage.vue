<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { ref } from 'vue';
import { call, type Arguments } from '../api/client';
import { command, request } from '../api/equivalents';
import { may, session } from '../api/node';
import { useQuery } from '../api/query';
import ApiForm from '../components/ApiForm.vue';
import DataTable from '../components/DataTable.vue';
import ErrorNote from '../components/ErrorNote.vue';
import SameAs from '../components/SameAs.vue';
import TextField from '../components/TextField.vue';
import { bytes, time, visible } from '../text/format';
import { t } from '../text/language';
import { NButton } from '../ui';

const typed = ref(''),
  topic = ref(''),
  answer = ref<string>();
const messages = useQuery(
  async () =>
    topic.value
      ? call<{ at_ms: number; text: string; size: number }[]>('amop-listen', { topic: topic.value })
      : undefined,
  [topic],
  { everyMs: 1_000 },
);
const amop = (verb: string, options: string[], ...words: unknown[]): string =>
  command('amop', verb, '--rpc', `http://${session.value?.native}`, ...options, '--', ...words.map(String));
const publishing = (given: Arguments): string =>
  amop('publish', given.all === 'true' ? ['--all'] : [], given.topic ?? 'TOPIC', given.text ?? 'TEXT');
const showAnswer = (published: unknown): void => {
  answer.value = (published as { answer?: string }).answer;
};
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
      <form class="row fields" @submit.prevent="topic = topic ? '' : typed.trim()">
        <TextField v-model="typed" :label="t('Subscription topic', '订阅主题')" />
        <NButton type="primary" attr-type="submit">{{ topic ? t('Stop', '停止') : t('Subscribe', '订阅') }}</NButton>
      </form>
      <SameAs :command="amop('subscribe', [], typed || 'TOPIC')" :request="request('amop-listen', { topic: typed })" />
      <ErrorNote :error="messages.error" />
      <DataTable
        :label="t('Messages', '消息')"
        :count="messages.value?.length"
        :heads="[t('Time', '时间'), t('Message', '消息'), t('Size', '大小')]"
        :empty="t('No messages yet.', '尚未收到消息。')">
        <tr v-for="(one, i) in messages.value" :key="i">
          <td>{{ time(one.at_ms) }}</td>
          <td class="wraps">{{ visible(one.text) }}</td>
          <td>{{ bytes(one.size) }}</td>
        </tr>
      </DataTable>
    </section>
    <section class="panel">
      <h2>{{ t('Publish', '发布') }}</h2>
      <ApiForm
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
        ]"
        @done="showAnswer" />
      <p v-if="answer !== undefined" class="note good">{{ t('Reply', '回复') }}: {{ visible(answer) }}</p>
    </section>
  </div>
</template>
