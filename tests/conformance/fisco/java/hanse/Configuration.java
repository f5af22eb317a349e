// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
package hanse;

import java.math.BigInteger;
import java.util.List;
import org.fisco.bcos.sdk.v3.client.Client;
import org.fisco.bcos.sdk.v3.client.protocol.response.SystemConfig;
import org.fisco.bcos.sdk.v3.contract.precompiled.sysconfig.SystemConfigService;
import org.fisco.bcos.sdk.v3.contract.precompiled.model.PrecompiledAddress;

/** SystemConfigService: settings that change, and values that must not pass. */
final class Configuration {
    private static final int REFUSED = 15; // status PrecompiledError, with a sentence

    static void check(Checks checks, Chain chain) throws Exception {
        Client client = chain.client;
        SystemConfigService service = new SystemConfigService(client, client.getCryptoSuite().getCryptoKeyPair());
        for (String key : List.of("tx_count_limit", "tx_gas_limit", "consensus_leader_period")) raised(checks, client, service, key);

        wrong(checks, service);
        checks.code("a feature that nodes have", 0, () -> service.setValueByKey("feature_balance", "1"));
        checks.code("a feature is not switched off", REFUSED, () -> service.setValueByKey("feature_balance", "0"));
        checks.refused("a feature that nobody has", "unsupported", () -> service.setValueByKey("feature_flying", "1"));

        SystemConfig.Config setting = client.getSystemConfigByKey("tx_count_limit").getSystemConfig();
        checks.equal("the contract says what the node says", List.of(setting.getValue(), String.valueOf(setting.getBlockNumber())),
                chain.at("SystemConfig", PrecompiledAddress.SYS_CONFIG_PRECOMPILED_ADDRESS).results("getValueByKey", "tx_count_limit"));
        checks.equal("the chain goes on", 0, chain.deploy("Counter", BigInteger.ONE).send("count", "after").getReturnCode());
    }

    private static void raised(Checks checks, Client client, SystemConfigService service, String key) {
        String old = client.getSystemConfigByKey(key).getSystemConfig().getValue();
        String next = new BigInteger(old).add(BigInteger.TEN).toString();
        checks.code(key + " is set", 0, () -> service.setValueByKey(key, next));
        SystemConfig.Config now = client.getSystemConfigByKey(key).getSystemConfig();
        checks.equal(key + " has the new value", next, now.getValue());
        checks.equal(key + " holds from the next block on", client.getBlockNumber().getBlockNumber().longValue() + 1, now.getBlockNumber());
        checks.code(key + " is set back", 0, () -> service.setValueByKey(key, old));
    }

    private static void wrong(Checks checks, SystemConfigService service) {
        String[][] values = {{"tx_count_limit", "0"}, {"tx_gas_limit", "99999"}, {"consensus_leader_period", "0"}, {"tx_count_limit", "many"},
            {"tx_count_limit", ""}, {"tx_count_limit", "-5"}, {"auth_check_status", "256"}, {"no_such_key", "1"}};
        for (String[] pair : values)
            checks.code(pair[0] + " cannot be '" + pair[1] + "'", REFUSED, () -> service.setValueByKey(pair[0], pair[1]));
        checks.code("the version does not go down", REFUSED, () -> service.setValueByKey("compatibility_version", "3.0.0"));
        checks.refused("nor beyond what nodes have", "not supported", () -> service.setValueByKey("compatibility_version", "9.0.0"));
    }
}
