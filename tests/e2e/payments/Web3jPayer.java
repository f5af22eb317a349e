// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
import java.math.BigDecimal;
import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.web3j.protocol.Web3j;
import org.web3j.protocol.http.HttpService;
import org.web3j.tx.ClientTransactionManager;
import org.web3j.tx.Transfer;
import org.web3j.utils.Convert;

/** Makes 400 equal payments from 16 threads. The arguments are the signer's URL, the payer and the payee. */
public final class Web3jPayer {
    public static void main(String[] args) throws Exception {
        Web3j web3j = Web3j.build(new HttpService(args[0]));
        Transfer transfer = new Transfer(web3j, new ClientTransactionManager(web3j, args[1]));
        Callable<Boolean> pay = () -> transfer.sendFunds(args[2], BigDecimal.ONE, Convert.Unit.WEI).send().isStatusOK();
        int count = 0;
        try {
            for (Future<Boolean> paid : Executors.newFixedThreadPool(16).invokeAll(Collections.nCopies(400, pay))) {
                count += paid.get() ? 1 : 0;
            }
        } finally {
            System.out.println(count + " successful receipts");
            System.exit(0); // The library's threads would keep the JVM running.
        }
    }
}
