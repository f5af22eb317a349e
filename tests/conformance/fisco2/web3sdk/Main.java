// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.fisco.bcos.channel.client.ChannelPushCallback;
import org.fisco.bcos.channel.client.Service;
import org.fisco.bcos.channel.client.TransactionSucCallback;
import org.fisco.bcos.channel.dto.ChannelPush;
import org.fisco.bcos.channel.dto.ChannelRequest;
import org.fisco.bcos.channel.dto.ChannelResponse;
import org.fisco.bcos.channel.event.filter.EventLogUserParams;
import org.fisco.bcos.channel.event.filter.ServiceEventLogPushCallback;
import org.fisco.bcos.channel.handler.ChannelConnections;
import org.fisco.bcos.channel.handler.GroupChannelConnectionsConfig;
import org.fisco.bcos.web3j.crypto.Credentials;
import org.fisco.bcos.web3j.crypto.gm.GenCredential;
import org.fisco.bcos.web3j.protocol.ObjectMapperFactory;
import org.fisco.bcos.web3j.protocol.Web3j;
import org.fisco.bcos.web3j.protocol.channel.ChannelEthereumService;
import org.fisco.bcos.web3j.protocol.core.DefaultBlockParameterName;
import org.fisco.bcos.web3j.protocol.core.methods.request.Transaction;
import org.fisco.bcos.web3j.protocol.core.methods.response.Log;
import org.fisco.bcos.web3j.protocol.core.methods.response.TransactionReceipt;
import org.fisco.bcos.web3j.tx.Contract;
import org.fisco.bcos.web3j.tx.MerkleProofUtility;
import org.fisco.bcos.web3j.tx.TransactionManager;
import org.fisco.bcos.web3j.tx.txdecode.LogResult;
import org.springframework.core.io.FileSystemResource;

/** One connection of web3sdk. It is Java 8, because web3sdk 2.4 needs an old JDK. */
@SuppressWarnings("deprecation")
public final class Main implements Driver.Connection {
    private static final BigInteger GAS = BigInteger.valueOf(30_000_000);

    private final Service service = new Service();
    private final Credentials key = GenCredential.create();
    private final Web3j web3j;
    private final TransactionManager transactions;

    public static void main(String[] arguments) throws Exception {
        Driver.serve(Main::new);
    }

    private Main(String peer, String certificates) throws Exception {
        ChannelConnections group = new ChannelConnections();
        group.setGroupId(1);
        group.setConnectionsStr(Arrays.asList(peer));
        GroupChannelConnectionsConfig config = new GroupChannelConnectionsConfig();
        config.setAllChannelConnections(Arrays.asList(group));
        config.setCaCert(new FileSystemResource(certificates + "/ca.crt"));
        config.setSslCert(new FileSystemResource(certificates + "/sdk.crt"));
        config.setSslKey(new FileSystemResource(certificates + "/sdk.key"));
        service.setAllChannelConnections(config);
        service.setGroupId(1);
        service.run();
        ChannelEthereumService channel = new ChannelEthereumService();
        channel.setChannelService(service);
        channel.setTimeout(10_000);
        web3j = Web3j.build(channel, 1);
        transactions = Contract.getTheTransactionManager(web3j, key);
    }

    @Override
    public Object execute(String command, JsonNode request) throws Exception {
        String to = request.path("to").asText();
        String data = request.path("data").asText();
        switch (command) {
            case "address": return key.getAddress();
            case "send": return send(to, data);
            case "call": return web3j.call(Transaction.createEthCallTransaction(key.getAddress(), to, data), DefaultBlockParameterName.LATEST)
                    .send().getValue();
            case "watch": return watch(to, request.get("topic").asText(), request.get("from").asText());
            case "listen": return listen(request.get("topic").asText());
            case "request": return request(message(request));
            case "broadcast": return broadcast(message(request));
            case "verify": return verify(request);
            default: throw new IllegalArgumentException("unknown command " + command);
        }
    }

    private Object send(String to, String data) throws Exception {
        CompletableFuture<TransactionReceipt> future = new CompletableFuture<>();
        transactions.sendTransaction(GAS, GAS, to, data, BigInteger.ZERO, null, new TransactionSucCallback() {
            @Override
            public void onResponse(TransactionReceipt receipt) {
                future.complete(receipt);
            }
        });
        TransactionReceipt receipt = future.get(30, TimeUnit.SECONDS);
        if (receipt.getTransactionHash() == null) throw new IllegalStateException(receipt.getStatus());
        return Driver.object("status", receipt.getStatus(), "transactionHash", receipt.getTransactionHash(), "from", receipt.getFrom(),
                "blockNumber", receipt.getBlockNumber(), "contractAddress", receipt.getContractAddress(), "output", receipt.getOutput());
    }

    private static Object verify(JsonNode request) throws Exception {
        TransactionReceipt receipt = ObjectMapperFactory.getObjectMapper().treeToValue(request.get("receipt"), TransactionReceipt.class);
        return Driver.object(
                "transaction", MerkleProofUtility.verifyTransaction(receipt.getTransactionHash(), receipt.getTransactionIndex(),
                        request.get("transactionsRoot").asText(), receipt.getTxProof()),
                "receipt", MerkleProofUtility.verifyTransactionReceipt(request.get("receiptsRoot").asText(), receipt, receipt.getReceiptProof()));
    }

    private Object watch(String address, String topic, String from) {
        EventLogUserParams filter = new EventLogUserParams();
        filter.setFromBlock(from);
        filter.setToBlock("latest");
        filter.setAddresses(new ArrayList<>(Arrays.asList(address)));
        filter.setTopics(new ArrayList<>(Arrays.asList(topic)));
        service.registerEventLogFilter(filter, new ServiceEventLogPushCallback() {
            @Override
            public void onPushEventLog(int status, List<LogResult> results) {
                if (results == null) return;
                for (LogResult result : results) {
                    Log log = result.getLog();
                    Driver.printEvent(log.getBlockNumber(), log.getTransactionHash(), log.getData(), log.getTopics());
                }
            }
        });
        return null;
    }

    private Object listen(String topic) {
        service.setPushCallback(new ChannelPushCallback() {
            @Override
            public void onPush(ChannelPush push) {
                Driver.print("message", push.getContent());
                ChannelResponse response = new ChannelResponse();
                response.setContent("re: " + push.getContent());
                response.setErrorCode(0);
                push.sendResponse(response);
            }
        });
        service.addTopics(new HashSet<>(Arrays.asList(topic)));
        service.updateTopicsToNode();
        return null;
    }

    private ChannelRequest message(JsonNode request) {
        ChannelRequest message = new ChannelRequest();
        message.setToTopic(request.get("topic").asText());
        message.setMessageID(service.newSeq());
        message.setContent(request.get("data").asText());
        message.setTimeout(10_000);
        return message;
    }

    private String request(ChannelRequest message) {
        ChannelResponse response = service.sendChannelMessage2(message);
        if (response.getErrorCode() != 0) throw new IllegalStateException("error code " + response.getErrorCode());
        return response.getContent();
    }

    private Object broadcast(ChannelRequest message) {
        service.asyncMulticastChannelMessage2(message);
        return null;
    }
}
