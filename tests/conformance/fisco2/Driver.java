// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The line protocol of README.md, which both Java programs speak. It is Java 8, because web3sdk 2.4 needs an old JDK. */
final class Driver {
    interface Connection {
        Object execute(String command, JsonNode request) throws Exception;
    }

    interface Connector {
        Connection connect(String peer, String certificates) throws Exception;
    }

    static final ObjectMapper JSON = new ObjectMapper();

    static void print(String kind, Object value) {
        String line = JSON.valueToTree(Collections.singletonMap(kind, value)).toString();
        System.out.println(line);
    }

    /** Returns a map of alternating names and values. */
    static Map<Object, Object> object(Object... fields) {
        Map<Object, Object> object = new HashMap<>();
        for (int i = 0; i < fields.length; i += 2) object.put(fields[i], fields[i + 1]);
        return object;
    }

    static void printEvent(Object block, String transaction, String data, List<String> topics) {
        print("event", object("block", block, "transaction", transaction, "data", data, "topics", topics));
    }

    static void serve(Connector connector) throws Exception {
        List<Connection> connections = new ArrayList<>();
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            JsonNode request = JSON.readTree(line);
            String command = request.get("command").asText();
            try {
                if (command.equals("connect")) {
                    connections.add(connector.connect(request.get("peer").asText(), request.get("certificates").asText()));
                    print("result", connections.size() - 1);
                } else {
                    print("result", connections.get(request.get("connection").asInt()).execute(command, request));
                }
            } catch (Exception error) {
                print("error", error.getCause() == null ? error.toString() : error + ": " + error.getCause());
            }
        }
        Runtime.getRuntime().halt(0); // The SDKs' threads would keep the process alive.
    }
}
