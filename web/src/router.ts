// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// An address names the group and what is shown of it, so that it can be sent to a colleague: #/group0/block/7.
import { createRouter, createWebHashHistory, type RouteRecordRaw } from 'vue-router';
import { group } from './api/node';
import OverviewPage from './pages/OverviewPage.vue';

interface Page {
  path: string;
  title: [string, string];
  component: NonNullable<RouteRecordRaw['component']>;
  section?: 'chain' | 'build' | 'operate'; // of the menu; none: it is reached by links
  isOfNode?: boolean; // it can be shown while no group runs
  needs?: string; // a method without which the menu leaves it out
}

export const pages: Page[] = [
  { path: '', title: ['Overview', '数据概览'], section: 'chain', component: OverviewPage },
  { path: 'blocks', title: ['Blocks', '区块'], section: 'chain', component: () => import('./pages/BlocksPage.vue') },
  { path: 'block/:number', title: ['Block', '区块'], component: () => import('./pages/BlockPage.vue') },
  {
    path: 'transactions',
    title: ['Transactions', '交易'],
    section: 'chain',
    component: () => import('./pages/TransactionsPage.vue'),
  },
  { path: 'transaction/:hash', title: ['Transaction', '交易'], component: () => import('./pages/TransactionPage.vue') },
  { path: 'tokens', title: ['Tokens', '代币'], section: 'chain', component: () => import('./pages/TokensPage.vue') },
  {
    path: 'contracts',
    title: ['Accounts and contracts', '账户与合约'],
    section: 'chain',
    component: () => import('./pages/ContractsPage.vue'),
  },
  { path: 'address/:address', title: ['Address', '地址'], component: () => import('./pages/AddressPage.vue') },
  {
    path: 'files',
    title: ['Tables and files', '表与文件'],
    section: 'chain',
    component: () => import('./pages/FilesPage.vue'),
  },
  {
    path: 'channels',
    title: ['Channels', '通道'],
    section: 'chain',
    isOfNode: true,
    needs: 'channels',
    component: () => import('./pages/ChannelsPage.vue'),
  },
  {
    path: 'channel/:channel/block/:number',
    title: ['Channel block', '通道区块'],
    isOfNode: true,
    component: () => import('./pages/ChannelBlockPage.vue'),
  },
  {
    path: 'channel/:channel/block/:block/:index',
    title: ['Channel transaction', '通道交易'],
    isOfNode: true,
    component: () => import('./pages/ChannelTransactionPage.vue'),
  },
  {
    path: 'wallet',
    title: ['Confidential wallet', '保密钱包'],
    section: 'chain',
    component: () => import('./pages/WalletPage.vue'),
  },
  {
    path: 'proofs',
    title: ['Proofs', '证明'],
    section: 'chain',
    isOfNode: true,
    component: () => import('./pages/ProofsPage.vue'),
  },
  {
    path: 'reconcile',
    title: ['Reconciliation', '对账'],
    section: 'chain',
    component: () => import('./pages/ReconcilePage.vue'),
  },
  {
    path: 'governance',
    title: ['Governance', '治理'],
    section: 'chain',
    component: () => import('./pages/GovernancePage.vue'),
  },
  {
    path: 'settings',
    title: ['Settings', '系统配置'],
    section: 'chain',
    component: () => import('./pages/SettingsPage.vue'),
  },
  { path: 'search', title: ['Search', '搜索'], component: () => import('./pages/SearchPage.vue') },
  {
    path: 'workbench',
    title: ['Workbench', '合约 IDE'],
    section: 'build',
    component: () => import('./pages/WorkbenchPage.vue'),
  },
  {
    path: 'wasm',
    title: ['WASM contracts', 'WASM 合约'],
    section: 'build',
    component: () => import('./pages/WasmPage.vue'),
  },
  { path: 'keys', title: ['Keys', '私钥管理'], section: 'build', component: () => import('./pages/KeysPage.vue') },
  {
    path: 'privacy',
    title: ['Privacy', '隐私合约'],
    section: 'build',
    component: () => import('./pages/PrivacyPage.vue'),
  },
  {
    path: 'amop',
    title: ['AMOP tester', 'AMOP 测试'],
    section: 'build',
    isOfNode: true,
    component: () => import('./pages/AmopPage.vue'),
  },
  {
    path: 'nodes',
    title: ['Nodes and consensus', '节点与共识'],
    section: 'operate',
    component: () => import('./pages/NodesPage.vue'),
  },
  {
    path: 'groups',
    title: ['Groups', '群组'],
    section: 'operate',
    isOfNode: true,
    component: () => import('./pages/GroupsPage.vue'),
  },
  {
    path: 'administration',
    title: ['Administration', '运维管理'],
    section: 'operate',
    isOfNode: true,
    component: () => import('./pages/AdministrationPage.vue'),
  },
  {
    path: 'network',
    title: ['Network', '网络'],
    section: 'operate',
    component: () => import('./pages/NetworkPage.vue'),
  },
  {
    path: 'metrics',
    title: ['Metrics', '监控指标'],
    section: 'operate',
    component: () => import('./pages/MetricsPage.vue'),
  },
  {
    path: 'alerts',
    title: ['Alerts', '告警'],
    section: 'operate',
    isOfNode: true,
    component: () => import('./pages/AlertsPage.vue'),
  },
  {
    path: 'exports',
    title: ['Exports', '数据导出'],
    section: 'operate',
    isOfNode: true,
    component: () => import('./pages/ExportsPage.vue'),
  },
  {
    path: 'logs',
    title: ['Logs', '日志'],
    section: 'operate',
    isOfNode: true,
    component: () => import('./pages/LogsPage.vue'),
  },
  {
    path: 'identities',
    title: ['Fabric identities', 'Fabric 身份'],
    section: 'operate',
    isOfNode: true,
    needs: 'ca-identities',
    component: () => import('./pages/IdentitiesPage.vue'),
  },
  {
    path: 'users',
    title: ['Users', '用户'],
    section: 'operate',
    isOfNode: true,
    component: () => import('./pages/UsersPage.vue'),
  },
  {
    path: 'audit',
    title: ['Audit log', '审计日志'],
    section: 'operate',
    isOfNode: true,
    component: () => import('./pages/AuditPage.vue'),
  },
];

export const router = createRouter({
  history: createWebHashHistory(),
  scrollBehavior: (to, from) => to.path !== from.path && { top: 0 },
  routes: [
    { path: '/', component: OverviewPage, meta: { page: pages[0] } },
    ...pages.map(page => ({
      path: `/:group/${page.path}`,
      component: page.component,
      props: page.path.includes(':'),
      meta: { page },
    })),
    { path: '/:unknown(.*)', redirect: '/' },
  ],
});

declare module 'vue-router' {
  interface RouteMeta {
    page: Page;
  }
}

router.afterEach(to => {
  if (to.params.group) group.value = String(to.params.group);
});

// After an upgrade of the node the files of this page are gone, and the new page has others.
addEventListener(
  'vite:preloadError',
  () =>
    void fetch('.').then(
      () => location.reload(),
      () => undefined,
    ),
);
