// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The title and description of each task in src/server/console/tasks/task_table.cpp.
import { offers, session } from '../api/node';
import { t } from '../text/language';

type Text = [english: string, chinese: string];
interface Category {
  title: Text;
  applies?: () => boolean;
  tasks: Record<string, { title: Text; about: Text }>;
}

export const CATEGORIES: Category[] = [
  {
    title: ['Health and backups', '健康检查与备份'],
    tasks: {
      'doctor': {
        title: ['Diagnose problems', '诊断问题'],
        about: [
          'Checks configuration, certificates, disks and connections, and suggests fixes. The job fails if it finds a problem.',
          '检查配置、证书、磁盘和连接，并给出修复建议。发现问题时任务显示为失败。',
        ],
      },
      'chain-status': {
        title: ['Show node status', '查看节点状态'],
        about: ['Shows the block height, peers and problems of the local nodes.', '显示本地节点的块高、连接和问题。'],
      },
      'backup': {
        title: ['Back up this node', '备份本节点'],
        about: [
          'Writes a verified copy of the databases to backups/ in the node directory, named after the time at which the job starts. It needs as much free space as the ledger. Move the backup to another disk afterwards.',
          '将数据库备份到节点目录的 backups/ 并校验，目录以任务开始时间命名。所需空间与账本相当，完成后请移至其他磁盘。',
        ],
      },
      'encryption-status': {
        title: ['Show encryption status', '查看加密状态'],
        about: [
          'Shows what is encrypted on this node, and whether the key is available.',
          '显示本节点已加密的内容及密钥是否可用。',
        ],
      },
      'encryption-rotate': {
        title: ['Rotate the data keys', '轮换数据密钥'],
        about: [
          'Re-encrypts all data of this node with new keys while it keeps running.',
          '在节点运行期间用新密钥重新加密全部数据。',
        ],
      },
    },
  },
  {
    title: ['Groups', '群组'],
    tasks: {
      'group-new': {
        title: ['New group', '新建群组'],
        about: [
          'Creates an independent ledger and starts it once the committee approves. If other organisations must vote, send them the genesis file, and join with that file after the vote.',
          '创建独立账本，委员会通过后启动。如需其他机构投票，请将创世文件发给对方，并在投票通过后用该文件加入群组。',
        ],
      },
      'group-join': {
        title: ['Join a group', '加入群组'],
        about: [
          'Votes for a proposed group, and starts it on your nodes if it is approved. If votes are still missing, repeat this task later.',
          '为新群组投票，通过后在本机构节点上启动。若票数不足，请稍后再次执行。',
        ],
      },
      'group-leave': {
        title: ['Leave a group', '退出群组'],
        about: [
          'Removes your nodes from the group and stops it on them. Their data is kept.',
          '将本机构节点移出群组并停止该群组，数据保留。',
        ],
      },
      'group-key': {
        title: ['Show IDs for a new group', '查看建群所需的标识'],
        about: [
          'Prints the node IDs and governor accounts that another organisation needs to include you in a group.',
          '显示其他机构建群时所需的本机构节点 ID 和治理委员账户。',
        ],
      },
      'group-usage': {
        title: ['Report usage', '用量报告'],
        about: ['Reports transactions, gas, traffic and storage by account.', '按账户统计交易、Gas、流量和存储。'],
      },
    },
  },
  {
    title: ['Nodes', '节点'],
    tasks: {
      'node-add': {
        title: ['Add a node', '添加节点'],
        about: [
          'Creates a node on this machine, adds it as an observer, starts it and waits until it is in sync.',
          '在本机创建节点，作为观察节点加入，启动并等待同步完成。',
        ],
      },
      'node-promote': {
        title: ['Promote to sealer', '设为共识节点'],
        about: [
          'Gives an observer a vote in consensus, which can raise the quorum.',
          '让观察节点参与共识，法定票数可能随之提高。',
        ],
      },
      'node-demote': {
        title: ['Demote to observer', '设为观察节点'],
        about: [
          'The node follows the ledger without voting, so the group may tolerate fewer failures. A new node ID is admitted as an observer.',
          '节点只同步账本而不投票，群组容错能力可能下降。新的节点 ID 将作为观察节点加入。',
        ],
      },
      'node-remove': {
        title: ['Remove a node', '移除节点'],
        about: [
          'Removes the node from one group or from the whole chain. A local node that leaves the chain is stopped, and its directory is kept.',
          '将节点移出某个群组或整条链。移出整条链的本地节点会被停止，目录保留。',
        ],
      },
      'node-suspend': {
        title: ['Suspend a sealer', '暂停共识节点'],
        about: [
          "Temporarily removes a sealer's vote, using the other sealers' node keys instead of a committee vote.",
          '使用其他共识节点的密钥临时取消该节点的投票权，无需委员会投票。',
        ],
      },
      'chain-start': {
        title: ['Start stopped nodes', '启动已停止的节点'],
        about: [
          'Starts all stopped nodes and services in the organisation directory.',
          '启动机构目录中所有已停止的节点和服务。',
        ],
      },
    },
  },
  {
    title: ['Organisations', '机构'],
    tasks: {
      'chain-invite': {
        title: ['Invite an organisation', '邀请机构'],
        about: [
          'Creates the invitation file that a new organisation needs to configure its nodes.',
          '生成新机构配置节点所需的邀请文件。',
        ],
      },
      'org-trust': {
        title: ['Trust an organisation', '信任机构'],
        about: [
          'Accepts connections from its nodes. Check the origin of the request file first.',
          '接受该机构节点的连接。请先核实申请文件的来源。',
        ],
      },
      'org-distrust': {
        title: ['Distrust an organisation', '取消信任机构'],
        about: [
          'Rejects connections from its nodes and closes their sessions.',
          '拒绝该机构节点的连接并关闭现有会话。',
        ],
      },
    },
  },
  {
    title: ['Certificates', '证书'],
    tasks: {
      'certificate-show': {
        title: ['List certificates', '查看证书'],
        about: [
          'Lists certificates, CAs and revocation lists with their expiry dates.',
          '列出证书、CA 和吊销列表及其有效期。',
        ],
      },
      'certificate-renew': {
        title: ['Renew node certificates', '续期节点证书'],
        about: [
          'Renews the certificates of all local nodes with your CA, without a restart. A certificate cannot outlast its CA.',
          '用本机构 CA 续期所有本地节点的证书，无需重启。证书有效期不会超过 CA。',
        ],
      },
      'certificate-request': {
        title: ['Request a node certificate', '申请节点证书'],
        about: [
          'Creates a signing request for this node, for a CA on another machine.',
          '为本节点生成证书签名请求，交由其他机器上的 CA 签发。',
        ],
      },
      'certificate-issue': {
        title: ['Issue a node certificate', '签发节点证书'],
        about: [
          "Signs a request with your CA. Its holder can then connect to the chain's nodes.",
          '用本机构 CA 签发证书，持有者即可连接链上节点。',
        ],
      },
      'certificate-install': {
        title: ['Install a node certificate', '安装节点证书'],
        about: ['Replaces the certificate of this node.', '替换本节点的证书。'],
      },
      'certificate-install-crl': {
        title: ['Install a revocation list', '安装吊销列表'],
        about: ['All local nodes will reject the certificates on the list.', '所有本地节点将拒绝列表中的证书。'],
      },
      'certificate-web3': {
        title: ['Enable TLS for Web3', '为 Web3 端口启用 TLS'],
        about: [
          'Issues certificates for the Web3 ports. Clients must then use https:// and trust your CA.',
          '为 Web3 端口签发证书。此后客户端须使用 https:// 并信任本机构 CA。',
        ],
      },
      'certificate-revoke': {
        title: ['Revoke certificates', '吊销证书'],
        about: [
          'Revocation cannot be undone. Send the resulting list to the other organisations. An empty form only signs the list again.',
          '吊销无法撤销。请将生成的列表发给其他机构。表单留空则仅重新签署列表。',
        ],
      },
      'certificate-trust': {
        title: ['Trust a CA', '信任 CA'],
        about: ['Your nodes will accept the certificates that this CA issues.', '本机构节点将接受该 CA 签发的证书。'],
      },
      'certificate-distrust': {
        title: ['Distrust a CA', '取消信任 CA'],
        about: [
          'Your nodes will reject every certificate that this CA has issued.',
          '本机构节点将拒绝该 CA 签发的所有证书。',
        ],
      },
      'certificate-new-authority': {
        title: ['Start a CA rotation', '开始轮换 CA'],
        about: [
          'Creates a new CA alongside the current one. The output lists the next steps.',
          '在现有 CA 之外创建新 CA，后续步骤见输出。',
        ],
      },
    },
  },
  {
    title: ['Clients and API keys', '客户端与 API 密钥'],
    tasks: {
      'client-list': {
        title: ['List clients', '查看客户端'],
        about: [
          'Lists the clients of the access policy with their roles and key IDs.',
          '列出访问策略中的客户端及其角色和密钥 ID。',
        ],
      },
      'client-explain': {
        title: ['Check a permission', '检查权限'],
        about: [
          'Shows whether the policy allows a call, and why. The job fails if the call is denied.',
          '显示策略是否允许某个调用及其原因。调用被拒绝时任务显示为失败。',
        ],
      },
      'client-init': {
        title: ['Turn on access control', '启用访问控制'],
        about: [
          'Installs a starter policy and starts the hash-chained audit log. By default, existing applications are rejected immediately, even with an SDK certificate, until you add them to the policy.',
          '安装初始策略并启用哈希链审计日志。默认情况下，现有应用（包括持有 SDK 证书的应用）会立即被拒绝，直到将其加入策略。',
        ],
      },
      'client-add': {
        title: ['Create an API key', '创建 API 密钥'],
        about: [
          'Adds a client with a new key, which it sends as “Authorization: Bearer KEY”. Access control must be on. Copy the key from the output, because the policy stores only its hash.',
          '添加客户端并生成密钥，通过“Authorization: Bearer KEY”发送。须先启用访问控制。策略中只保存哈希，请从输出中复制密钥。',
        ],
      },
      'client-add-certificate': {
        title: ['Add a client by certificate', '按证书添加客户端'],
        about: ['Gives a role to the holder of a TLS client certificate.', '为 TLS 客户端证书的持有者分配角色。'],
      },
      'client-rotate': {
        title: ['Rotate an API key', '轮换 API 密钥'],
        about: [
          'Gives the client a new key. Its older keys expire after the overlap.',
          '为客户端生成新密钥，旧密钥在过渡期后失效。',
        ],
      },
      'client-revoke': {
        title: ['Revoke a client', '吊销客户端'],
        about: [
          'Immediately rejects one key of the client, or all its credentials.',
          '立即拒绝该客户端的某个密钥或全部凭据。',
        ],
      },
      'client-reload': {
        title: ['Reload the access policy', '重新加载访问策略'],
        about: ['Validates and applies the edited policy file.', '校验并应用修改后的策略文件。'],
      },
      'client-issue': {
        title: ['Issue a client certificate', '签发客户端证书'],
        about: [
          'Signs a request from "hanse client request". The private key stays with the client.',
          '为 hanse client request 生成的请求签发证书，私钥留在客户端。',
        ],
      },
      'client-renew': {
        title: ['Renew a client certificate', '续期客户端证书'],
        about: [
          'Renews a certificate from "hanse client new", keeping its key.',
          '续期 hanse client new 创建的证书，密钥不变。',
        ],
      },
    },
  },
  {
    title: ['Committee', '治理委员会'],
    tasks: {
      'committee-show': {
        title: ['Show the committee', '查看委员会'],
        about: [
          'Shows the governors, suspended nodes and past decisions of the sealers.',
          '显示治理委员、被暂停的节点和共识节点的历史决议。',
        ],
      },
      'committee-account': {
        title: ['Show governor accounts', '查看治理委员账户'],
        about: [
          'Shows the governor account of each local node, creating it if needed.',
          '显示各本地节点的治理委员账户，必要时创建。',
        ],
      },
      'committee-new': {
        title: ['Create or replace the committee', '创建或替换委员会'],
        about: [
          "Uses the sealers' node keys to appoint governors. The current governors are replaced.",
          '使用共识节点的密钥任命治理委员，现任委员将被替换。',
        ],
      },
      'committee-sign': {
        title: ['Sign a decision', '签署决议'],
        about: [
          'Signs a decision to create a committee or suspend a sealer with your node keys. Read the file first.',
          '用本机构节点密钥签署创建委员会或暂停节点的决议。请先阅读文件内容。',
        ],
      },
      'committee-send': {
        title: ['Submit a decision', '提交决议'],
        about: ['Applies a decision that enough sealers have signed.', '执行已获足够共识节点签名的决议。'],
      },
      'proposal-new': {
        title: ['Propose a change', '发起提案'],
        about: [
          "Proposes a change to a setting, member or permission, and votes with one of your organisation's keys. It applies immediately if that vote suffices.",
          '发起修改配置、成员或权限的提案，并用本机构的一个密钥投票，票数足够时立即生效。',
        ],
      },
      'proposal-vote': {
        title: ['Vote on a proposal', '为提案投票'],
        about: [
          "Votes with all of your organisation's keys. The Governance page lists the proposals.",
          '用本机构的全部密钥投票。提案列表见治理页面。',
        ],
      },
      'proposal-withdraw': {
        title: ['Withdraw a proposal', '撤回提案'],
        about: ['Withdraws an open proposal of your organisation.', '撤回本机构尚未结束的提案。'],
      },
      'proposal-signers': {
        title: ['Require several signers', '设置多重签名'],
        about: [
          "Makes this node's governor a multi-signature account. Its votes then need the signers' keys.",
          '将本节点的治理委员设为多签账户，此后投票需要签名人的密钥。',
        ],
      },
    },
  },
  {
    title: ['Site', '站点'],
    applies: () => Boolean(session.value?.is_site),
    tasks: {
      'site-status': {
        title: ['Show site status', '查看站点状态'],
        about: [
          'Shows the status of each process. The job fails if a process is unhealthy.',
          '显示各进程的状态。有进程异常时任务显示为失败。',
        ],
      },
      'site-log': {
        title: ['Show merged logs', '查看合并日志'],
        about: ['Shows the last 1,000 log lines of the site, ordered by time.', '按时间顺序显示站点最近 1000 行日志。'],
      },
      'site-add-rpc': {
        title: ['Add an RPC service', '添加 RPC 服务'],
        about: ['Creates and starts an RPC service on new ports.', '在新端口上创建并启动 RPC 服务。'],
      },
      'site-add-gateway': {
        title: ['Add a gateway', '添加网关'],
        about: ['Creates and starts a gateway on new ports.', '在新端口上创建并启动网关。'],
      },
      'site-add-executor': {
        title: ['Add an executor', '添加执行器'],
        about: [
          'Creates and starts another executor for a site in Max mode.',
          '为 Max 模式的站点再创建并启动一个执行器。',
        ],
      },
      'site-remove': {
        title: ['Remove a service', '移除服务'],
        about: ['Stops the service and revokes its certificate.', '停止服务并吊销其证书。'],
      },
      'site-restart': {
        title: ['Restart a service', '重启服务'],
        about: [
          "Restarts the service with this node's binary. Its connections are closed.",
          '使用本节点的程序重启服务，现有连接将断开。',
        ],
      },
      'site-renew': {
        title: ['Renew site certificates', '续期站点证书'],
        about: ['Renews the internal certificates without a restart.', '续期站点内部证书，无需重启。'],
      },
      'site-sync': {
        title: ['Update the standby', '同步备用节点'],
        about: ['Copies settings, certificates and groups to the standby.', '将配置、证书和群组复制到备用节点。'],
      },
    },
  },
  {
    title: ['Fabric channels', 'Fabric 通道'],
    applies: () => offers('channels'),
    tasks: {
      'channel-new': {
        title: ['New channel', '新建通道'],
        about: ['Creates a channel and joins all local nodes to it.', '创建通道并让所有本地节点加入。'],
      },
      'channel-join': {
        title: ['Join a channel', '加入通道'],
        about: ['Joins the local peers and orderers to an existing channel.', '让本地 Peer 和排序节点加入现有通道。'],
      },
      'channel-update': {
        title: ['Update a channel', '更新通道配置'],
        about: [
          'Changes the configuration, signing as the local administrators. Empty fields stay unchanged.',
          '以本地管理员身份签名并修改配置，留空的项保持不变。',
        ],
      },
      'channel-add-org': {
        title: ['Add an organisation to a channel', '向通道添加机构'],
        about: [
          'The organisation can then read the whole channel. Its certificates must use the standard OUs: admin, peer and client.',
          '该机构将能读取整个通道。其证书须使用标准 OU：admin、peer 和 client。',
        ],
      },
      'channel-revoke': {
        title: ['Revoke channel identities', '吊销通道身份'],
        about: [
          "Adds an organisation's revocation list to the channel configuration.",
          '将机构的吊销列表加入通道配置。',
        ],
      },
      'channel-sign': {
        title: ['Sign a channel update', '签署通道更新'],
        about: [
          "Signs and submits another organisation's update. Inspect it with configtxlator first.",
          '签署并提交其他机构的配置更新。请先用 configtxlator 检查内容。',
        ],
      },
      'channel-snapshot': {
        title: ['Take a ledger snapshot', '创建账本快照'],
        about: [
          'Takes a snapshot on this peer now, or schedules it for a block.',
          '立即或在指定区块为本 Peer 创建快照。',
        ],
      },
      'channel-snapshot-list': {
        title: ['List snapshots', '查看快照'],
        about: ["Lists this peer's completed and pending snapshots.", '列出本 Peer 已完成和待执行的快照。'],
      },
      'channel-snapshot-cancel': {
        title: ['Cancel a snapshot', '取消快照'],
        about: ['Cancels the snapshot that is scheduled for a block.', '取消计划在指定区块创建的快照。'],
      },
      'chaincode-deploy': {
        title: ['Deploy chaincode', '部署链码'],
        about: [
          'Installs, approves and commits a package. The peers may build and run its code on this machine.',
          '安装、批准并提交链码包。Peer 可能在本机构建并运行其中的代码。',
        ],
      },
    },
  },
];

const TASKS = new Map(CATEGORIES.flatMap(category => Object.entries(category.tasks)));

export const titleOf = (task: string): string => t(...(TASKS.get(task)?.title ?? [task, task]));
export const descriptionOf = (task: string): string => t(...(TASKS.get(task)?.about ?? ['', '']));
