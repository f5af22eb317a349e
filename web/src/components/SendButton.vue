<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
// Signs and sends what a form wants, and shows what became of it. Inside a <form>, Enter presses it unless it is plain.
// The slot shows more of a confirmed transaction, until the form changes.
import { computed, shallowRef } from 'vue';
import { RouterLink } from 'vue-router';
import { abiOf, recipientOf, revertReason } from '../abi/contracts';
import { describeReturnCode } from '../abi/return-codes';
import { request } from '../api/equivalents';
import { group, link, may, status } from '../api/node';
import { useAction } from '../api/query';
import type { Transaction } from '../api/types';
import { doubtAbout, explainTransaction } from '../calls/explain';
import { account } from '../keys/accounts';
import { decided, submit, type Order, type Submitted } from '../keys/send';
import { short } from '../text/format';
import { t } from '../text/language';
import { unitOfCall } from '../tokens/amounts';
import { NButton } from '../ui';
import ErrorNote from './ErrorNote.vue';
import SameAs from './SameAs.vue';

/** `order` throws while the form is not right. */
const props = defineProps<{
  button: string;
  order: () => Order;
  after?: (transaction: Transaction) => unknown;
  isPlain?: boolean;
}>();
const emit = defineEmits<{ begin: [] }>();
const isSimulating = shallowRef(false);
const sent = shallowRef<Submitted & { order: Order }>();
// The second click of a double click can arrive after the block. It must not send the same order again.
const justSent = shallowRef<string>();
const DOUBLE_CLICK_MS = 1_000;

const wanted = computed(() => {
  try {
    return props.order();
  } catch {
    return undefined;
  }
});
const action = useAction<Transaction>([
  () => wanted.value?.command,
  () => wanted.value?.data,
  () => account.value?.address,
]);
const state = computed(() => {
  if (action.isDone) return t('Confirmed:', '已确认：');
  return action.isBusy || action.error ? t('Submitted:', '已提交：') : t('Previous transaction:', '上一笔交易：');
});
const sameRequest = computed(() => {
  const isSent =
    sent.value?.order.data === wanted.value?.data && sent.value?.order.byPath?.to === wanted.value?.byPath?.to;
  const transaction = (isSent && sent.value?.transaction) || 'SIGNED_TRANSACTION';
  return request('send', {
    group: group.value,
    transaction,
    native: status.value?.is_sm || Boolean(wanted.value?.byPath) || undefined,
  });
});

async function check(order: Order, found: Transaction): Promise<void> {
  if (found.status !== 0) {
    const abi = order.abi ?? (await abiOf(found.to));
    throw new Error((await revertReason(abi, found.output, await unitOfCall(order.to, order.data))) || found.message);
  }
  const rejection = order.answersCode && describeReturnCode(found.output);
  if (rejection) throw new Error(rejection);
  const doubt = doubtAbout(await explainTransaction(found, await recipientOf(found)));
  if (doubt) throw new Error(doubt);
}

const send = (): Promise<void> =>
  action.run(async () => {
    sent.value = undefined;
    emit('begin');
    isSimulating.value = false;
    const order = props.order();
    isSimulating.value = true;
    sent.value = {
      ...(await submit(account.value!, order, () => {
        isSimulating.value = false;
      })),
      order,
    };
    const found = await decided(sent.value);
    sent.value = { ...sent.value, hash: found.hash, isRepeat: sent.value.isRepeat || found.hash !== sent.value.hash };
    justSent.value = order.command;
    setTimeout(() => (justSent.value = undefined), DOUBLE_CLICK_MS);
    await check(order, found);
    await props.after?.(found);
    return found;
  });
</script>

<template>
  <div class="stack">
    <div class="row">
      <NButton
        :type="isPlain ? 'default' : 'primary'"
        :attr-type="isPlain ? 'button' : 'submit'"
        :disabled="
          !account || !may('developer') || action.isBusy || (justSent !== undefined && justSent === wanted?.command)
        "
        @click="send">
        {{ button }}
      </NButton>
      <span v-if="!may('developer')" class="faint">{{
        t('Sending transactions requires the developer role.', '发送交易需要开发者角色。')
      }}</span>
      <RouterLink v-else-if="!account" :to="link('keys')">{{ t('Add a key first', '请先添加私钥') }}</RouterLink>
      <span v-if="sent" role="status">
        <span :class="{ good: action.isDone }">{{ state }}</span>
        {{ ' '
        }}<RouterLink class="mono" :to="link(`transaction/${sent.hash}`)" :title="sent.hash">{{
          short(sent.hash)
        }}</RouterLink>
      </span>
    </div>
    <p v-if="sent?.isRepeat" class="faint">
      {{
        t('This was already sent, so this is the earlier transaction.', '该交易此前已发送，此处显示的是先前的交易。')
      }}
    </p>
    <ErrorNote :error="action.error" />
    <p v-if="action.error && isSimulating" class="faint">
      {{ t('The simulation failed, so no transaction was sent.', '模拟执行失败，因此未发送交易。') }}
    </p>
    <SameAs v-if="wanted" :command="wanted.command" :request="sameRequest" />
    <slot v-if="action.value" :transaction="action.value" />
  </div>
</template>
