// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The values in the core.yaml and orderer.yaml that Fabric 2.5 and 3 ship, by which a changed setting is recognised.
#pragma once
#include <string_view>

namespace hanse::fabric {

// Words of the form [SECTION] or KEY=VALUE. A key has one word for each value that a version ships. A value has no
// spaces, and a final * matches any text. Settings that the converters always read are left out.
inline constexpr std::string_view kSampleValues = R"ini(
[peer] id=jdoe networkId=dev addressAutoDetect=false fileSystemPath=/var/hyperledger/production
maxRecvMsgSize=104857600 maxSendMsgSize=104857600 [peer.gateway] enabled=true endorsementTimeout=30s
broadcastTimeout=30s dialTimeout=2m [peer.keepalive] interval=7200s timeout=20s minInterval=60s
[peer.keepalive.client] interval=60s timeout=20s [peer.keepalive.deliveryClient] interval=60s timeout=20s
[peer.gossip] orgLeader=true membershipTrackerInterval=5s maxBlockCountToStore=10 maxPropagationBurstLatency=10ms
maxPropagationBurstSize=10 propagateIterations=1 propagatePeerNum=3 pullInterval=4s pullPeerNum=3
requestStateInfoInterval=4s publishStateInfoInterval=4s publishCertPeriod=10s skipBlockVerification=false
dialTimeout=3s connTimeout=2s recvBuffSize=20 sendBuffSize=200 digestWaitTime=1s requestWaitTime=1500ms
responseWaitTime=2s aliveTimeInterval=5s aliveExpirationTimeout=25s reconnectInterval=25s maxConnectionAttempts=120
msgExpirationFactor=20 [peer.gossip.election] startupGracePeriod=15s membershipSampleInterval=1s
leaderAliveThreshold=10s leaderElectionDuration=5s [peer.gossip.pvtData] pullRetryThreshold=60s
transientstoreMaxBlockRetention=1000 btlPullMargin=10 reconcileBatchSize=10 reconcileSleepInterval=1m
reconciliationEnabled=true skipPullingInvalidTransactionsDuringCommit=false transientstoreMaxBlockRetention=20000
[peer.gossip.pvtData.implicitCollectionDisseminationPolicy] requiredPeerCount=0 maxPeerCount=1 [peer.gossip.state]
enabled=false checkInterval=10s responseTimeout=3s batchSize=10 blockBufferSize=20 maxRetries=3 [peer.tls.rootcert]
file=tls/ca.crt [peer.tls.clientRootCAs] files=tls/ca.crt [peer.BCCSP.SW] Hash=SHA2 Security=256 [peer.client]
connTimeout=3s [peer.deliveryclient] blockGossipEnabled=true reconnectTotalTimeThreshold=3600s connTimeout=3s
reConnectBackoffThreshold=3600s blockGossipEnabled=false blockCensorshipTimeoutKey=30s minimalReconnectInterval=100ms
policy=cluster [peer.profile] enabled=false listenAddress=0.0.0.0:6060 [peer.handlers.endorsers.escc]
name=DefaultEndorsement [peer.handlers.validators.vscc] name=DefaultValidation [peer.discovery] enabled=true
authCacheEnabled=true authCacheMaxSize=1000 authCachePurgeRetentionRatio=0.75 orgMembersAllowedAccess=false
[peer.limits.concurrency] endorserService=2500 deliverService=2500 gatewayService=500 [vm]
endpoint=unix:///var/run/docker.sock [vm.docker.tls] enabled=false [vm.docker.tls.ca] file=docker/ca.crt
[vm.docker.tls.cert] file=docker/tls.crt [vm.docker.tls.key] file=docker/tls.key [vm.docker] attachStdout=false
[vm.docker.hostConfig] NetworkMode=host Memory=2147483648 [vm.docker.hostConfig.LogConfig] Type=json-file
[vm.docker.hostConfig.LogConfig.Config] max-size=50m max-file=5 [chaincode] builder=$(DOCKER_NS)/* pull=false
startuptimeout=300s keepalive=0 [chaincode.golang] runtime=$(DOCKER_NS)/* dynamicLink=false [chaincode.java]
runtime=$(DOCKER_NS)/* [chaincode.node] runtime=$(DOCKER_NS)/* [chaincode.system] _lifecycle=enable cscc=enable
lscc=enable qscc=enable [chaincode.logging] level=info shim=warning format=%{color}* [ledger.state]
totalQueryLimit=100000 [ledger.state.couchDBConfig] couchDBAddress=127.0.0.1:5984 maxRetries=3 maxRetriesOnStartup=10
requestTimeout=35s internalQueryLimit=1000 maxBatchUpdateSize=1000 createGlobalChangesDB=false cacheSize=64
[ledger.history] enableHistoryDatabase=true [ledger.pvtdataStore] collElgProcMaxDbBatchSize=5000
collElgProcDbBatchesInterval=1000 deprioritizedDataReconcilerInterval=60m purgeInterval=100 purgedKeyAuditLogging=true
[ledger.snapshots] rootDir=/var/hyperledger/production/snapshots [operations] listenAddress=127.0.0.1:9443
[operations.tls] enabled=false clientAuthRequired=false [metrics] provider=disabled [metrics.statsd] network=udp
address=127.0.0.1:8125 writeInterval=10s [chaincode.runtimeParams] useWriteBatch=true maxSizeWriteBatch=1000
useGetMultipleKeys=true maxSizeGetMultipleKeys=1000 [General.TLS] RootCAs=tls/ca.crt [General.Keepalive]
ServerMinInterval=60s ServerInterval=7200s ServerTimeout=20s [General] MaxRecvMsgSize=104857600
MaxSendMsgSize=104857600 BootstrapMethod=file [General.Cluster] SendBufferSize=100 [General.Profile] Enabled=false
Address=0.0.0.0:6060 [General.BCCSP.SW] Hash=SHA2 Security=256 [FileLedger]
Location=/var/hyperledger/production/orderer [Kafka.Retry] ShortInterval=5s ShortTotal=10m LongInterval=5m
LongTotal=12h [Kafka.Retry.NetworkTimeouts] DialTimeout=10s ReadTimeout=10s WriteTimeout=10s [Kafka.Retry.Metadata]
RetryBackoff=250ms RetryMax=3 [Kafka.Retry.Producer] RetryBackoff=100ms RetryMax=3 [Kafka.Retry.Consumer]
RetryBackoff=2s [Kafka.Topic] ReplicationFactor=3 [Kafka] Verbose=false [Kafka.TLS] Enabled=false [Kafka.SASLPlain]
Enabled=false [Operations] ListenAddress=127.0.0.1:8443 [Operations.TLS] Enabled=false ClientAuthRequired=false
[Metrics] Provider=disabled [Metrics.Statsd] Network=udp Address=127.0.0.1:8125 WriteInterval=30s [Admin.TLS]
Enabled=false ClientAuthRequired=true [ChannelParticipation] Enabled=false MaxRequestBodySize=1MB Enabled=true
[Consensus] WALDir=/var/hyperledger/production/orderer/etcdraft/wal
SnapDir=/var/hyperledger/production/orderer/etcdraft/snapshot [General.Backoff] BaseDelay=1s Multiplier=1.6
MaxDelay=2m [General.Throttling] Rate=0 InactivityTimeout=5s
)ini";

}  // namespace hanse::fabric
