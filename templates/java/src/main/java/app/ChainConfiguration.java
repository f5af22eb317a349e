// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
package app;

import java.net.URI;
import java.util.List;
import java.util.Map;
import org.fisco.bcos.sdk.v3.client.Client;
import org.fisco.bcos.sdk.v3.config.ConfigOption;
import org.fisco.bcos.sdk.v3.config.exceptions.ConfigException;
import org.fisco.bcos.sdk.v3.config.model.ConfigProperty;
import org.fisco.bcos.sdk.v3.crypto.CryptoSuite;
import org.fisco.bcos.sdk.v3.crypto.keypair.CryptoKeyPair;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;

/** Provides the SDK client and the signing account. Inject both to use a typed wrapper. */
@Configuration
public class ChainConfiguration {
    /** The settings are described in application.properties. */
    @ConfigurationProperties("hanse")
    public record Settings(
            URI rpcUrl,
            String group,
            String certificates,
            boolean tlcp,
            String keyFile,
            String privateKey,
            String signerUrl,
            String signerDirectory) {}

    @Bean(destroyMethod = "stop")
    Client client(Settings settings) throws ConfigException {
        URI url = settings.rpcUrl();
        if (url == null || url.getPort() < 0) {
            throw new ConfigException("Run under `hanse dev -- COMMAND`, or set HANSE_RPC_URL to https://HOST:PORT");
        }
        boolean tls = !settings.certificates().isEmpty();
        if (!tls && List.of("https", "wss").contains(url.getScheme())) {
            throw new ConfigException("Set HANSE_CERTIFICATES to the directory created by `hanse client new`");
        }
        var config = new ConfigProperty();
        config.setNetwork(Map.of("peers", List.of(url.getHost() + ":" + url.getPort())));
        config.setCryptoMaterial(Map.of(
                "enableSsl", String.valueOf(tls),
                "certPath", settings.certificates(),
                "useSMCrypto", String.valueOf(settings.tlcp())));
        return Client.build(settings.group(), new ConfigOption(config));
    }

    /** Only typed wrappers need the key, so a service that uses hanse.signer-url can start without one. */
    @Bean
    @Lazy
    CryptoKeyPair account(Client client, Settings settings) throws ConfigException {
        CryptoSuite suite = client.getCryptoSuite();
        if (!settings.keyFile().isEmpty()) {
            suite.loadAccount("pem", settings.keyFile(), null);
            return suite.getCryptoKeyPair();
        }
        if (!settings.privateKey().matches("(0x)?\\p{XDigit}{64}")) {
            throw new ConfigException("Set HANSE_KEY_FILE to a PEM file, or HANSE_PRIVATE_KEY to 64 hex digits");
        }
        return suite.loadKeyPair(settings.privateKey().replaceFirst("^0x", ""));
    }
}
