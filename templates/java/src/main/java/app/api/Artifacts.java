// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
package app.api;

import java.io.IOException;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import org.fisco.bcos.sdk.v3.client.Client;
import org.fisco.bcos.sdk.v3.model.CryptoType;
import org.springframework.core.io.ClassPathResource;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Every contract that the build compiled, with the bytecode for the connected group's crypto suite. */
@Component
class Artifacts {
    private final Map<String, Artifact> byName = new TreeMap<>();

    Artifacts(Client client, ObjectMapper json) throws IOException {
        String suite = client.getCryptoType() == CryptoType.ECDSA_TYPE ? "standard" : "sm";
        JsonNode index = json.readTree(new ClassPathResource("contracts.json").getContentAsByteArray());
        for (var entry : index.properties()) {
            String name = entry.getKey();
            JsonNode contract = entry.getValue();
            if (!contract.has(suite)) {
                throw new IllegalStateException("The contracts were not compiled for this group's suite: " + suite);
            }
            byName.put(name, Artifact.parse(name, contract.get("abi"), contract.get(suite).asString()));
        }
    }

    Collection<Artifact> all() {
        return byName.values();
    }

    Artifact get(String name) {
        Artifact artifact = byName.get(name);
        if (artifact == null) {
            throw new ApiException(HttpStatus.NOT_FOUND, "unknown contract " + name + "; expected " + byName.keySet());
        }
        return artifact;
    }
}
