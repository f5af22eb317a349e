// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
package hanse;

import java.util.List;
import org.fisco.bcos.sdk.v3.contract.precompiled.crud.KVTableService;
import org.fisco.bcos.sdk.v3.model.PrecompiledConstant;
import org.fisco.bcos.sdk.v3.model.RetCode;

/** KVTableService: one value for a key. */
final class KeyValues {
    private static final int REFUSED = 15; // status PrecompiledError, with a sentence

    static void check(Checks checks, Chain chain) throws Exception {
        KVTableService service = new KVTableService(chain.client, chain.client.getCryptoSuite().getCryptoKeyPair());
        checks.code("a table is made", 0, () -> service.createTable("stock", "item", "count"));
        checks.code("not twice", -50001, () -> service.createTable("stock", "item", "count"));
        checks.equal("its key", "item", service.desc("stock").get(PrecompiledConstant.KEY_FIELD_NAME));
        checks.equal("its value", "count", service.desc("stock").get(PrecompiledConstant.VALUE_FIELD_NAME));
        checks.code("a value is set", 1, () -> service.set("stock", "apples", "12"));
        checks.equal("and read", "12", service.get("stock", "apples"));
        checks.code("and replaced", 1, () -> service.set("stock", "apples", "11"));
        checks.equal("by the new one", "11", service.get("stock", "apples"));
        checks.code("a value may be empty", 1, () -> service.set("stock", "pears", ""));
        checks.equal("and is there then", "", service.get("stock", "pears"));
        checks.refused("a key that is not there", "return false", () -> service.get("stock", "plums"));
        checks.refused("a table that is not there", ".", () -> service.get("nobody", "plums"));
        checks.code("a key beyond its limit", REFUSED, () -> service.set("stock", "k".repeat(256), "1"));
        checks.code("an empty key", REFUSED, () -> service.set("stock", "", "1"));
        Inbox<RetCode> answers = new Inbox<>();
        service.asyncSet("stock", "figs", "3", answers::add);
        checks.equal("by a callback", List.of(1), answers.await(1).stream().map(RetCode::getCode).toList());
    }
}
