// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
package hanse;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** main SETTINGS AREA,AREA: checks these areas, in the order below; all where none is named. */
public final class Main {
    private static final Map<String, Checks.Area> AREAS = new LinkedHashMap<>();

    static {
        AREAS.put("getters", Getters::check);
        AREAS.put("transactions", Transactions::check);
        AREAS.put("refusals", Refusals::check);
        AREAS.put("proofs", Proofs::check);
        AREAS.put("events", Events::check);
        AREAS.put("messages", Messages::check);
        AREAS.put("config", Configuration::check);
        AREAS.put("tables", Tables::check);
        AREAS.put("values", KeyValues::check);
        AREAS.put("files", Bfs::check);
        AREAS.put("tools", Tools::check);
        AREAS.put("permissions", Permissions::check);
        AREAS.put("shards", Shards::check);
        AREAS.put("balances", Balances::check);
        AREAS.put("relays", Relays::check);
        AREAS.put("sm", StateSecrets::check);
        AREAS.put("accounts", Accounts::check);
        AREAS.put("members", Members::check);
    }

    public static void main(String[] arguments) throws Exception {
        List<String> wanted = arguments.length > 1 ? List.of(arguments[1].split(",")) : List.copyOf(AREAS.keySet());
        for (String name : wanted) if (!AREAS.containsKey(name)) throw new IllegalArgumentException("no area is named " + name);
        Checks checks = new Checks();
        Chain chain = new Chain(Path.of(arguments[0]));
        Notifications notifications = new Notifications(chain);
        for (var area : AREAS.entrySet())
            if (wanted.contains(area.getKey())) checks.area(area.getKey(), area.getValue(), chain);
        checks.area("notifications", notifications::check, chain);
        boolean holds = checks.report();
        System.out.flush();
        Runtime.getRuntime().halt(holds ? 0 : 1); // the SDK's threads would keep the process
    }
}
