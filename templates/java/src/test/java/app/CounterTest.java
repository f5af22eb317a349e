// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
package app;

import static org.assertj.core.api.Assertions.assertThat;

import app.contracts.Counter;
import java.math.BigInteger;
import org.fisco.bcos.sdk.v3.client.Client;
import org.fisco.bcos.sdk.v3.crypto.keypair.CryptoKeyPair;
import org.fisco.bcos.sdk.v3.model.TransactionReceiptStatus;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

/** Uses the wrapper generated from contracts/Counter.sol against a running chain. */
@SpringBootTest(webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT)
class CounterTest {
    @Autowired Client client;
    @Autowired CryptoKeyPair account;

    @Test
    void increasesTheCountAndEmitsAnEvent() throws Exception {
        Counter counter = Counter.deploy(client, account, BigInteger.TEN);

        var receipt = counter.increase(BigInteger.TWO);

        assertThat(receipt.isStatusOK()).isTrue();
        assertThat(counter.count()).isEqualTo(2);
        assertThat(counter.getIncreasedEvents(receipt).get(0).sender).isEqualTo(account.getAddress());
    }

    @Test
    void revertsAboveTheLimit() throws Exception {
        Counter counter = Counter.deploy(client, account, BigInteger.ONE);

        var receipt = counter.increase(BigInteger.TWO);

        assertThat(receipt.getStatus()).isEqualTo(TransactionReceiptStatus.RevertInstruction.getCode());
        assertThat(counter.count()).isZero();
    }
}
