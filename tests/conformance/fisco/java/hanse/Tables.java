// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
package hanse;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.fisco.bcos.sdk.v3.contract.precompiled.crud.TableCRUDService;
import org.fisco.bcos.sdk.v3.contract.precompiled.crud.common.Common.TableKeyOrder;
import org.fisco.bcos.sdk.v3.contract.precompiled.crud.common.Condition;
import org.fisco.bcos.sdk.v3.contract.precompiled.crud.common.ConditionV320;
import org.fisco.bcos.sdk.v3.contract.precompiled.crud.common.Entry;
import org.fisco.bcos.sdk.v3.contract.precompiled.crud.common.UpdateFields;
import org.fisco.bcos.sdk.v3.model.PrecompiledConstant;
import org.fisco.bcos.sdk.v3.model.RetCode;

/** TableCRUDService: tables, rows, conditions, limits. */
final class Tables {
    private static final int REFUSED = 15; // status PrecompiledError, with a sentence
    private static final List<String> FIELDS = List.of("name", "city");

    static void check(Checks checks, Chain chain) throws Exception {
        TableCRUDService service = new TableCRUDService(chain.client, chain.client.getCryptoSuite().getCryptoKeyPair());
        checks.part(() -> made(checks, service));
        checks.part(() -> rows(checks, service));
        checks.part(() -> conditions(checks, service));
        checks.part(() -> numbers(checks, service));
        checks.part(() -> columns(checks, service));
        checks.part(() -> limits(checks, service));
        checks.part(() -> later(checks, service));
    }

    private static Entry row(String key, String name, String city) {
        Map<String, String> values = new LinkedHashMap<>();
        values.put("name", name);
        values.put("city", city);
        return new Entry(FIELDS, key, values);
    }

    private static void made(Checks checks, TableCRUDService service) throws Exception {
        checks.code("a table is made", 0, () -> service.createTable("people", TableKeyOrder.Lexicographic, "id", FIELDS));
        checks.code("not twice", -50001, () -> service.createTable("people", TableKeyOrder.Lexicographic, "id", FIELDS));
        checks.code("a table of the first form", 0, () -> service.createTable("old_people", "id", FIELDS));
        Map<String, List<String>> description = service.descWithKeyOrder("people");
        checks.equal("its key", List.of("id"), description.get(PrecompiledConstant.KEY_FIELD_NAME));
        checks.equal("its fields", FIELDS, description.get(PrecompiledConstant.VALUE_FIELD_NAME));
        checks.equal("the same in the first form", FIELDS, service.desc("people").get(PrecompiledConstant.VALUE_FIELD_NAME));
    }

    private static void rows(Checks checks, TableCRUDService service) throws Exception {
        checks.code("a row is put in", 1, () -> service.insert("people", row("1", "Ada", "London")));
        checks.code("not twice", -51506, () -> service.insert("people", row("1", "Ada", "Paris")));
        checks.equal("it is read by its key", Map.of("id", "1", "name", "Ada", "city", "London"), service.select("people", "1"));
        checks.code("it is changed", 1, () -> service.update("people", "1", new UpdateFields(Map.of("city", "Paris"))));
        checks.equal("in one field alone", Map.of("id", "1", "name", "Ada", "city", "Paris"), service.select("people", "1"));
        checks.code("what is not there is not changed", -51507, () -> service.update("people", "2", new UpdateFields(Map.of("city", "Rome"))));
        checks.code("it is removed", 1, () -> service.remove("people", "1"));
        checks.code("not twice", -51508, () -> service.remove("people", "1"));
        checks.that("it is gone", service.select("people", "1").isEmpty(), service.select("people", "1"));
        checks.refused("a table that is not there", ".", () -> service.insert("nobody", row("1", "Ada", "London")));
    }

    private static void conditions(Checks checks, TableCRUDService service) throws Exception {
        for (int i = 0; i < 9; ++i) service.insert("people", row("k" + i, "name" + i % 3, i < 5 ? "north" : "south"));
        ConditionV320 north = new ConditionV320();
        north.EQ("city", "north");
        checks.equal("rows by a field", List.of("k0", "k1", "k2", "k3", "k4"), keys(service.select("people", north)));
        ConditionV320 both = new ConditionV320();
        both.GE("id", "k3");
        both.NE("name", "name0");
        both.setLimit(1, 3);
        checks.equal("by two conditions, from the second on", List.of("k5", "k7", "k8"), keys(service.select("people", both)));
        ConditionV320 text = new ConditionV320();
        text.STARTS_WITH("name", "na");
        text.ENDS_WITH("name", "2");
        text.CONTAINS("city", "out");
        checks.equal("by parts of a text", List.of("k5", "k8"), keys(service.select("people", text)));
        Condition range = new Condition();
        range.GT("k1");
        range.LE("k4");
        checks.equal("by a range of keys, in the first form", List.of("k2", "k3", "k4"), keys(service.select("people", range)));
        checks.code("rows are changed together", 5, () -> service.update("people", north, new UpdateFields(Map.of("city", "west"))));
        checks.equal("none are left in the north", List.of(), keys(service.select("people", north)));
        ConditionV320 west = new ConditionV320();
        west.EQ("city", "west");
        ConditionV320 some = new ConditionV320();
        some.STARTS_WITH("id", "k");
        checks.code("rows are removed together", 5, () -> service.remove("people", west));
        checks.equal("the others are left", List.of("k5", "k6", "k7", "k8"), keys(service.select("people", some)));
    }

    private static List<String> keys(List<Map<String, String>> rows) {
        return rows.stream().map(row -> row.get("id")).toList();
    }

    private static void numbers(Checks checks, TableCRUDService service) throws Exception {
        service.createTable("ages", TableKeyOrder.Numerical, "id", FIELDS);
        for (String key : List.of("9", "10", "100", "-3")) service.insert("ages", row(key, "x", "y"));
        ConditionV320 above = new ConditionV320();
        above.GT("id", "9");
        checks.equal("keys in the order of numbers", List.of("10", "100"), keys(service.select("ages", above)));
    }

    private static void columns(Checks checks, TableCRUDService service) throws Exception {
        checks.code("a column is added", 0, () -> service.appendColumns("people", List.of("street")));
        checks.code("not twice", -50007, () -> service.appendColumns("people", List.of("street")));
        checks.code("not to a table that is not there", -50100, () -> service.appendColumns("nobody", List.of("street")));
        checks.equal("rows have it", "", service.select("people", "k5").get("street"));
    }

    private static void limits(Checks checks, TableCRUDService service) throws Exception {
        String longest = "t".repeat(42), value = "v".repeat(100_000);
        checks.code("a name at its limit", 0, () -> service.createTable(longest, "id", FIELDS));
        checks.code("a name beyond it", REFUSED, () -> service.createTable(longest + "t", "id", FIELDS));
        checks.code("a field name beyond its limit", REFUSED, () -> service.createTable("wide", "id", List.of("f".repeat(65))));
        checks.code("field names beyond what all may have", REFUSED,
                () -> service.createTable("wide", "id", IntStream.range(0, 20).mapToObj(i -> "f".repeat(60) + i).toList()));
        checks.code("fields of the same name", REFUSED, () -> service.createTable("same", "id", List.of("a", "a")));
        checks.code("a name that is no name", REFUSED, () -> service.createTable("a b;c", "id", FIELDS));
        checks.code("a key at its limit", 1, () -> service.insert("old_people", row("k".repeat(255), "", "")));
        checks.code("a key beyond it", REFUSED, () -> service.insert("old_people", row("k".repeat(256), "", "")));
        checks.code("a long value", 1, () -> service.insert("old_people", row("long", value, "")));
        checks.equal("comes back whole", value, service.select("old_people", "long").get("name"));
        ConditionV320 tooMany = new ConditionV320();
        tooMany.EQ("city", "west");
        tooMany.setLimit(0, 501);
        checks.refused("more rows than one answer may have", ".", () -> service.select("people", tooMany));
    }

    private static void later(Checks checks, TableCRUDService service) throws Exception {
        Inbox<RetCode> answers = new Inbox<>();
        service.asyncInsert("old_people", row("later", "x", "y"), answers::add);
        answers.await(1);
        service.asyncUpdate("old_people", "later", new UpdateFields(Map.of("city", "z")), answers::add);
        answers.await(2);
        service.asyncRemove("old_people", "later", answers::add);
        checks.equal("insert, update and remove by callbacks", List.of(1, 1, 1), answers.await(3).stream().map(RetCode::getCode).toList());
    }
}
