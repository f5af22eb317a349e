// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
package app.api;

import com.esaulpaugh.headlong.abi.ABIObject;
import com.esaulpaugh.headlong.abi.ABIType;
import com.esaulpaugh.headlong.abi.ContractError;
import com.esaulpaugh.headlong.abi.Event;
import com.esaulpaugh.headlong.abi.Tuple;
import com.esaulpaugh.headlong.abi.TupleType;
import com.esaulpaugh.headlong.abi.UnitType;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.fisco.bcos.sdk.v3.client.Client;
import org.fisco.bcos.sdk.v3.crypto.CryptoSuite;
import org.fisco.bcos.sdk.v3.model.TransactionReceipt.Logs;
import org.fisco.bcos.sdk.v3.utils.Numeric;
import org.springframework.stereotype.Component;

/** Computes selectors, and decodes events and revert reasons, with the group's hash function: Keccak-256 or SM3. */
@Component
class ContractCodec {
    private static final int SELECTOR_BYTES = 4;
    private static final List<ContractError<Tuple>> BUILT_IN_ERRORS = List.of(
            new ContractError<>("Error", TupleType.parse("(string)")),
            new ContractError<>("Panic", TupleType.parse("(uint256)")));

    private final CryptoSuite suite;
    private final Artifacts artifacts;

    ContractCodec(Client client, Artifacts artifacts) {
        this.suite = client.getCryptoSuite();
        this.artifacts = artifacts;
    }

    byte[] selector(ABIObject member) {
        return Arrays.copyOf(hash(member), SELECTOR_BYTES);
    }

    /** Returns an empty result if the data does not match the type. */
    static <T> Optional<T> decode(ABIType<T> type, String hex) {
        try {
            return Optional.of(type.decode(ByteBuffer.wrap(Numeric.hexStringToByteArray(hex))));
        } catch (IllegalArgumentException | BufferUnderflowException mismatch) {
            return Optional.empty();
        }
    }

    /** Describes revert data, such as "LimitExceeded(3)". Unknown errors are returned in hex. */
    String revertReason(Artifact called, String output) {
        var declared = searchOrder(called).flatMap(artifact -> artifact.errors().stream());
        for (var error : Stream.concat(BUILT_IN_ERRORS.stream(), declared).toList()) {
            String prefix = Numeric.toHexString(selector(error));
            if (output.startsWith(prefix)) {
                return decode(error.getInputs(), output.substring(prefix.length()))
                        .map(values -> formatError(error, values))
                        .orElse(output);
            }
        }
        return output.length() > 2 ? output : "no reason given";
    }

    /** Returns {address, name, args}, or {address, topics, data} for an anonymous or unknown event. */
    Map<String, Object> event(Artifact called, Logs log) {
        String address = Numeric.prependHexPrefix(log.getAddress());
        for (var event : searchOrder(called).flatMap(artifact -> artifact.events().stream()).toList()) {
            if (matches(event, log.getTopics())) {
                Optional<Tuple> data = decode(event.getNonIndexedParams(), log.getData());
                if (data.isPresent()) {
                    var args = eventArguments(event, log.getTopics(), data.get());
                    return Map.of("address", address, "name", event.getName(), "args", args);
                }
            }
        }
        return Map.of("address", address, "topics", log.getTopics(), "data", log.getData());
    }

    /** Events and errors can also come from contracts that the called contract calls. */
    private Stream<Artifact> searchOrder(Artifact called) {
        return Stream.concat(Stream.of(called), artifacts.all().stream());
    }

    private byte[] hash(ABIObject member) {
        return suite.hash(member.getCanonicalSignature().getBytes(StandardCharsets.UTF_8));
    }

    private boolean matches(Event<Tuple> event, List<String> topics) {
        return !event.isAnonymous()
                && topics.size() == event.getIndexedParams().size() + 1
                && topics.get(0).equals(Numeric.toHexString(hash(event)));
    }

    private static Map<String, Object> eventArguments(Event<Tuple> event, List<String> topics, Tuple data) {
        Iterator<String> indexed = topics.listIterator(1);
        Iterator<Object> others = data.iterator();
        List<String> names = JsonValues.names(event.getInputs());
        Map<String, Object> args = new LinkedHashMap<>();
        for (int i = 0; i < names.size(); i++) {
            ABIType<?> type = event.getInputs().get(i);
            if (event.isElementIndexed(i)) {
                args.put(names.get(i), formatTopic(type, indexed.next()));
            } else {
                args.put(names.get(i), JsonValues.format(type, others.next()));
            }
        }
        return args;
    }

    /** An indexed string, array or struct is logged only as a hash, which is returned unchanged. */
    private static Object formatTopic(ABIType<?> type, String topic) {
        boolean valueType = type instanceof UnitType || (type.clazz() == byte[].class && !type.isDynamic());
        return valueType ? decode(type, topic).map(value -> JsonValues.format(type, value)).orElse(topic) : topic;
    }

    private static String formatError(ContractError<Tuple> error, Tuple values) {
        if (error.getCanonicalSignature().equals("Error(string)")) {
            return values.get(0);
        }
        var text = new StringJoiner(", ", error.getName() + "(", ")");
        for (int i = 0; i < values.size(); i++) {
            text.add(JsonValues.format(error.getInputs().get(i), values.get(i)).toString());
        }
        return text.toString();
    }
}
