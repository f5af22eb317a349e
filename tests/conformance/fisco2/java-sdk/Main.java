// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.lang.reflect.Method;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.fisco.bcos.sdk.BcosSDK;
import org.fisco.bcos.sdk.amop.AmopCallback;
import org.fisco.bcos.sdk.amop.AmopMsgOut;
import org.fisco.bcos.sdk.amop.AmopResponse;
import org.fisco.bcos.sdk.amop.AmopResponseCallback;
import org.fisco.bcos.sdk.amop.topic.AmopMsgIn;
import org.fisco.bcos.sdk.amop.topic.TopicType;
import org.fisco.bcos.sdk.client.Client;
import org.fisco.bcos.sdk.client.protocol.response.BcosBlock;
import org.fisco.bcos.sdk.client.protocol.response.BcosTransactionReceiptsDecoder;
import org.fisco.bcos.sdk.config.ConfigOption;
import org.fisco.bcos.sdk.config.model.ConfigProperty;
import org.fisco.bcos.sdk.crypto.keypair.CryptoKeyPair;
import org.fisco.bcos.sdk.eventsub.EventLogParams;
import org.fisco.bcos.sdk.eventsub.EventSubscribe;
import org.fisco.bcos.sdk.eventsub.filter.ScheduleTimeConfig;
import org.fisco.bcos.sdk.model.EventLog;
import org.fisco.bcos.sdk.model.JsonRpcResponse;
import org.fisco.bcos.sdk.model.TransactionReceipt;
import org.fisco.bcos.sdk.model.callback.TransactionCallback;
import org.fisco.bcos.sdk.network.TimeoutConfig;
import org.fisco.bcos.sdk.transaction.builder.TransactionBuilderService;
import org.fisco.bcos.sdk.transaction.codec.encode.TransactionEncoderService;
import org.fisco.bcos.sdk.transaction.manager.TransactionProcessor;
import org.fisco.bcos.sdk.transaction.manager.TransactionProcessorFactory;

/** One connection of the Java SDK 2.x. */
public final class Main implements Driver.Connection {
    private final BcosSDK sdk;
    private final Client client;
    private final TransactionProcessor processor;
    private CryptoKeyPair key;

    public static void main(String[] arguments) throws Exception {
        // By default the SDK reconnects every 20 s, and renews its event subscriptions every 10 s.
        TimeoutConfig.reconnectDelay = 1000;
        ScheduleTimeConfig.resendFrequency = 500;
        Driver.serve(Main::new);
    }

    private Main(String peer, String certificates) throws Exception {
        ConfigProperty settings = new ConfigProperty();
        settings.setCryptoMaterial(new HashMap<>(Map.of("certPath", certificates)));
        settings.setNetwork(new HashMap<>(Map.of("peers", List.of(peer))));
        sdk = new BcosSDK(new ConfigOption(settings));
        client = sdk.getClient(1);
        key = client.getCryptoSuite().getCryptoKeyPair();
        processor = TransactionProcessorFactory.createTransactionProcessor(client, key);
    }

    @Override
    public Object execute(String command, JsonNode request) throws Exception {
        String to = request.path("to").asText();
        String data = request.path("data").asText();
        return switch (command) {
            case "address" -> key.getAddress();
            case "account" -> loadAccount(data);
            case "sign" -> processor.createSignedTransaction(to, data, key);
            case "send" -> processor.sendTransactionAndGetReceipt(to, data, key);
            case "call" -> processor.executeCall(key.getAddress(), to, data).getCallResult();
            case "watch" -> watch(to, request.get("topic").asText(), request.get("from").asText());
            case "listen" -> listen(request.get("topic").asText(), request.path("privateKey").asText());
            case "publish" -> publish(request.get("topic").asText(), request.get("publicKey").asText());
            case "request" -> request(message(request));
            case "broadcast" -> broadcast(message(request));
            case "load" -> load(to, data, request);
            case "rehash" -> client.getTransactionByHash(data).getResult().calculateHash(client.getCryptoSuite());
            case "client" -> invoke(Client.class, client, request);
            case "service" -> invokeService(request);
            default -> throw new IllegalArgumentException("unknown command " + command);
        };
    }

    private String loadAccount(String file) {
        client.getCryptoSuite().loadAccount("pem", file, null);
        key = client.getCryptoSuite().getCryptoKeyPair();
        return key.getAddress();
    }

    private Object watch(String address, String topic, String from) {
        EventLogParams filter = new EventLogParams();
        filter.setFromBlock(from);
        filter.setToBlock("latest");
        filter.setAddresses(List.of(address));
        filter.setTopics(List.of(topic));
        EventSubscribe events = sdk.getEventSubscribe(1);
        return events.subscribeEvent(filter, (status, logs) -> {
            events.start(); // Its thread at once repeats each subscription that the node has not acknowledged yet.
            if (logs == null) return;
            for (EventLog log : logs) Driver.printEvent(log.getBlockNumber(), log.getTransactionHash(), log.getData(), log.getTopics());
        });
    }

    private Object listen(String topic, String privateKey) {
        AmopCallback callback = new AmopCallback() {
            @Override
            public byte[] receiveAmopMsg(AmopMsgIn message) {
                String text = new String(message.getContent(), StandardCharsets.UTF_8);
                Driver.print("message", text);
                return ("re: " + text).getBytes(StandardCharsets.UTF_8);
            }
        };
        if (privateKey.isEmpty()) sdk.getAmop().subscribeTopic(topic, callback);
        else sdk.getAmop().subscribePrivateTopics(topic, privateKey, callback);
        return null;
    }

    private Object publish(String topic, String publicKey) {
        sdk.getAmop().publishPrivateTopicWithHexPublicKeyList(topic, List.of(publicKey));
        return null;
    }

    private static AmopMsgOut message(JsonNode request) {
        AmopMsgOut message = new AmopMsgOut();
        message.setType(request.path("isPrivate").asBoolean() ? TopicType.PRIVATE_TOPIC : TopicType.NORMAL_TOPIC);
        message.setTopic(request.get("topic").asText());
        message.setContent(request.get("data").asText().getBytes(StandardCharsets.UTF_8));
        message.setTimeout(10_000);
        return message;
    }

    private String request(AmopMsgOut message) throws Exception {
        CompletableFuture<AmopResponse> future = new CompletableFuture<>();
        sdk.getAmop().sendAmopMsg(message, new AmopResponseCallback() {
            @Override
            public void onResponse(AmopResponse response) {
                future.complete(response);
            }
        });
        AmopResponse response = future.get();
        if (response.getErrorCode() != 0) throw new IllegalStateException("error code " + response.getErrorCode());
        return new String(response.getAmopMsgIn().getContent(), StandardCharsets.UTF_8);
    }

    private Object broadcast(AmopMsgOut message) {
        sdk.getAmop().broadcastAmopMsg(message);
        return null;
    }

    private Map<String, Integer> load(String to, String data, JsonNode request) throws Exception {
        int count = request.get("count").asInt();
        int rejectEvery = request.get("rejectEvery").asInt();
        Semaphore window = new Semaphore(request.get("window").asInt());
        CountDownLatch outstanding = new CountDownLatch(count);
        Map<String, Integer> outcomes = new ConcurrentHashMap<>();
        TransactionBuilderService builder = new TransactionBuilderService(client);
        TransactionEncoderService encoder = new TransactionEncoderService(client.getCryptoSuite());
        for (int i = 1; i <= count; ++i) {
            BigInteger limit = i % rejectEvery == 0 ? BigInteger.ONE : client.getBlockLimit();
            byte[] signed = encoder.encodeAndSignBytes(builder.createTransaction(limit, to, data, BigInteger.ONE, BigInteger.ONE), key);
            String hash = hex(client.getCryptoSuite().hash(signed));
            AtomicBoolean hasReceipt = new AtomicBoolean();
            window.acquire();
            client.sendRawTransactionAndGetReceiptAsync(hex(signed), new TransactionCallback() {
                @Override
                public void onResponse(TransactionReceipt receipt) {
                    if (hasReceipt.getAndSet(true)) {
                        outcomes.merge("duplicate", 1, Integer::sum);
                        return;
                    }
                    String note = hash.equals(receipt.getTransactionHash()) ? "" : " with a wrong hash";
                    outcomes.merge(Integer.decode(receipt.getStatus()) + note, 1, Integer::sum);
                    window.release();
                    outstanding.countDown();
                }
            });
        }
        outstanding.await(); // The SDK reports a lost receipt with status 50001 after 30 s.
        TimeUnit.MILLISECONDS.sleep(500); // A duplicate would arrive after the last receipt.
        return outcomes;
    }

    private static String hex(byte[] bytes) {
        return "0x" + HexFormat.of().formatHex(bytes);
    }

    private Object invokeService(JsonNode request) throws Exception {
        Class<?> type = Class.forName("org.fisco.bcos.sdk.contract.precompiled." + request.get("service").asText());
        return invoke(type, type.getConstructor(Client.class, CryptoKeyPair.class).newInstance(client, key), request);
    }

    /** Jackson cannot write the SDK's class for the hashes in a block. */
    private static Object withHashes(BcosBlock.Block block) {
        List<Object> transactions = block.getTransactions().stream().map(each -> (Object) each.get()).toList();
        block.setTransactions(List.of());
        return Driver.JSON.<ObjectNode>valueToTree(block).set("transactions", Driver.JSON.valueToTree(transactions));
    }

    /** Calls a blocking method by its name, and returns what the SDK has parsed. */
    private static Object invoke(Class<?> type, Object target, JsonNode request) throws Exception {
        JsonNode given = request.get("args");
        for (Method method : type.getMethods()) {
            if (!method.getName().equals(request.get("method").asText())) continue;
            if (method.getParameterCount() != given.size() || method.getReturnType() == void.class) continue;
            Object[] args = new Object[given.size()];
            for (int i = 0; i < args.length; ++i) args[i] = Driver.JSON.convertValue(given.get(i), method.getParameterTypes()[i]);
            Object result = method.invoke(target, args);
            if (result instanceof BcosTransactionReceiptsDecoder batch) return batch.decodeTransactionReceiptsInfo();
            if (result instanceof BcosBlock block) return withHashes(block.getBlock());
            return result instanceof JsonRpcResponse<?> response ? response.getResult() : result;
        }
        throw new NoSuchMethodException(request.toString());
    }
}
