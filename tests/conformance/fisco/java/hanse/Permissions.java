// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
package hanse;

import java.math.BigInteger;
import org.fisco.bcos.sdk.v3.contract.auth.manager.AuthManager;
import org.fisco.bcos.sdk.v3.contract.auth.po.AccessStatus;
import org.fisco.bcos.sdk.v3.contract.auth.po.AuthType;
import org.fisco.bcos.sdk.v3.crypto.CryptoSuite;
import org.fisco.bcos.sdk.v3.crypto.keypair.CryptoKeyPair;
import org.fisco.bcos.sdk.v3.utils.Hex;

/** AuthManager on a chain whose permissions are off: everybody may, and who would change that is told so. */
final class Permissions {
    private static final int NOT_PERMITTED = -50000;

    static void check(Checks checks, Chain chain) throws Exception {
        AuthManager auth = new AuthManager(chain.client, chain.client.getCryptoSuite().getCryptoKeyPair());
        Contract counter = chain.deploy("Counter", BigInteger.ONE);
        CryptoKeyPair somebody = new CryptoSuite(chain.client.getCryptoType()).getCryptoKeyPair();
        byte[] count = java.util.Arrays.copyOf(counter.encode("count", ""), 4);

        checks.equal("nobody administers a contract", "0x" + "0".repeat(40), auth.getAdmin(counter.address));
        checks.that("everybody may call it", auth.checkMethodAuth(counter.address, count, somebody.getAddress()), Hex.toHexString(count));
        checks.equal("no method has a list", AuthType.NO_ACL, auth.getMethodAuth(counter.address, count).getValue1());
        checks.that("a contract can be used", auth.contractAvailable(counter.address), counter.address);
        checks.that("an account can be used", auth.accountAvailable(somebody.getAddress()), somebody.getAddress());
        checks.equal("deployment has no list", BigInteger.ZERO, auth.getDeployAuthType());
        checks.that("everybody may deploy", auth.checkDeployAuth(somebody.getAddress()), somebody.getAddress());

        checks.code("a method's list is not set", NOT_PERMITTED, () -> auth.setMethodAuthType(counter.address, count, AuthType.WHITE_LIST));
        checks.code("a method is not opened", NOT_PERMITTED, () -> auth.setMethodAuth(counter.address, count, somebody.getAddress(), true));
        checks.code("a method is not closed", NOT_PERMITTED, () -> auth.setMethodAuth(counter.address, count, somebody.getAddress(), false));
        checks.code("a contract is not frozen", NOT_PERMITTED, () -> auth.setContractStatus(counter.address, AccessStatus.Freeze));
        checks.refused("an account is not frozen", "committee", () -> auth.setAccountStatus(somebody.getAddress(), AccessStatus.Freeze));
        checks.refused("permissions are not begun from within", "require a committee", () -> auth.initAuth(somebody.getAddress()));
        checks.refused("there is no committee", ".", auth::getCommitteeInfo);
        checks.refused("there are no proposals", ".", auth::proposalCount);
        checks.refused("nobody proposes a governor", ".", () -> auth.updateGovernor(somebody.getAddress(), BigInteger.ONE));
        checks.refused("nobody proposes a setting", ".", () -> auth.createSetSysConfigProposal("tx_count_limit", "2000"));
        checks.equal("the contract still runs", 0, counter.send("count", "still").getReturnCode());
    }
}
