// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
package app;

import static org.assertj.core.api.Assertions.assertThat;

import app.contracts.ILabelled;
import app.contracts.Shapes;
import java.math.BigInteger;
import org.fisco.bcos.sdk.v3.client.Client;
import org.fisco.bcos.sdk.v3.crypto.keypair.CryptoKeyPair;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

@SpringBootTest(webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT)
class ShapesTest {
    @Autowired Client client;
    @Autowired CryptoKeyPair account;

    @Test
    void aPartialWrapperWorksAndRegistersTheCompleteAbi() throws Exception {
        Shapes shapes = Shapes.deploy(client, account, "first");
        String address = shapes.getContractAddress();
        shapes.store(BigInteger.ONE, BigInteger.TEN.negate());

        assertThat(shapes.values(BigInteger.ONE)).isEqualTo(-10);
        assertThat(shapes.divide(BigInteger.TEN, BigInteger.TWO)).isEqualTo(5);
        assertThat(ILabelled.load(address, client, account).label()).isEqualTo("first");
        assertThat(client.getABI(address).getABI()).contains("\"pair\"", "\"long\"", "\"Rejected\"");
    }
}
