// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
package app.api;

import com.esaulpaugh.headlong.abi.ABIType;
import com.esaulpaugh.headlong.abi.Address;
import com.esaulpaugh.headlong.abi.ArrayType;
import com.esaulpaugh.headlong.abi.Tuple;
import com.esaulpaugh.headlong.abi.TupleType;
import com.esaulpaugh.headlong.abi.UnitType;
import java.lang.reflect.Array;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import org.fisco.bcos.sdk.v3.crypto.hash.Hash;
import org.fisco.bcos.sdk.v3.crypto.hash.Keccak256;
import org.fisco.bcos.sdk.v3.crypto.hash.SM3Hash;
import org.springframework.http.HttpStatus;
import tools.jackson.databind.JsonNode;

/** Converts between JSON and the values of headlong, the ABI codec. */
final class JsonValues {
    static final String ADDRESS_PATTERN = "^0x[0-9a-fA-F]{40}$";
    /** A JavaScript client may have rounded any JSON number that needs more bits. */
    private static final int SAFE_INTEGER_BITS = 53;

    private JsonValues() {}

    /** Returns the JSON property name of each element. Unnamed elements are called argN. */
    static List<String> names(TupleType<?> type) {
        List<String> names = new ArrayList<>();
        for (int i = 0; i < type.size(); i++) {
            String declared = type.getElementName(i);
            String name = declared == null || declared.isEmpty() ? "arg" + i : declared;
            while (names.contains(name)) {
                name += "_";
            }
            names.add(name);
        }
        return names;
    }

    /** Validates and encodes a request body, which may be null. An ApiException names the invalid argument. */
    static byte[] encode(TupleType<Tuple> type, JsonNode body) {
        if (body == null && type.isEmpty()) {
            return new byte[0];
        }
        return type.encode(parseTuple(type, body, "body")).array();
    }

    /** Like `hanse`, accepts an address in one case, or in mixed case with the checksum of either suite. */
    static Address parseAddress(String text, String path) {
        require(text.matches(ADDRESS_PATTERN), path, "must be 0x followed by 40 hex digits");
        String digits = text.substring(2);
        boolean valid = !digits.matches("(?=.*[a-f]).*[A-F].*")
                || hasChecksum(digits, new Keccak256())
                || hasChecksum(digits, new SM3Hash());
        require(valid, path, "has an invalid checksum (EIP-55) and may be mistyped");
        return Address.wrap(Address.toChecksumAddress(text));
    }

    /** EIP-55 capitalises each letter whose digit in the hash is at least 8. SM groups use SM3 as the hash. */
    private static boolean hasChecksum(String digits, Hash function) {
        byte[] lowerCase = digits.toLowerCase(Locale.ROOT).getBytes(StandardCharsets.US_ASCII);
        String hash = HexFormat.of().formatHex(function.hash(lowerCase));
        return IntStream.range(0, digits.length())
                .filter(i -> Character.isLetter(digits.charAt(i)))
                .allMatch(i -> Character.isUpperCase(digits.charAt(i)) == (hash.charAt(i) >= '8'));
    }

    /** Converts a decoded value to maps, lists, strings and booleans. */
    static Object format(ABIType<?> type, Object value) {
        if (value instanceof byte[] bytes) {
            return "0x" + HexFormat.of().formatHex(bytes);
        }
        if (value instanceof Tuple tuple) {
            List<String> names = names(type.asTupleType());
            Map<String, Object> fields = new LinkedHashMap<>();
            for (int i = 0; i < tuple.size(); i++) {
                fields.put(names.get(i), format(type.asTupleType().get(i), tuple.get(i)));
            }
            return fields;
        }
        if (type instanceof ArrayType<?, ?, ?> array && !array.isString()) {
            List<Object> items = new ArrayList<>();
            for (int i = 0; i < Array.getLength(value); i++) {
                items.add(format(array.getElementType(), Array.get(value, i)));
            }
            return items;
        }
        if (value instanceof Address address) {
            // Lower case is valid on both suites, whereas a checksum depends on the hash function.
            return String.format("0x%040x", address.value());
        }
        return value instanceof Boolean ? value : value.toString();
    }

    private static Object parse(ABIType<?> type, JsonNode json, String path) {
        return switch (type.typeCode()) {
            case ABIType.TYPE_CODE_TUPLE -> parseTuple(type.asTupleType(), json, path);
            case ABIType.TYPE_CODE_ARRAY -> parseArray((ArrayType<?, ?, ?>) type, json, path);
            case ABIType.TYPE_CODE_ADDRESS -> parseAddress(json.asString(""), path);
            case ABIType.TYPE_CODE_BOOLEAN -> {
                require(json.isBoolean(), path, "must be true or false");
                yield json.booleanValue();
            }
            case ABIType.TYPE_CODE_INT -> parseInteger(type.asUnitType(), json, path).intValueExact();
            case ABIType.TYPE_CODE_LONG -> parseInteger(type.asUnitType(), json, path).longValueExact();
            default -> parseInteger(type.asUnitType(), json, path);
        };
    }

    private static Tuple parseTuple(TupleType<?> type, JsonNode json, String path) {
        require(json != null && json.isObject(), path, "must be an object");
        List<String> names = names(type);
        for (var field : json.properties()) {
            require(names.contains(field.getKey()), path + "." + field.getKey(), "is unknown; expected " + names);
        }
        Object[] values = new Object[names.size()];
        for (int i = 0; i < values.length; i++) {
            String name = names.get(i);
            require(json.has(name), path + "." + name, "is missing");
            values[i] = parse(type.get(i), json.get(name), path + "." + name);
        }
        return Tuple.from(values);
    }

    private static Object parseArray(ArrayType<?, ?, ?> type, JsonNode json, String path) {
        if (type.isString()) {
            require(json.isString(), path, "must be a string");
            return json.asString();
        }
        int length = type.getLength();
        boolean dynamic = length == ArrayType.DYNAMIC_LENGTH;
        if (type.clazz() == byte[].class) {
            String hex = json.asString("");
            require(hex.matches("0x\\p{XDigit}*") && hex.length() % 2 == 0, path, "must be 0x followed by hex bytes");
            byte[] bytes = HexFormat.of().parseHex(hex.substring(2));
            require(dynamic || bytes.length == length, path, "must have " + length + " bytes");
            return bytes;
        }
        require(json.isArray(), path, "must be an array");
        require(dynamic || json.size() == length, path, "must have " + length + " elements");
        Object items = Array.newInstance(type.clazz().getComponentType(), json.size());
        for (int i = 0; i < json.size(); i++) {
            Array.set(items, i, parse(type.getElementType(), json.get(i), path + "[" + i + "]"));
        }
        return items;
    }

    private static BigInteger parseInteger(UnitType<?> type, JsonNode json, String path) {
        boolean safeNumber = json.isIntegralNumber() && json.bigIntegerValue().abs().bitLength() <= SAFE_INTEGER_BITS;
        boolean decimal = json.isString() && json.asString().matches("-?[0-9]{1,78}");
        require(safeNumber || decimal, path, "must be an integer in a decimal string");
        var value = new BigInteger(json.asString());
        boolean inRange = value.compareTo(type.minValue()) >= 0 && value.compareTo(type.maxValue()) <= 0;
        require(inRange, path, "is out of range for " + type.getCanonicalType());
        return value;
    }

    private static void require(boolean condition, String path, String message) {
        if (!condition) {
            throw new ApiException(HttpStatus.BAD_REQUEST, path + " " + message);
        }
    }
}
