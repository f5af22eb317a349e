// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
package hanse;

import java.math.BigDecimal;
import java.math.BigInteger;
import org.fisco.bcos.sdk.v3.contract.precompiled.balance.BalanceService;
import org.fisco.bcos.sdk.v3.contract.precompiled.sysconfig.SystemConfigService;
import org.fisco.bcos.sdk.v3.crypto.CryptoSuite;
import org.fisco.bcos.sdk.v3.crypto.keypair.CryptoKeyPair;
import org.fisco.bcos.sdk.v3.model.RetCode;
import org.fisco.bcos.sdk.v3.transaction.manager.transactionv1.TransferTransactionService;
import org.fisco.bcos.sdk.v3.transaction.tools.Convert.Unit;

/** BalanceService: what accounts hold, and who may change it. */
final class Balances {
    private static final int REFUSED = 15; // status PrecompiledError, with a sentence
    // One of the accounts that `--fund-test-accounts` names: everybody knows its key.
    private static final String RICH = "ac0974bec39a17e36ba4a6b4d238ff944bacb478cbed5efcae784d7bf4f2ff80";

    static void check(Checks checks, Chain chain) throws Exception {
        CryptoKeyPair account = chain.client.getCryptoSuite().getCryptoKeyPair();
        SystemConfigService config = new SystemConfigService(chain.client, account);
        checks.code("balances are switched on", 0, () -> config.setValueByKey("feature_balance", "1"));
        checks.code("their contract is, too", 0, () -> config.setValueByKey("feature_balance_precompiled", "1"));
        BalanceService service = new BalanceService(chain.client, account);
        String somebody = new CryptoSuite(chain.client.getCryptoType()).getCryptoKeyPair().getAddress();
        checks.equal("a new account has nothing", BigInteger.ZERO, service.getBalance(somebody));
        checks.code("not everybody makes money", REFUSED, () -> service.addBalance(somebody, "1", Unit.ETHER));
        checks.code("nor takes it", REFUSED, () -> service.subBalance(somebody, "1", Unit.WEI));
        checks.code("nor moves that of others", REFUSED, () -> service.transfer(somebody, account.getAddress(), "1", Unit.WEI));
        checks.refused("nobody else may", "caller table is empty", service::listCaller);
        checks.refused("nobody lets himself in", "committee", () -> service.registerCaller(account.getAddress()));
        checks.refused("nor out", "committee", () -> service.unregisterCaller(account.getAddress()));
        checks.equal("it still has nothing", BigInteger.ZERO, service.getBalance(somebody));
        moved(checks, chain, service, somebody);
    }

    private static void moved(Checks checks, Chain chain, BalanceService service, String somebody) throws Exception {
        TransferTransactionService transfers = new TransferTransactionService(chain.client);
        CryptoSuite rich = new CryptoSuite(chain.client.getCryptoType(), RICH);
        checks.equal("who has coins sends some", 0, transfers.sendFunds(rich, somebody, BigDecimal.valueOf(3), Unit.ETHER).getStatus());
        checks.equal("and they arrive", Unit.ETHER.getWeiFactor().toBigInteger().multiply(BigInteger.valueOf(3)), service.getBalance(somebody));
        checks.code("who has none cannot", 10015, () -> new RetCode(transfers.sendFunds(somebody, BigDecimal.ONE, Unit.ETHER).getStatus(), ""));
    }
}
