// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
package hanse;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.fisco.bcos.sdk.v3.client.Client;
import org.fisco.bcos.sdk.v3.codec.ContractCodec;
import org.fisco.bcos.sdk.v3.model.TransactionReceipt;
import org.fisco.bcos.sdk.v3.model.callback.TransactionCallback;
import org.fisco.bcos.sdk.v3.transaction.manager.AssembleTransactionProcessor;
import org.fisco.bcos.sdk.v3.transaction.manager.TransactionProcessorFactory;
import org.fisco.bcos.sdk.v3.transaction.model.dto.CallResponse;
import org.fisco.bcos.sdk.v3.transaction.model.dto.TransactionResponse;
import org.fisco.bcos.sdk.v3.utils.Hex;

/** A contract at an address, used through the SDK's AssembleTransactionProcessor with the client's own account. */
final class Contract {
    final String address;
    final String abi;
    final AssembleTransactionProcessor processor;
    private final Client client;

    Contract(Client client, String abi, String address) {
        this.client = client;
        this.abi = abi;
        this.address = address;
        processor = processor(client);
    }

    static AssembleTransactionProcessor processor(Client client) {
        return TransactionProcessorFactory.createAssembleTransactionProcessor(client, client.getCryptoSuite().getCryptoKeyPair());
    }

    static Contract deploy(Client client, String abi, String binary, Object... parameters) throws Exception {
        TransactionResponse response = processor(client).deployAndGetResponse(abi, binary, List.of(parameters));
        if (response.getReturnCode() != 0)
            throw new IllegalStateException("not deployed: " + response.getReturnCode() + " " + response.getReturnMessage());
        return new Contract(client, abi, response.getContractAddress());
    }

    TransactionResponse send(String function, Object... parameters) throws Exception {
        return processor.sendTransactionAndGetResponse(address, abi, function, List.of(parameters));
    }

    /** The first value that a call returns, as text; bytes as hex digits. */
    String ask(String function, Object... parameters) throws Exception {
        return results(function, parameters).get(0);
    }

    List<String> results(String function, Object... parameters) throws Exception {
        String sender = client.getCryptoSuite().getCryptoKeyPair().getAddress();
        CallResponse response = processor.sendCall(sender, address, abi, function, List.of(parameters));
        if (response.getReturnCode() != 0)
            throw new IllegalStateException(response.getReturnCode() + " " + response.getReturnMessage());
        return response.getReturnObject().stream().map(value -> value instanceof byte[] bytes ? Hex.toHexString(bytes) : String.valueOf(value)).toList();
    }

    /** With a call that encode() made: the SDK reads the whole ABI again for each, which takes longer than a block. */
    CompletableFuture<TransactionReceipt> sendAsync(byte[] call) {
        CompletableFuture<TransactionReceipt> answer = new CompletableFuture<>();
        processor.sendTransactionAsync(address, call, 0, new TransactionCallback() {
            @Override
            public void onResponse(TransactionReceipt receipt) {
                answer.complete(receipt);
            }
        });
        return answer;
    }

    /** The call's bytes, for contracts that pass them on. */
    byte[] encode(String function, Object... parameters) throws Exception {
        return new ContractCodec(client.getCryptoSuite(), false).encodeMethod(abi, function, List.of(parameters));
    }
}
