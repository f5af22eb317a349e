// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
package app.api;

import com.esaulpaugh.headlong.abi.ABIType;
import com.esaulpaugh.headlong.abi.ArrayType;
import com.esaulpaugh.headlong.abi.TupleType;
import java.util.List;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** OpenAPI schemas for the JSON that {@link JsonValues} and {@link ContractController} read and write. */
final class Schemas {
    private Schemas() {}

    static ObjectNode of(ABIType<?> type) {
        ObjectNode schema = switch (type.typeCode()) {
            case ABIType.TYPE_CODE_TUPLE -> tuple(type.asTupleType());
            case ABIType.TYPE_CODE_ARRAY -> array((ArrayType<?, ?, ?>) type);
            case ABIType.TYPE_CODE_ADDRESS -> address();
            case ABIType.TYPE_CODE_BOOLEAN -> typed("boolean");
            default -> text(type.asUnitType().isUnsigned() ? "^[0-9]+$" : "^-?[0-9]+$", "0");
        };
        return schema.put("description", type.getCanonicalType());
    }

    static ObjectNode address() {
        return text(JsonValues.ADDRESS_PATTERN, "0x" + "0".repeat(40));
    }

    static ObjectNode result(TupleType<?> outputs) {
        ABIType<?> type = outputs.size() == 1 ? outputs.get(0) : outputs;
        return addRequired(typed("object"), "result", of(type));
    }

    static ObjectNode receipt() {
        ObjectNode event = addRequired(typed("object"), "address", address());
        ObjectNode optional = event.withObjectProperty("properties");
        optional.set("name", typed("string"));
        optional.set("args", typed("object"));
        optional.set("topics", listOf(typed("string")));
        optional.set("data", typed("string"));

        ObjectNode receipt = typed("object");
        addRequired(receipt, "transactionHash", typed("string"));
        addRequired(receipt, "blockNumber", text("^[0-9]+$", "1"));
        return addRequired(receipt, "events", listOf(event));
    }

    static ObjectNode deployment() {
        return addRequired(receipt(), "address", address());
    }

    static ObjectNode error() {
        ObjectNode error = addRequired(typed("object"), "error", typed("string"));
        error.withObjectProperty("properties").set("idempotencyKey", typed("string"));
        error.withObjectProperty("properties").set("transactionHash", typed("string"));
        return error;
    }

    static ObjectNode idempotencyKey() {
        return typed("string").put("pattern", ContractController.KEY_PATTERN);
    }

    static ObjectNode reference(String name) {
        return JsonNodeFactory.instance.objectNode().put("$ref", "#/components/schemas/" + name);
    }

    private static ObjectNode tuple(TupleType<?> type) {
        ObjectNode schema = typed("object").put("additionalProperties", false);
        List<String> names = JsonValues.names(type);
        for (int i = 0; i < names.size(); i++) {
            addRequired(schema, names.get(i), of(type.get(i)));
        }
        return schema;
    }

    private static ObjectNode array(ArrayType<?, ?, ?> type) {
        if (type.isString()) {
            return typed("string");
        }
        int length = type.getLength();
        boolean dynamic = length == ArrayType.DYNAMIC_LENGTH;
        if (type.clazz() == byte[].class) {
            return dynamic
                    ? text("^0x([0-9a-fA-F]{2})*$", "0x")
                    : text("^0x[0-9a-fA-F]{" + 2 * length + "}$", "0x" + "00".repeat(length));
        }
        ObjectNode schema = listOf(of(type.getElementType()));
        return dynamic ? schema : schema.put("minItems", length).put("maxItems", length);
    }

    private static ObjectNode addRequired(ObjectNode object, String name, ObjectNode property) {
        object.withObjectProperty("properties").set(name, property);
        object.withArrayProperty("required").add(name);
        return object;
    }

    private static ObjectNode listOf(ObjectNode items) {
        return typed("array").set("items", items);
    }

    private static ObjectNode text(String pattern, String example) {
        return typed("string").put("pattern", pattern).put("example", example);
    }

    private static ObjectNode typed(String type) {
        return JsonNodeFactory.instance.objectNode().put("type", type);
    }
}
