// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
package app.api;

import com.esaulpaugh.headlong.abi.Function;
import com.esaulpaugh.headlong.abi.Tuple;
import com.esaulpaugh.headlong.abi.TupleType;
import jakarta.servlet.http.HttpServletRequest;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import org.fisco.bcos.sdk.v3.client.Client;
import org.fisco.bcos.sdk.v3.client.protocol.request.Transaction;
import org.fisco.bcos.sdk.v3.model.TransactionReceipt;
import org.fisco.bcos.sdk.v3.model.TransactionReceiptStatus;
import org.fisco.bcos.sdk.v3.utils.Numeric;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.JsonNode;

/** Deploys and calls any compiled contract. Transactions go through the signer, at most once per key. */
@RestController
class ContractController {
    static final String KEY_HEADER = "Idempotency-Key";
    static final String KEY_PATTERN = "^[ -~]{1,128}$";
    /** Built-in contracts have short addresses and need no code. */
    private static final int BUILT_IN_ADDRESS_BITS = 32;

    private final Client client;
    private final Signer signer;
    private final Artifacts artifacts;
    private final ContractCodec codec;

    ContractController(Client client, Signer signer, Artifacts artifacts, ContractCodec codec) {
        this.client = client;
        this.signer = signer;
        this.artifacts = artifacts;
        this.codec = codec;
    }

    /** Runs before each route, so that a parameter such as ?value= is not silently ignored. */
    @ModelAttribute
    void rejectQuery(HttpServletRequest request) {
        if (request.getQueryString() != null) {
            throw new ApiException(HttpStatus.BAD_REQUEST, "query parameters are not supported");
        }
    }

    @PostMapping("/api/{name}")
    Map<String, Object> deploy(
            @PathVariable String name,
            @RequestHeader(name = KEY_HEADER, required = false) String key,
            @RequestBody(required = false) JsonNode body) throws InterruptedException {
        Artifact artifact = artifacts.get(name);
        if (!artifact.isDeployable()) {
            throw new ApiException(HttpStatus.NOT_FOUND,
                    name + " cannot be deployed: it is abstract, is an interface or needs linked libraries");
        }
        byte[] bytecode = Numeric.hexStringToByteArray(artifact.bytecode());
        byte[] data = concat(bytecode, JsonValues.encode(artifact.constructor(), body));
        TransactionReceipt receipt = send(artifact, key, null, data);
        Map<String, Object> response = describe(artifact, receipt);
        response.put("address", Numeric.prependHexPrefix(receipt.getContractAddress()));
        return response;
    }

    @PostMapping("/api/{name}/{address}/{route}")
    Map<String, Object> invoke(
            @PathVariable String name,
            @PathVariable String address,
            @PathVariable String route,
            @RequestHeader(name = KEY_HEADER, required = false) String key,
            @RequestBody(required = false) JsonNode body) throws InterruptedException {
        Artifact artifact = artifacts.get(name);
        Function function = artifact.functions().get(route);
        if (function == null) {
            throw new ApiException(HttpStatus.NOT_FOUND,
                    "unknown function " + route + "; expected " + artifact.functions().keySet());
        }
        byte[] data = concat(codec.selector(function), JsonValues.encode(function.getInputs(), body));
        requireContract(address);
        if (Artifact.isView(function)) {
            var call = client.call(new Transaction(signer.address(), address, data)).getCallResult();
            if (call.getStatus() != 0) {
                String message = describeFailure(artifact, call.getStatus(), call.getOutput());
                throw new ApiException(HttpStatus.UNPROCESSABLE_CONTENT, message);
            }
            return Map.of("result", decodeResult(function.getOutputs(), call.getOutput()));
        }
        return describe(artifact, send(artifact, key, address, data));
    }

    /** Returns the receipt of a successful transaction. `to` is null for a deployment. */
    private TransactionReceipt send(Artifact artifact, String header, String to, byte[] data)
            throws InterruptedException {
        String key = header == null ? UUID.randomUUID().toString() : header;
        if (!key.matches(KEY_PATTERN)) {
            throw new ApiException(HttpStatus.BAD_REQUEST, KEY_HEADER + " must be 1 to 128 printable ASCII characters");
        }
        TransactionReceipt receipt = signer.send(key, to, data, artifact.abi());
        if (receipt.getStatus() != 0) {
            String message = describeFailure(artifact, receipt.getStatus(), receipt.getOutput());
            throw new ApiException(HttpStatus.UNPROCESSABLE_CONTENT, message, key, receipt.getTransactionHash());
        }
        return receipt;
    }

    /** Without this check, a transaction to a mistyped address could succeed and do nothing. */
    private void requireContract(String address) {
        int bits = JsonValues.parseAddress(address, "address").value().bitLength();
        boolean builtIn = bits > 0 && bits <= BUILT_IN_ADDRESS_BITS;
        if (!builtIn && Numeric.cleanHexPrefix(client.getCode(address).getCode()).isEmpty()) {
            throw new ApiException(HttpStatus.NOT_FOUND, "there is no contract at " + address);
        }
    }

    private String describeFailure(Artifact artifact, int status, String output) {
        if (status == TransactionReceiptStatus.RevertInstruction.getCode()) {
            return "reverted: " + codec.revertReason(artifact, output);
        }
        String cause = TransactionReceiptStatus.getStatusMessage(status, "status " + status).getMessage();
        return "execution failed: " + cause;
    }

    private Map<String, Object> describe(Artifact artifact, TransactionReceipt receipt) {
        Map<String, Object> response = new LinkedHashMap<>();
        response.put("transactionHash", receipt.getTransactionHash());
        response.put("blockNumber", receipt.getBlockNumber().toString());
        response.put("events", receipt.getLogEntries().stream().map(log -> codec.event(artifact, log)).toList());
        return response;
    }

    private static Object decodeResult(TupleType<Tuple> type, String output) {
        Tuple values = ContractCodec.decode(type, output).orElseThrow(() -> new ApiException(
                HttpStatus.UNPROCESSABLE_CONTENT, "the contract did not return " + type.getCanonicalType()));
        return type.size() == 1 ? JsonValues.format(type.get(0), values.get(0)) : JsonValues.format(type, values);
    }

    private static byte[] concat(byte[] first, byte[] second) {
        return ByteBuffer.allocate(first.length + second.length).put(first).put(second).array();
    }
}
