// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
package hanse;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.fisco.bcos.sdk.v3.BcosSDK;
import org.fisco.bcos.sdk.v3.client.Client;

/**
 * The running chain as the SDK's users reach it: by a config.toml that names peers and the folder of certificates, and
 * all else as the SDK has it by default. Only the timeout is longer than the default under CTest.
 */
final class Chain {
    final List<String> peers;
    final Path folder; // for what a run makes
    final String program; // the hanse command
    final BcosSDK sdk; // knows all nodes
    final Client client; // of group0, over `sdk`
    final boolean sm; // whether group0 was made with the SM suite

    private final Path certificates;
    private final boolean tlcp;
    private final int timeoutMs;
    private final JsonNode contracts;

    Chain(Path settings) throws Exception {
        JsonNode json = new ObjectMapper().readTree(settings.toFile());
        peers = StreamSupport.stream(json.get("peers").spliterator(), false).map(JsonNode::asText).toList();
        folder = settings.getParent();
        program = json.get("program").asText();
        certificates = Path.of(json.get("certificates").asText());
        tlcp = json.get("tlcp").asBoolean();
        timeoutMs = json.get("timeoutMs").asInt();
        sm = json.get("sm").asBoolean();
        contracts = json.get("contracts");
        sdk = BcosSDK.build(config("all", peers));
        client = sdk.getClient("group0");
    }

    /** Writes config.toml as its users do, and answers its path. */
    String config(String name, List<String> some) throws IOException {
        String quoted = some.stream().map(peer -> '"' + peer + '"').collect(Collectors.joining(", "));
        String text = """
                [cryptoMaterial]
                certPath = "%s"
                useSMCrypto = "%s"
                [network]
                peers = [%s]
                defaultGroup = "group0"
                messageTimeout = "%d"
                [account]
                keyStoreDir = "%s"
                """.formatted(certificates, tlcp, quoted, timeoutMs, folder.resolve("account"));
        return Files.writeString(folder.resolve(name + ".toml"), text).toString();
    }

    /** An SDK of its own that knows one node only. */
    BcosSDK only(int node) throws Exception {
        return BcosSDK.build(config("node" + node, List.of(peers.get(node))));
    }

    String abi(String contract) {
        return contracts.get(contract).get("abi").toString();
    }

    String binary(String contract) {
        return contracts.get(contract).get("bytecode").asText().substring(2);
    }

    Contract deploy(String contract, Object... parameters) throws Exception {
        return Contract.deploy(client, abi(contract), binary(contract), parameters);
    }

    Contract at(String contract, String address) {
        return new Contract(client, abi(contract), address);
    }
}
