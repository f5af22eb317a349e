// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
package app.api;

import com.esaulpaugh.headlong.abi.Function;
import com.esaulpaugh.headlong.abi.Tuple;
import com.esaulpaugh.headlong.abi.TupleType;
import com.fasterxml.jackson.databind.JsonNode;
import jakarta.servlet.http.HttpServletRequest;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import org.fisco.bcos.sdk.v3.client.Client;
import org.fisco.bcos.sdk.v3.client.protocol.model.TransactionAttribute;
import org.fisco.bcos.sdk.v3.crypto.keypair.CryptoKeyPair;
import org.fisco.bcos.sdk.v3.model.TransactionReceipt;
import org.fisco.bcos.sdk.v3.model.TransactionReceiptStatus;
import org.fisco.bcos.sdk.v3.transaction.manager.TransactionProcessor;
import org.fisco.bcos.sdk.v3.utils.Numeric;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** Deploys and calls any compiled contract, signing with the configured account. */
@RestController
class ContractController {
    /** Built-in contracts have short addresses and need no code. */
    private static final int BUILT_IN_ADDRESS_BITS = 32;
    private static final int CODEC = TransactionAttribute.EVM_ABI_CODEC;

    private final Client client;
    private final CryptoKeyPair account;
    private final Artifacts artifacts;
    private final ContractCodec codec;
    private final TransactionProcessor processor;

    ContractController(Client client, CryptoKeyPair account, Artifacts artifacts, ContractCodec codec) {
        this.client = client;
        this.account = account;
        this.artifacts = artifacts;
        this.codec = codec;
        this.processor = new TransactionProcessor(client, account, client.getGroup(), client.getChainId());
    }

    /** Runs before each route, so that a parameter such as ?value= is not silently ignored. */
    @ModelAttribute
    void rejectQuery(HttpServletRequest request) {
        if (request.getQueryString() != null) {
            throw new ApiException(HttpStatus.BAD_REQUEST, "query parameters are not supported");
        }
    }

    @PostMapping("/api/{name}")
    Map<String, Object> deploy(@PathVariable String name, @RequestBody(required = false) JsonNode body) {
        Artifact artifact = artifacts.get(name);
        if (!artifact.isDeployable()) {
            throw new ApiException(HttpStatus.NOT_FOUND,
                    name + " cannot be deployed: it is abstract, is an interface or needs linked libraries");
        }
        byte[] bytecode = Numeric.hexStringToByteArray(artifact.bytecode());
        byte[] data = concat(bytecode, JsonValues.encode(artifact.constructor(), body));
        TransactionReceipt receipt = processor.deployAndGetReceipt("", data, artifact.abi(), account, CODEC);
        Map<String, Object> response = describe(artifact, receipt);
        response.put("address", Numeric.prependHexPrefix(receipt.getContractAddress()));
        return response;
    }

    @PostMapping("/api/{name}/{address}/{route}")
    Map<String, Object> invoke(
            @PathVariable String name,
            @PathVariable String address,
            @PathVariable String route,
            @RequestBody(required = false) JsonNode body) {
        Artifact artifact = artifacts.get(name);
        Function function = artifact.functions().get(route);
        if (function == null) {
            throw new ApiException(HttpStatus.NOT_FOUND,
                    "unknown function " + route + "; expected " + artifact.functions().keySet());
        }
        byte[] data = concat(codec.selector(function), JsonValues.encode(function.getInputs(), body));
        requireContract(address);
        if (Artifact.isView(function)) {
            var call = processor.executeCall(account.getAddress(), address, data).getCallResult();
            requireSuccess(artifact, call.getStatus(), call.getOutput());
            return Map.of("result", decodeResult(function.getOutputs(), call.getOutput()));
        }
        String transaction = processor.createSignedTransaction(address, data, account, CODEC).getSignedTx();
        return describe(artifact, client.sendTransaction(transaction, false).getTransactionReceipt());
    }

    /** Without this check, a transaction to a mistyped address could succeed and do nothing. */
    private void requireContract(String address) {
        int bits = JsonValues.parseAddress(address, "address").value().bitLength();
        boolean builtIn = bits > 0 && bits <= BUILT_IN_ADDRESS_BITS;
        if (!builtIn && Numeric.cleanHexPrefix(client.getCode(address).getCode()).isEmpty()) {
            throw new ApiException(HttpStatus.NOT_FOUND, "there is no contract at " + address);
        }
    }

    private void requireSuccess(Artifact artifact, int status, String output) {
        if (status == TransactionReceiptStatus.RevertInstruction.getCode()) {
            String reason = codec.revertReason(artifact, output);
            throw new ApiException(HttpStatus.UNPROCESSABLE_ENTITY, "reverted: " + reason);
        }
        if (status != 0) {
            String cause = TransactionReceiptStatus.getStatusMessage(status, "status " + status).getMessage();
            throw new ApiException(HttpStatus.UNPROCESSABLE_ENTITY, "execution failed: " + cause);
        }
    }

    private Map<String, Object> describe(Artifact artifact, TransactionReceipt receipt) {
        requireSuccess(artifact, receipt.getStatus(), receipt.getOutput());
        Map<String, Object> response = new LinkedHashMap<>();
        response.put("transactionHash", receipt.getTransactionHash());
        response.put("blockNumber", receipt.getBlockNumber().toString());
        response.put("events", receipt.getLogEntries().stream().map(log -> codec.event(artifact, log)).toList());
        return response;
    }

    private static Object decodeResult(TupleType<Tuple> type, String output) {
        Tuple values = ContractCodec.decode(type, output).orElseThrow(() -> new ApiException(
                HttpStatus.UNPROCESSABLE_ENTITY, "the contract did not return " + type.getCanonicalType()));
        return type.size() == 1 ? JsonValues.format(type.get(0), values.get(0)) : JsonValues.format(type, values);
    }

    private static byte[] concat(byte[] first, byte[] second) {
        return ByteBuffer.allocate(first.length + second.length).put(first).put(second).array();
    }
}
