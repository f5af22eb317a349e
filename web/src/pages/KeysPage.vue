<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { ref } from 'vue';
import { askForConsent } from '../api/client';
import { command } from '../api/equivalents';
import { session, status } from '../api/node';
import { useAction } from '../api/query';
import AddressLink from '../components/AddressLink.vue';
import ChoiceField from '../components/ChoiceField.vue';
import DataTable from '../components/DataTable.vue';
import ErrorNote from '../components/ErrorNote.vue';
import FileField from '../components/FileField.vue';
import SameAs from '../components/SameAs.vue';
import TextField from '../components/TextField.vue';
import { account, accounts, addAccount, added, chosenAddress, removeAccount, type Account } from '../keys/accounts';
import { addressOf, keystoreOf, newSecret, secretIn } from '../keys/secrets';
import { askSigner, wallet } from '../keys/send';
import { download } from '../text/files';
import { visible } from '../text/format';
import { t } from '../text/language';
import { NButton } from '../ui';

const password = ref(''),
  pasted = ref(''),
  url = ref(session.value?.signers?.[0] ?? ''),
  token = ref('');
const inBrowser = useAction(),
  byWallet = useAction(),
  bySigner = useAction();
const placeOf = (kind: string): string =>
  kind === 'browser'
    ? t('this tab', '本标签页')
    : kind === 'wallet'
      ? t('browser wallet', '浏览器钱包')
      : t('signing service', '签名服务');

async function take(text: string, file?: string, isUnsaved = false): Promise<void> {
  const secret = await secretIn(text, password.value);
  addAccount({
    kind: 'browser',
    secret,
    isUnsaved,
    address: addressOf(secret),
    name: file ?? t('key', '私钥'),
    from: file?.endsWith('.pem') ? file : undefined,
  });
  pasted.value = '';
}

const save = (key: Account & { kind: 'browser' }): Promise<void> =>
  inBrowser.run(async () => {
    if (!password.value) throw new Error(t('Enter a keystore password first.', '请先输入 keystore 密码。'));
    download(`${key.address}.json`, await keystoreOf(key.secret, password.value));
    key.isUnsaved = false;
  });

const remove = (one: Account): Promise<void> =>
  inBrowser.run(async () => {
    if (one.kind === 'browser' && one.isUnsaved)
      await askForConsent(
        t('This key has not been exported, so it will be lost.', '该私钥尚未导出，移除后将永久丢失。'),
        ['irreversible'],
      );
    removeAccount(one.address);
  });

const connectWallet = (): Promise<void> =>
  byWallet.run(async () => {
    for (const address of (await wallet().request({ method: 'eth_requestAccounts' })) as string[])
      addAccount({ kind: 'wallet', address, name: t('wallet', '钱包') });
  });

const connectSigner = (): Promise<void> =>
  bySigner.run(async () => {
    const signer = { url: url.value, token: token.value.trim() };
    for (const address of await askSigner<string[]>(signer, 'eth_accounts'))
      addAccount({ kind: 'signer', address, name: t('signer', '签名服务'), ...signer });
    token.value = '';
  });
</script>

<template>
  <div class="stack">
    <section class="panel">
      <h2>{{ t('Signing accounts', '签名账户') }}</h2>
      <p class="faint">
        {{
          t(
            'Private keys are never sent to the node. Reloading or closing this tab clears the list: export new keys first, or they will be lost permanently.',
            '私钥不会发送到节点。刷新或关闭标签页会清空此列表：请先导出新建的私钥，否则将永久丢失。',
          )
        }}
      </p>
      <DataTable
        :label="t('Accounts', '账户')"
        :count="accounts.length"
        :heads="[t('Name', '名称'), t('Address', '地址'), t('Key location', '私钥位置'), '']">
        <tr v-for="one in accounts" :key="one.address">
          <td>{{ visible(one.name) }}</td>
          <td><AddressLink :address="one.address" is-whole /></td>
          <td>{{ placeOf(one.kind) }}</td>
          <td class="row">
            <span v-if="one.address === account?.address" class="tag good">{{ t('selected', '当前账户') }}</span>
            <NButton v-else size="small" @click="chosenAddress = one.address">{{
              t('Use account', '使用此账户')
            }}</NButton>
            <template v-if="added.some(other => other.address === one.address)">
              <NButton v-if="one.kind === 'browser'" size="small" :disabled="inBrowser.isBusy" @click="save(one)">
                {{ t('Export keystore', '导出 keystore') }}
              </NButton>
              <NButton size="small" @click="remove(one)">{{ t('Remove', '移除') }}</NButton>
            </template>
          </td>
        </tr>
      </DataTable>
    </section>
    <div class="columns">
      <section v-if="!status!.is_sm" class="panel">
        <h2>{{ t('Import or generate a key', '导入或新建私钥') }}</h2>
        <TextField
          v-model="password"
          :label="t('Keystore password (for import and export)', 'keystore 密码（用于导入和导出）')"
          type="password" />
        <FileField :label="t('Key file (PEM or keystore)', '私钥文件（PEM 或 keystore）')" :take="take" />
        <form class="row fields" @submit.prevent="inBrowser.run(() => take(pasted))">
          <TextField
            v-model="pasted"
            :label="t('Private key (64 hex digits)', '私钥（64 位十六进制）')"
            type="password" />
          <NButton attr-type="submit">{{ t('Import key', '导入私钥') }}</NButton>
          <NButton @click="inBrowser.run(() => take(newSecret(), undefined, true))">{{
            t('Generate key', '新建私钥')
          }}</NButton>
        </form>
        <ErrorNote :error="inBrowser.error" />
        <SameAs :command="`${command('account', 'new')}\n${command('account', 'import', 'FILE')}`" />
        <h2 class="item">{{ t('Browser wallet', '浏览器钱包') }}</h2>
        <div>
          <NButton @click="connectWallet">{{ t('Connect wallet', '连接钱包') }}</NButton>
        </div>
        <ErrorNote :error="byWallet.error" />
      </section>
      <section class="panel">
        <h2>{{ t('Signing service', '签名服务') }}</h2>
        <p v-if="status!.is_sm">
          {{
            t(
              'SM2 groups require a signing service to send transactions from the console.',
              '在控制台中，国密群组只能通过签名服务签名。',
            )
          }}
        </p>
        <form v-if="session?.signers?.length" class="row fields" @submit.prevent="connectSigner">
          <ChoiceField v-model="url" :label="t('Service', '服务地址')" :choices="session.signers" />
          <TextField v-model="token" :label="t('Access token', '访问令牌')" type="password" />
          <NButton attr-type="submit">{{ t('Connect', '连接') }}</NButton>
        </form>
        <p v-else class="faint">
          {{
            t(
              'No signing service is configured. Add one to [console] signers in config.ini.',
              '未配置签名服务，请在 config.ini 的 [console] signers 中添加。',
            )
          }}
        </p>
        <ErrorNote :error="bySigner.error" />
        <pre tabindex="0">{{
          ['add-key DIR', 'allow DIR NAME --as ADDRESS', 'run DIR'].map(line => `hanse signer ${line}`).join('\n')
        }}</pre>
      </section>
    </div>
  </div>
</template>
