// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
package app.api;

import app.ChainConfiguration.Settings;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.fisco.bcos.sdk.v3.client.Client;
import org.fisco.bcos.sdk.v3.client.exceptions.ClientException;
import org.fisco.bcos.sdk.v3.model.TransactionReceipt;
import org.fisco.bcos.sdk.v3.model.TransactionReceiptStatus;
import org.fisco.bcos.sdk.v3.utils.Numeric;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Sends transactions through `hanse signer`. The signer stores each transaction before sending it, and resends it until
 * the outcome is final. An idempotency key that it already knows gets the first outcome again. Thread-safe.
 */
@Component
public class Signer implements AutoCloseable {
    private static final int REVERTED = 3;
    private static final Map<Integer, HttpStatus> STATUS_BY_CODE = Map.of(
            -32003, HttpStatus.UNPROCESSABLE_CONTENT, // Cancelled or expired; it will never be executed.
            -32004, HttpStatus.CONFLICT, // The key was used with other content.
            -32602, HttpStatus.BAD_REQUEST,
            -32000, HttpStatus.SERVICE_UNAVAILABLE); // The signer is busy, or does not permit the transaction.

    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Settings settings;
    private final Client client;
    private final ObjectMapper json;
    private final String address;
    private String url;
    private Process process;

    Signer(Settings settings, Client client, ObjectMapper json) throws IOException, InterruptedException {
        this.settings = settings;
        this.client = client;
        this.json = json;
        this.url = settings.signerUrl();
        JsonNode response = request("eth_accounts", List.of());
        this.address = response.at("/result/0").stringValue(null);
        if (address == null) {
            throw new IOException("The signer offers no account: " + response);
        }
    }

    public String address() {
        return address;
    }

    /**
     * Sends a transaction at most once per key, and returns its final receipt, whose status the caller must check. If
     * its gas estimate reverted, the receipt has no hash. A deployment has an `abi` instead of `to`.
     */
    public TransactionReceipt send(String key, String to, byte[] data, String abi) throws InterruptedException {
        var transaction = json.createObjectNode()
                .put("from", address)
                .put("data", Numeric.toHexString(data))
                .put("idempotencyKey", key)
                .put(to == null ? "abi" : "to", to == null ? abi : to);
        JsonNode response;
        try {
            response = request("eth_sendTransaction", List.of(transaction));
        } catch (IOException | JacksonException error) {
            throw unknown("the signer did not respond", key, null);
        }
        if (response.hasNonNull("result")) {
            return readReceipt(key, response.get("result").asString());
        }
        JsonNode error = response.path("error");
        if (error.path("code").asInt(0) == REVERTED) {
            var receipt = new TransactionReceipt();
            receipt.setStatus(TransactionReceiptStatus.RevertInstruction.getCode());
            receipt.setOutput(error.path("data").asString(""));
            receipt.setTransactionHash(findReverted(key));
            return receipt;
        }
        HttpStatus status = STATUS_BY_CODE.getOrDefault(error.path("code").asInt(0), HttpStatus.GATEWAY_TIMEOUT);
        String hash = error.at("/data/transactionHash").stringValue(null);
        if (error.at("/data/status").asString("").equals("not_sent")) {
            hash = null;
            status = HttpStatus.UNPROCESSABLE_CONTENT; // For example, it lacked funds.
        }
        throw new ApiException(status, error.path("message").asString(""), key, hash);
    }

    /** The signer stops when its standard input closes, which also happens if this process is killed. */
    @Override
    public synchronized void close() throws IOException {
        if (process != null) {
            process.getOutputStream().close();
        }
    }

    /** Returns null unless the key's transaction is known to have reverted in a block, which is final for the key. */
    private String findReverted(String key) throws InterruptedException {
        try {
            JsonNode payment = request("hanse_getPayment", List.of(address, key)).path("result");
            boolean reverted = payment.path("status").asString("").equals("reverted");
            return reverted ? payment.get("transactionHash").asString() : null;
        } catch (IOException | JacksonException error) {
            return null;
        }
    }

    /** This service's node may be slightly behind the one that reported the outcome to the signer. */
    private TransactionReceipt readReceipt(String key, String hash) throws InterruptedException {
        String cause = "the node does not have it";
        for (long end = System.currentTimeMillis() + 5000; System.currentTimeMillis() < end; Thread.sleep(100)) {
            try {
                TransactionReceipt receipt = client.getTransactionReceipt(hash, false).getTransactionReceipt();
                if (receipt != null) {
                    return receipt;
                }
            } catch (ClientException error) {
                cause = error.getMessage();
            }
        }
        throw unknown("transaction " + hash + " is final, but its receipt is unavailable: " + cause, key, hash);
    }

    private static ApiException unknown(String cause, String key, String hash) {
        String advice = "; to learn the outcome, repeat the request with the same Idempotency-Key";
        return new ApiException(HttpStatus.GATEWAY_TIMEOUT, cause + advice, key, hash);
    }

    private JsonNode request(String method, List<?> params) throws IOException, InterruptedException {
        byte[] body = json.writeValueAsBytes(Map.of("jsonrpc", "2.0", "id", 1, "method", method, "params", params));
        var request = HttpRequest.newBuilder(ensureRunning())
                .header("Content-Type", "application/json")
                .timeout(Duration.ofSeconds(60))
                .POST(HttpRequest.BodyPublishers.ofByteArray(body));
        return json.readTree(http.send(request.build(), HttpResponse.BodyHandlers.ofByteArray()).body());
    }

    /** Returns the signer's URL. Unless hanse.signer-url is set, it starts a signer if none is running. */
    private synchronized URI ensureRunning() throws IOException {
        if (settings.signerUrl().isEmpty() && (process == null || !process.isAlive())) {
            process = command().start();
            String line = process.inputReader().readLine();
            if (line == null) {
                throw new IOException("hanse signer did not start; see its message above");
            }
            url = json.readTree(line).get("url").asString();
        }
        return URI.create(url);
    }

    private ProcessBuilder command() {
        boolean tls = !settings.certificates().isEmpty();
        String node = (tls ? "https://" : "http://") + settings.rpcUrl().getAuthority();
        var argv = new ArrayList<>(List.of(
                "hanse", "signer", "serve", settings.signerDirectory(), "--rpc", node, "--group", settings.group()));
        if (tls) {
            String protocol = settings.tlcp() ? "tlcp" : "tls";
            argv.addAll(List.of("--rpc-sdk", settings.certificates(), "--rpc-tls-protocol", protocol));
        }
        var command = new ProcessBuilder(argv).redirectError(ProcessBuilder.Redirect.INHERIT);
        if (settings.keyFile().isEmpty()) {
            command.environment().remove("HANSE_PRIVATE_KEY_FILE");
            command.environment().put("HANSE_PRIVATE_KEY", settings.privateKey());
        } else {
            command.environment().put("HANSE_PRIVATE_KEY_FILE", settings.keyFile());
        }
        return command;
    }
}
