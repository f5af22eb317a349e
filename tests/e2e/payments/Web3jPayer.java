// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
import java.io.IOException;
import java.math.BigInteger;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.web3j.crypto.AccessListObject;
import org.web3j.crypto.Credentials;
import org.web3j.crypto.Hash;
import org.web3j.crypto.RawTransaction;
import org.web3j.crypto.TransactionEncoder;
import org.web3j.protocol.Web3j;
import org.web3j.protocol.core.DefaultBlockParameterName;
import org.web3j.protocol.core.Request;
import org.web3j.protocol.core.methods.response.EthSendTransaction;
import org.web3j.protocol.http.HttpService;
import org.web3j.tx.response.PollingTransactionReceiptProcessor;
import org.web3j.utils.Numeric;

/**
 * Runs the manual's examples: 200 payments through the signer, each twice, and one that it signs twice itself. The
 * arguments are the signer's URL, a node's URL, the payer's key and the payee.
 */
public final class Web3jPayer {
    static String payThroughSigner(HttpService service, String from, String to, String invoice) throws IOException {
        // web3j, through the signer
        var payment = Map.of("from", from, "to", to, "value", "0x1", "idempotencyKey", invoice);
        EthSendTransaction response =
                new Request<>("eth_sendTransaction", List.of(payment), service, EthSendTransaction.class).send();
        return response.getTransactionHash();
    }

    static EthSendTransaction pay(Web3j web3j, Credentials key, String to, String invoice) throws IOException {
        long chainId = web3j.ethChainId().send().getChainId().longValue();
        BigInteger nonce = web3j.ethGetTransactionCount(key.getAddress(), DefaultBlockParameterName.PENDING)
                .send()
                .getTransactionCount();
        BigInteger gasPrice = BigInteger.ZERO;
        BigInteger gasLimit = BigInteger.valueOf(30_000);
        BigInteger value = BigInteger.ONE;
        // web3j, with your own key
        var id = new AccessListObject("0x0000000000000000000000000000000000001100", List.of(Hash.sha3String(invoice)));
        var transaction = RawTransaction.createTransaction(chainId, nonce, gasPrice, gasLimit, to, value, "0x", List.of(id));
        EthSendTransaction response =
                web3j.ethSendRawTransaction(Numeric.toHexString(TransactionEncoder.signMessage(transaction, key))).send();
        return response;
    }

    public static void main(String[] args) throws Exception {
        var signer = new HttpService(args[0]);
        Web3j node = Web3j.build(new HttpService(args[1]));
        Credentials key = Credentials.create(args[2]);
        try {
            List<Callable<String>> requests = IntStream.range(0, 400)
                    .<Callable<String>>mapToObj(i -> () -> payThroughSigner(signer, key.getAddress(), args[3], "INV-" + i / 2))
                    .toList();
            var hashes = new HashSet<String>();
            for (Future<String> paid : Executors.newFixedThreadPool(16).invokeAll(requests)) {
                hashes.add(paid.get());
            }
            System.out.println(requests.size() + " responses, " + hashes.size() + " transactions");
            String hash = pay(node, key, args[3], "own").getTransactionHash();
            new PollingTransactionReceiptProcessor(node, 100, 100).waitForTransactionReceipt(hash);
            System.out.println(pay(node, key, args[3], "own").getError().getMessage());
        } catch (Exception error) {
            error.printStackTrace(System.out);
        } finally {
            System.exit(0); // The library's threads would keep the JVM running.
        }
    }
}
