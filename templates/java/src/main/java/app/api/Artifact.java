// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
package app.api;

import com.esaulpaugh.headlong.abi.ABIObject;
import com.esaulpaugh.headlong.abi.ContractError;
import com.esaulpaugh.headlong.abi.Event;
import com.esaulpaugh.headlong.abi.Function;
import com.esaulpaugh.headlong.abi.Tuple;
import com.esaulpaugh.headlong.abi.TupleType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A compiled contract. Functions are keyed by the last segment of their route. */
record Artifact(
        String name,
        String abi,
        String bytecode,
        TupleType<Tuple> constructor,
        Map<String, Function> functions,
        List<Event<Tuple>> events,
        List<ContractError<Tuple>> errors) {

    static Artifact parse(String name, JsonNode abi, String bytecode) {
        TupleType<Tuple> constructor = TupleType.EMPTY;
        List<Function> functions = new ArrayList<>();
        List<Event<Tuple>> events = new ArrayList<>();
        List<ContractError<Tuple>> errors = new ArrayList<>();
        for (JsonNode entry : abi) {
            ObjectNode member = (ObjectNode) entry.deepCopy();
            if (member.path("constant").asBoolean(false)) {
                member.put("stateMutability", "view");
            }
            try {
                ABIObject parsed = ABIObject.fromJson(member.toString());
                switch (parsed.getType()) {
                    case CONSTRUCTOR -> constructor = parsed.getInputs();
                    case FUNCTION -> functions.add(parsed.asFunction());
                    case EVENT -> events.add(parsed.asEvent());
                    case ERROR -> errors.add(parsed.asContractError());
                    default -> { }
                }
            } catch (IllegalArgumentException error) {
                // The functions of Solidity libraries can have types that are not part of the ABI specification.
                LoggerFactory.getLogger(Artifact.class)
                        .warn("Skipping {}.{}: {}", name, member.path("name").asString(""), error.getMessage());
            }
        }
        return new Artifact(name, abi.toString(), bytecode, constructor, routes(functions), events, errors);
    }

    /** Returns false for interfaces, abstract contracts and bytecode with unlinked libraries. */
    boolean isDeployable() {
        return bytecode.matches("(0x)?\\p{XDigit}+");
    }

    static boolean isView(Function function) {
        return "view".equals(function.getStateMutability()) || "pure".equals(function.getStateMutability());
    }

    private static Map<String, Function> routes(List<Function> functions) {
        Map<String, Function> routes = new TreeMap<>();
        List<Function> overloads = new ArrayList<>();
        for (Function function : functions) {
            if (functions.stream().filter(other -> other.getName().equals(function.getName())).count() > 1) {
                overloads.add(function);
            } else {
                routes.put(function.getName(), function);
            }
        }
        for (Function function : overloads) {
            String route = overloadRoute(function);
            while (routes.containsKey(route)) {
                route += "_";
            }
            routes.put(route, function);
        }
        return routes;
    }

    /** For example, put(address,uint256[]) becomes put_address_uint256Array. */
    private static String overloadRoute(Function function) {
        var route = new StringBuilder(function.getName());
        function.getInputs().forEach(type -> route.append(",").append(type.getCanonicalType()));
        return route.toString()
                .replace("[", "Array")
                .replace("]", "")
                .replace("(", "tuple_")
                .replace(")", "_end")
                .replace(",", "_");
    }
}
