<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { ref } from 'vue';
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
import { account, accounts, addAccount, added, chosenAddress, removeAccount } from '../keys/accounts';
import { addressOf, keystoreOf, newSecret, secretIn } from '../keys/secrets';
import { askSigner, wallet } from '../keys/send';
import { download } from '../text/files';
import { visible } from '../text/format';
import { t } from '../text/language';
import { NButton } from '../ui';

const password = ref(''), pasted = ref(''), url = ref(session.value?.signers?.[0] ?? ''), token = ref('');
const inBrowser = useAction(), byWallet = useAction(), bySigner = useAction();
const placeOf = (kind: string): string => (kind === 'browser' ? t('this tab', '本标签页') : kind === 'wallet' ? t('the wallet', '钱包') : t('the signing service', '签名服务'));

async function take(text: string, file?: string): Promise<void> {
  const secret = await secretIn(text, password.value);
  addAccount({ kind: 'browser', secret, address: addressOf(secret), name: file ?? t('key', '密钥'), from: file?.endsWith('.pem') ? file : undefined });
  pasted.value = '';
}

const save = (secret: string): Promise<void> => inBrowser.run(async () => {
  if (!password.value) throw new Error(t('Type a password for the file first.', '请先输入用于加密文件的密码。'));
  download(`${addressOf(secret)}.json`, await keystoreOf(secret, password.value));
});

const connectWallet = (): Promise<void> => byWallet.run(async () => {
  for (const address of await wallet().request({ method: 'eth_requestAccounts' }) as string[]) addAccount({ kind: 'wallet', address, name: t('wallet', '钱包') });
});

const connectSigner = (): Promise<void> => bySigner.run(async () => {
  const signer = { url: url.value, token: token.value.trim() };
  for (const address of await askSigner<string[]>(signer, 'eth_accounts')) addAccount({ kind: 'signer', address, name: t('signer', '签名服务'), ...signer });
  token.value = '';
});
</script>

<template>
  <div class="stack">
    <section class="panel">
      <h2>{{ t('Who can sign here', '可用的签名账户') }}</h2>
      <p class="faint">{{ t('The node never sees a key. This list is gone when the page is loaded again: save a new key as a file.', '节点不会接触任何私钥。刷新页面后此列表即清空：新建的密钥请保存为文件。') }}</p>
      <DataTable :label="t('Accounts', '账户')" :count="accounts.length" :heads="[t('Name', '名称'), t('Address', '地址'), t('Its key is in', '私钥位置'), '']">
        <tr v-for="one in accounts" :key="one.address">
          <td>{{ visible(one.name) }}</td><td><AddressLink :address="one.address" is-whole /></td><td>{{ placeOf(one.kind) }}</td>
          <td class="row">
            <span v-if="one.address === account?.address" class="tag good">{{ t('signs', '当前账户') }}</span>
            <NButton v-else size="small" @click="chosenAddress = one.address">{{ t('Sign with it', '使用此账户') }}</NButton>
            <template v-if="added.some(other => other.address === one.address)">
              <NButton v-if="one.kind === 'browser'" size="small" :disabled="inBrowser.isBusy" @click="save(one.secret)">{{ t('Save as a file', '保存为文件') }}</NButton>
              <NButton size="small" @click="removeAccount(one.address)">{{ t('Forget', '移除') }}</NButton>
            </template>
          </td>
        </tr>
      </DataTable>
    </section>
    <div class="columns">
      <section v-if="!status!.is_sm" class="panel">
        <h2>{{ t('A key in this browser', '浏览器中的密钥') }}</h2>
        <TextField v-model="password" :label="t('Password of a keystore, to open or to save one', 'keystore 密码（用于打开或保存）')" type="password" />
        <FileField :label="t('A key file: PEM or keystore', '密钥文件：PEM 或 keystore')" :take="take" />
        <div class="row fields">
          <TextField v-model="pasted" :label="t('Or 64 hex digits', '或 64 位十六进制私钥')" type="password" />
          <NButton @click="inBrowser.run(() => take(pasted))">{{ t('Add it', '添加') }}</NButton>
          <NButton @click="inBrowser.run(() => take(newSecret()))">{{ t('Make a new key', '新建密钥') }}</NButton>
        </div>
        <ErrorNote :error="inBrowser.error" />
        <SameAs :command="`${command('account', 'new')}\n${command('account', 'import', 'FILE')}`" />
        <h2 class="item">{{ t('The wallet of this browser', '浏览器钱包') }}</h2>
        <div><NButton @click="connectWallet">{{ t('Connect the wallet', '连接钱包') }}</NButton></div>
        <ErrorNote :error="byWallet.error" />
      </section>
      <section class="panel">
        <h2>{{ t('A signing service', '签名服务') }}</h2>
        <p v-if="status!.is_sm">{{ t('In a group of SM2 it is the only way to sign here.', '国密群组只能通过签名服务签名。') }}</p>
        <form v-if="session?.signers?.length" class="row fields" @submit.prevent="connectSigner">
          <ChoiceField v-model="url" :label="t('Service', '服务地址')" :choices="session.signers" />
          <TextField v-model="token" :label="t('Your token', '您的令牌')" type="password" />
          <NButton attr-type="submit">{{ t('Connect', '连接') }}</NButton>
        </form>
        <p v-else class="faint">{{ t('This node names none in [console] signers.', '本节点未在 [console] signers 中配置签名服务。') }}</p>
        <ErrorNote :error="bySigner.error" />
        <pre tabindex="0">{{ ['add-key DIR', 'allow DIR NAME --as ADDRESS', 'run DIR'].map(line => `hanse signer ${line}`).join('\n') }}</pre>
      </section>
    </div>
  </div>
</template>
