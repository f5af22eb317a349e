<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { computed, ref } from 'vue';
import { RouterLink } from 'vue-router';
import { decodeOutput, signatureOf, type Decoded } from '../abi/coding';
import { recipientOf } from '../abi/contracts';
import { decodeCallAt } from '../abi/history';
import { builtInRejection } from '../abi/return-codes';
import { textIn } from '../abi/values';
import { command, groupOptions, request } from '../api/equivalents';
import { callGroup, group, head, link, session, web3 } from '../api/node';
import { useAction, useQuery, type Query } from '../api/query';
import type { Block, Transaction } from '../api/types';
import CallValues from '../calls/CallValues.vue';
import { explainTransaction } from '../calls/explain';
import InnerCalls from '../calls/InnerCalls.vue';
import AddressLink from '../components/AddressLink.vue';
import BlockSigners from '../components/BlockSigners.vue';
import CallTrace from '../components/CallTrace.vue';
import CopyButton from '../components/CopyButton.vue';
import ErrorNote from '../components/ErrorNote.vue';
import EventItem from '../components/EventItem.vue';
import LoadingRows from '../components/LoadingRows.vue';
import PartTurner from '../components/PartTurner.vue';
import PathLink from '../components/PathLink.vue';
import SameAs from '../components/SameAs.vue';
import TimeStamp from '../components/TimeStamp.vue';
import ValueList from '../components/ValueList.vue';
import AuthorizationList from '../explorer/AuthorizationList.vue';
import CoinMovements from '../explorer/CoinMovements.vue';
import StateChanges from '../explorer/StateChanges.vue';
import TransactionSummary from '../explorer/TransactionSummary.vue';
import { download } from '../text/files';
import { bytes, coins, count, cut, decimal, visible } from '../text/format';
import { isChinese, t } from '../text/language';
import TransactionTransfers from '../tokens/TransactionTransfers.vue';
import { allTransfersOf, requestedTransfersOf } from '../tokens/transfers';
import { NButton } from '../ui';

const props = defineProps<{ hash: string }>();
const firstEvent = ref(0),
  isTraced = ref(false),
  showsChanges = ref(false),
  isDecided = ref(false),
  proving = useAction();

const found: Query<{ tx: Transaction; isLink: boolean; input?: Decoded; block?: Block }> = useQuery(
  async () => {
    const tx = await callGroup<Transaction>('transaction', { hash: props.hash, from: firstEvent.value });
    const recipient = await recipientOf(tx);
    isDecided.value = tx.block !== null;
    return {
      tx,
      isLink: recipient !== tx.to,
      input: await decodeCallAt(recipient, tx.input, tx, Boolean(tx.path)),
      block: isDecided.value ? await callGroup<Block>('block', { number: tx.block }) : undefined,
    };
  },
  [],
  { on: [firstEvent, () => isDecided.value || head.value], everyMs: session.value?.is_development ? 2_000 : 0 },
);

const tx = computed(() => found.value?.tx);
const isScale = computed(() => Boolean(tx.value?.path));
const input = computed(() => found.value?.input);
const output = computed(() =>
  input.value && tx.value?.status === 0 ? decodeOutput(input.value.entry, tx.value.output, isScale.value) : [],
);
const explained = useQuery(async () => {
  const shown = tx.value;
  return shown && explainTransaction(shown, await recipientOf(shown));
}, [() => tx.value?.block, isChinese]);
const transfers = useQuery(async () => {
  const shown = tx.value;
  return shown && { made: await allTransfersOf(shown), requested: await requestedTransfersOf(shown) };
}, [() => tx.value?.block]);
const made = computed(() => transfers.value?.made ?? []),
  requested = computed(() => transfers.value?.requested ?? []);
const explanation = computed(() => explained.value);
const inner = computed(() => {
  if (!explained.error) return explanation.value?.inner;
  return tx.value?.reported_failures ? 'failed' : 'unknown';
});
const reason = computed(() => explanation.value?.root.reason ?? tx.value?.message ?? '');
const fee = computed(() => String(BigInt(tx.value!.gas_used) * BigInt(tx.value!.gas_price)));

const saveProof = (): Promise<void> =>
  proving.run(async () => {
    download(
      `proof-${props.hash.slice(0, 10)}.json`,
      JSON.stringify(await web3('hanse_getProof', { kind: 'receipt', hash: tx.value!.hash })),
    );
  });
</script>

<template>
  <div class="stack">
    <ErrorNote :error="found.error" />
    <template v-if="tx">
      <TransactionSummary
        :tx="tx"
        :made="made"
        :requested="requested"
        :method="input?.entry.name"
        :inner="inner"
        :is-rejected="explanation?.root.outcome === 'failed'"
        :has-no-code="explanation?.root.hasNoCode" />
      <section class="panel">
        <h2 class="mono">{{ tx.hash }}<CopyButton :text="tx.hash" /></h2>
        <dl class="facts">
          <dt>{{ t('Status', '状态') }}</dt>
          <dd v-if="tx.block === null">
            <span class="tag warning">{{ t('pending', '待处理') }}</span>
          </dd>
          <dd v-else-if="tx.status" data-reason>
            <span class="tag error">{{ t('failed', '失败') }}</span> {{ cut(visible(reason), 2_000) }}
            <span class="faint">({{ t('status', '状态码') }} {{ tx.status }})</span>
          </dd>
          <dd v-else-if="builtInRejection(tx)" data-reason>
            <span class="tag error">{{ t('rejected', '已拒绝') }}</span> {{ builtInRejection(tx) }}
          </dd>
          <dd v-else-if="!inner" role="status">{{ t('Checking inner calls…', '正在检查内部调用…') }}</dd>
          <dd v-else-if="explanation?.root.outcome === 'failed'" data-reason>
            <span class="tag error">{{ t('rejected', '已拒绝') }}</span> {{ reason }}
          </dd>
          <dd v-else-if="inner === 'failed'" data-reason>
            <span class="tag warning">{{ t('inner call failed', '内部调用失败') }}</span>
            {{
              t(
                'The transaction ran, but at least one call inside it had no effect.',
                '交易已执行，但其中至少一个调用未生效。',
              )
            }}
          </dd>
          <dd v-else-if="inner === 'no-code'" data-reason>
            <span class="tag warning">{{ t('no contract called', '目标不是合约') }}</span>
            {{
              t(
                'A call went to an address without code, so its function did not run. Any attached coins were paid.',
                '有调用发往了没有代码的地址，因此其函数未执行；附带的原生币已支付。',
              )
            }}
          </dd>
          <dd v-else-if="inner === 'unknown'" data-reason>
            <span class="tag warning">{{ t('inner results unknown', '内部调用结果未知') }}</span>
            {{ explained.error || explanation?.traceError }}
          </dd>
          <dd v-else>
            <span class="tag good">{{ t('success', '成功') }}</span>{{ ' ' }}
            <span v-if="explanation?.traceError" class="faint"
              >{{ t('according to the receipt; no trace is available:', '依据回执；无法追踪：') }}
              {{ explanation.traceError }}</span
            >
          </dd>
          <template v-if="found.value?.block">
            <dt>{{ t('Block', '区块') }}</dt>
            <dd>
              <RouterLink :to="link(`block/${tx.block}`)">#{{ count(tx.block) }}</RouterLink> ·
              <TimeStamp :ms="tx.time_ms" />
            </dd>
            <dt>{{ t('Block signed by', '区块签名节点') }}</dt>
            <dd><BlockSigners :block="found.value.block" /></dd>
          </template>
          <dt>{{ t('From', '发送方') }}</dt>
          <dd><AddressLink :address="tx.from" is-whole /></dd>
          <template v-if="!found.value?.isLink && (tx.to ?? tx.created)">
            <dt>{{ tx.to ? t('To', '接收方') : t('Contract created', '创建的合约') }}</dt>
            <dd>
              <AddressLink :address="(tx.to ?? tx.created)!" is-whole />
            </dd>
          </template>
          <template v-if="tx.path">
            <dt>{{ t('Path', '路径') }}</dt>
            <dd>
              <PathLink :path="tx.path" />
            </dd>
          </template>
          <template v-if="tx.value !== '0' || !tx.requested_payments">
            <dt>{{ t('Value', '金额') }}</dt>
            <dd>{{ coins(tx.value) }}</dd>
          </template>
          <dt>Gas</dt>
          <dd>
            {{ count(tx.gas_used) }}<template v-if="tx.gas_limit"> / {{ count(tx.gas_limit) }}</template>
          </dd>
          <template v-if="tx.block !== null">
            <dt>{{ t('Gas price', 'Gas 价格') }}</dt>
            <dd>{{ decimal(BigInt(tx.gas_price), 9) }} gwei</dd>
            <dt>{{ t('Fee', '手续费') }}</dt>
            <dd data-fee>{{ coins(fee) }}</dd>
          </template>
          <dt>Nonce</dt>
          <dd>
            {{ cut(visible(tx.nonce), 200) }}
            <span class="faint">· {{ tx.is_native ? 'FISCO BCOS' : t('Ethereum', '以太坊') }}</span>
          </dd>
        </dl>
        <SameAs
          :command="command('receipt', tx.hash, ...groupOptions())"
          :request="request('transaction', { group, hash: tx.hash })" />
      </section>
      <CoinMovements :tx="tx" />
      <ErrorNote :error="transfers.error" />
      <TransactionTransfers v-if="made.length" :title="t('Token transfers', '代币转账')" :transfers="made" />
      <TransactionTransfers
        v-else-if="requested.length && tx.status"
        :title="t('Payments that were not made', '未完成的付款')"
        :transfers="requested" />
      <AuthorizationList v-if="tx.authorization_count" :tx="tx" />
      <section v-if="explanation?.root.steps?.length || explanation?.root.isIncomplete" class="panel" data-inner-calls>
        <h2>{{ t('Inner calls', '内部调用') }}</h2>
        <InnerCalls :of="explanation.root" />
      </section>
      <section v-if="tx.input !== '0x'" class="panel" data-input>
        <h2>
          {{ t('Input data', '输入数据') }}
          <code v-if="input">{{ cut(visible(signatureOf(input.entry)), 200) }}</code>{{ ' '
          }}<span v-if="isScale" class="tag">SCALE</span>
        </h2>
        <CallValues v-if="input" :token="tx.to!" :call="input" />
        <p v-else-if="tx.to && textIn(tx.input)" class="wraps" data-note>
          <bdi>{{ textIn(tx.input) }}</bdi>
        </p>
        <p v-else-if="tx.to" class="faint">
          {{
            t(
              'To decode this data, verify the source or save the ABI on the contract page.',
              '在合约页面验证源码或保存 ABI 后即可解码。',
            )
          }}
        </p>
        <details :open="!input && Boolean(tx.to)">
          <summary class="faint">{{ bytes(tx.input.length / 2 - 1) }}</summary>
          <pre tabindex="0">{{ cut(tx.input, 65_536) }}</pre>
        </details>
      </section>
      <section v-if="output.length" class="panel" data-output>
        <h2>{{ t('Return values', '返回值') }}</h2>
        <ValueList :values="output" />
      </section>
      <section v-if="tx.event_count" class="panel">
        <h2>{{ t('Events', '事件') }}: {{ count(tx.event_count) }}</h2>
        <EventItem v-for="event in tx.events" :key="event.place" :event="event" :at="tx" />
        <PartTurner v-model="firstEvent" :total="tx.event_count" :size="100" />
      </section>
      <section v-if="tx.block !== null" class="panel">
        <h2>{{ t('Call trace', '调用追踪') }}</h2>
        <CallTrace v-if="isTraced" :at="tx" :is-scale="isScale" />
        <div v-else>
          <NButton @click="isTraced = true">{{ t('Trace transaction', '追踪交易') }}</NButton>
        </div>
      </section>
      <section v-if="tx.block !== null" class="panel" data-changes>
        <h2>{{ t('State changes', '状态变更') }}</h2>
        <StateChanges v-if="showsChanges" :hash="tx.hash" />
        <div v-else>
          <NButton @click="showsChanges = true">{{ t('Show state changes', '显示状态变更') }}</NButton>
        </div>
      </section>
      <section v-if="tx.block !== null" class="panel" data-proof>
        <h2>{{ t('Proof', '证明') }}</h2>
        <p class="faint">
          {{
            t(
              'Anyone who has the genesis file of this group can verify the receipt, on the Proofs page or offline with “hanse proof check”.',
              '持有本群组创世配置的任何人都可在“证明”页面或用“hanse proof check”离线验证该回执。',
            )
          }}
        </p>
        <div>
          <NButton :disabled="proving.isBusy" @click="saveProof">{{ t('Download proof', '下载证明') }}</NButton>
        </div>
        <ErrorNote :error="proving.error" />
        <SameAs :command="command('proof', 'make', 'proof.json', '--receipt', tx.hash, ...groupOptions())" />
      </section>
    </template>
    <LoadingRows v-else-if="!found.error" />
  </div>
</template>
