<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { computed, ref } from 'vue';
import { RouterLink } from 'vue-router';
import { parseAddress } from '../abi/values';
import { command, groupOptions } from '../api/equivalents';
import { link, may } from '../api/node';
import { useAction, useQuery } from '../api/query';
import AddressLink from '../components/AddressLink.vue';
import ChoiceField from '../components/ChoiceField.vue';
import ErrorNote from '../components/ErrorNote.vue';
import SameAs from '../components/SameAs.vue';
import TextField from '../components/TextField.vue';
import { TokenState, type SentTransaction } from '@hanse/wallet';
import { fromOption } from '../keys/accounts';
import { short } from '../text/format';
import { t } from '../text/language';
import { NButton } from '../ui';
import PaymentTables from './PaymentTables.vue';
import PendingSpends from './PendingSpends.vue';
import { amountIn, describeAmount, lockAllWallets, translated, type OpenWallet } from './session';

const props = defineProps<OpenWallet>();
const operation = ref('transfer');
const form = ref({ to: '', amount: '', reference: '' });
const action = useAction<string | void>();
const lastHash = computed(() => action.value || '');
const canSend = computed(() => may('developer') && !action.isBusy);

const balances = useQuery(
  () =>
    translated(async () => {
      const { wallet, connection } = props;
      const state = await TokenState.latest(connection);
      const { key } = await state.account(wallet.account);
      return { visible: await state.publicBalance(wallet.account), hidden: key && (await wallet.funds(state)) };
    }),
  [],
  { everyMs: 5_000 },
);

const pending = useQuery(() => translated(() => props.wallet.pending()), [], { everyMs: 5_000 });

const operations = computed(() => [
  ['transfer', t('Transfer (hidden amount)', '转账（金额保密）')],
  ['deposit', t('Deposit (public amount)', '存入（金额公开）')],
  ['withdraw', t('Withdraw (public amount)', '取出（金额公开）')],
]);

// The command has placeholders, because it may be copied to a ticket or a shell's history.
const sameCommand = computed(() => {
  const values = operation.value === 'transfer' ? ['TO', 'AMOUNT'] : ['AMOUNT'];
  const key = operation.value === 'deposit' ? [] : ['--key', 'KEY_FILE'];
  const options = ['--token', props.token.address, '--from', fromOption(), ...key, ...groupOptions()];
  return command('confidential', operation.value, ...values, ...options);
});

const run = (send: () => Promise<SentTransaction>): Promise<void> =>
  action.run(async () => {
    try {
      const { hash } = await translated(send);
      form.value = { to: '', amount: '', reference: '' };
      await balances.reload();
      return hash;
    } finally {
      await pending.reload();
    }
  });

// The form may still contain the payment that the user has just seen executed.
const acknowledge = (counter: bigint): Promise<void> =>
  action.run(async () => {
    await translated(() => props.wallet.acknowledge(counter));
    form.value = { to: '', amount: '', reference: '' };
    await pending.reload();
  });

const moveOldFunds = (): Promise<void> =>
  action.run(async () => {
    await translated(() => props.wallet.replaceKey());
    await balances.reload();
  });

const preview = computed(() => {
  try {
    return describeAmount(amountIn(form.value.amount, props.token), props.token);
  } catch {
    return '';
  }
});

function submit(): Promise<SentTransaction> {
  const amount = amountIn(form.value.amount, props.token);
  if (operation.value === 'deposit') return props.wallet.deposit(amount);
  if (operation.value === 'withdraw') return props.wallet.withdraw(amount);
  return props.wallet.transfer(parseAddress(form.value.to), amount, form.value.reference);
}
</script>

<template>
  <div class="row spread">
    <span class="wraps">{{ t('Token', '代币') }} <AddressLink :address="token.address" is-whole /></span>
    <NButton :disabled="action.isBusy" @click="lockAllWallets">{{ t('Lock wallet', '锁定钱包') }}</NButton>
  </div>
  <ErrorNote :error="balances.error || pending.error" />
  <template v-if="balances.value">
    <dl class="figures">
      <div class="panel">
        <dt>{{ t('Confidential balance', '保密余额') }}</dt>
        <dd>
          {{ balances.value.hidden?.total === undefined ? '–' : describeAmount(balances.value.hidden.total, token) }}
        </dd>
      </div>
      <div class="panel">
        <dt>{{ t('Public balance', '公开余额') }}</dt>
        <dd>{{ describeAmount(balances.value.visible, token) }}</dd>
      </div>
    </dl>
    <p v-if="balances.value.hidden?.unreadable" class="note warning" role="status">
      {{
        t(
          'The balance is incomplete, because part of it is encrypted for an earlier key. Open the wallet with that key too, or ask the auditor to recover the funds.',
          '余额不完整：部分资金使用旧密钥加密。请同时使用旧密钥打开钱包，或请审计方恢复这部分资金。',
        )
      }}
    </p>
    <div v-if="balances.value.hidden && balances.value.hidden.spendable < balances.value.hidden.readable">
      <NButton :disabled="!canSend" @click="moveOldFunds">
        {{ t('Move old funds to the current key', '将旧资金转至当前密钥') }}
      </NButton>
    </div>
    <PendingSpends v-if="pending.value && !action.isBusy" :spends="pending.value" @acknowledge="acknowledge" />
    <section class="panel">
      <template v-if="balances.value.hidden === undefined">
        <h2>{{ t('Register', '注册') }}</h2>
        <p>
          {{ t('Register the key to receive confidential payments.', '注册密钥后即可接收保密付款。') }}
        </p>
        <div>
          <NButton type="primary" :disabled="!canSend" @click="run(() => wallet.register())">
            {{ t('Register key', '注册密钥') }}
          </NButton>
        </div>
      </template>
      <form v-else class="stack" @submit.prevent="run(submit)" @input="action.isDone && action.clear()">
        <h2>{{ t('Send', '发送') }}</h2>
        <div class="row fields">
          <ChoiceField v-model="operation" :label="t('Operation', '操作类型')" :choices="operations" />
          <TextField v-model="form.amount" :label="t('Amount', '金额')" />
          <template v-if="operation === 'transfer'">
            <TextField v-model="form.to" :label="t('Recipient', '收款方')" hint="0x…" />
            <TextField v-model="form.reference" :label="t('Reference (public)', '附言（公开）')" />
          </template>
          <NButton type="primary" attr-type="submit" :disabled="!canSend">{{ t('Send', '发送') }}</NButton>
        </div>
        <p v-if="preview" class="wraps" data-preview>= {{ preview }}</p>
        <SameAs :command="sameCommand" />
      </form>
      <p v-if="!may('developer')" class="faint">
        {{ t('Sending transactions requires the developer role.', '发送交易需要开发者角色。') }}
      </p>
      <p v-if="action.isBusy" role="status">{{ t('Proving and sending…', '正在生成证明并发送…') }}</p>
      <p v-else-if="lastHash" role="status">
        <span class="good">{{ t('Confirmed:', '已确认：') }}</span>
        {{ ' ' }}<RouterLink class="mono" :to="link(`transaction/${lastHash}`)">{{ short(lastHash) }}</RouterLink>
      </p>
      <ErrorNote :error="action.error" />
    </section>
    <PaymentTables
      v-if="balances.value.hidden !== undefined"
      v-bind="props"
      :last-hash="lastHash"
      :can-send="canSend"
      @cancel="id => run(() => wallet.cancelHold(id))" />
  </template>
</template>

<style scoped>
/* A long amount must not wrap between its digits on a phone. */
.figures {
  grid-template-columns: repeat(auto-fit, minmax(min(300px, 100%), 1fr));
}
</style>
