// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
package app;

import static org.assertj.core.api.Assertions.assertThat;

import app.contracts.Counter;
import java.math.BigInteger;
import java.util.Map;
import java.util.UUID;
import org.fisco.bcos.sdk.v3.client.Client;
import org.fisco.bcos.sdk.v3.crypto.keypair.CryptoKeyPair;
import org.fisco.bcos.sdk.v3.model.TransactionReceiptStatus;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.resttestclient.autoconfigure.AutoConfigureRestTestClient;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.http.HttpStatus;
import org.springframework.test.web.servlet.client.EntityExchangeResult;
import org.springframework.test.web.servlet.client.RestTestClient;
import tools.jackson.databind.JsonNode;

/** Uses contracts/Counter.sol, through its generated wrapper and the REST API, against a running chain. */
@SpringBootTest(webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT)
@AutoConfigureRestTestClient
class CounterTest {
    @Autowired Client client;
    @Autowired CryptoKeyPair account;
    @Autowired RestTestClient http;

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

    @Test
    void anIdempotencyKeyIncreasesOnceAndCannotBeReused() throws Exception {
        Counter counter = Counter.deploy(client, account, BigInteger.TEN);
        String key = UUID.randomUUID().toString();

        var first = increase(counter.getContractAddress(), "2", key);
        var repeated = increase(counter.getContractAddress(), "2", key);
        var other = increase(counter.getContractAddress(), "3", key);

        assertThat(first.getStatus()).isEqualTo(HttpStatus.OK);
        assertThat(repeated.getResponseBody()).isEqualTo(first.getResponseBody());
        assertThat(other.getStatus()).isEqualTo(HttpStatus.CONFLICT);
        assertThat(other.getResponseBody().get("transactionHash"))
                .isEqualTo(first.getResponseBody().get("transactionHash"));
        assertThat(counter.count()).isEqualTo(2);
    }

    @Test
    void rejectsAnAddressWithAWrongChecksum() {
        var response = increase("0x70997970C51812dc3A010C7d01b50e0d17dc79C3", "1", UUID.randomUUID().toString());

        assertThat(response.getStatus()).isEqualTo(HttpStatus.BAD_REQUEST);
    }

    private EntityExchangeResult<JsonNode> increase(String address, String amount, String key) {
        return http.post()
                .uri("/api/Counter/" + address + "/increase")
                .header("Content-Type", "application/json")
                .header("Idempotency-Key", key)
                .body(Map.of("amount", amount))
                .exchange()
                .returnResult(JsonNode.class);
    }
}
