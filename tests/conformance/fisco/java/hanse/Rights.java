// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
package hanse;

import java.util.List;
import org.fisco.bcos.sdk.v3.client.Client;
import org.fisco.bcos.sdk.v3.contract.auth.manager.AuthManager;
import org.fisco.bcos.sdk.v3.contract.auth.po.AccessStatus;
import org.fisco.bcos.sdk.v3.contract.auth.po.AuthType;
import org.fisco.bcos.sdk.v3.crypto.CryptoSuite;
import org.fisco.bcos.sdk.v3.crypto.keypair.CryptoKeyPair;
import org.fisco.bcos.sdk.v3.transaction.manager.TransactionProcessorFactory;
import org.fisco.bcos.sdk.v3.transaction.model.dto.TransactionResponse;

/** What AuthManager's users decide in a governed group about contracts, methods, deployment and accounts. */
final class Rights {
    private static final int NOT_PERMITTED = -50000;
    private static final int DENIED = 18;
    private static final int CONTRACT_FROZEN = 21;
    private static final int ACCOUNT_FROZEN = 22;

    private static final String ABI =
            "[{\"type\":\"function\",\"name\":\"touch\",\"inputs\":[],\"outputs\":[],\"stateMutability\":\"nonpayable\"}]";
    private static final String BINARY = "69600160005260206000f3600052600a6016f3"; // answers 1 to every call

    private final Checks checks;
    private final Client client;
    private final List<AuthManager> governors;
    private final CryptoKeyPair user;

    private Rights(Checks checks, Client client, List<AuthManager> governors) {
        this.checks = checks;
        this.client = client;
        this.governors = governors;
        user = new CryptoSuite(client.getCryptoSuite().getCryptoTypeConfig()).generateRandomKeyPair(); // the client keeps its own
    }

    /** Three of the governors are enough for a proposal. */
    static void check(Checks checks, Client client, List<AuthManager> governors) throws Exception {
        Rights rights = new Rights(checks, client, governors);
        rights.ofContracts();
        rights.ofDeployment();
        rights.ofAccounts();
    }

    private void ofContracts() throws Exception {
        CryptoKeyPair owner = client.getCryptoSuite().getCryptoKeyPair();
        AuthManager admin = new AuthManager(client, owner);
        AuthManager stranger = new AuthManager(client, user);
        Contract contract = Contract.deploy(client, ABI, BINARY);
        String at = contract.address;
        byte[] touch = java.util.Arrays.copyOf(contract.encode("touch"), 4);
        checks.equal("who deploys a contract administers it", owner.getAddress(), admin.getAdmin(at));
        checks.code("nobody else does", NOT_PERMITTED, () -> stranger.setMethodAuthType(at, touch, AuthType.WHITE_LIST));
        checks.equal("anybody may call it", 0, touch(at).getReturnCode());
        checks.code("a method gets a list", 0, () -> admin.setMethodAuthType(at, touch, AuthType.WHITE_LIST));
        refused("who is not on it may not call", DENIED, "Call permission denied", touch(at));
        checks.code("an account is put on it", 0, () -> admin.setMethodAuth(at, touch, user.getAddress(), true));
        checks.equal("and may call", 0, touch(at).getReturnCode());
        checks.equal("the list is shown", 1, admin.getMethodAuth(at, touch).getValue2().size());
        checks.code("a contract is frozen", 0, () -> admin.setContractStatus(at, AccessStatus.Freeze));
        refused("and does not answer", CONTRACT_FROZEN, "Contract is frozen", touch(at));
        checks.that("which the SDK sees", !admin.contractAvailable(at), at);
        checks.code("until it is unfrozen", 0, () -> admin.setContractStatus(at, AccessStatus.Normal));
        checks.equal("and answers again", 0, touch(at).getReturnCode());
        pass(governors.get(0).resetAdmin(user.getAddress(), at));
        checks.equal("the committee names another administrator", user.getAddress(), admin.getAdmin(at));
    }

    private void ofDeployment() throws Exception {
        AuthManager first = governors.get(0);
        pass(first.setDeployAuthType(AuthType.WHITE_LIST));
        refused("only those on the list deploy", DENIED, "Create permission denied", deploy());
        pass(first.modifyDeployAuth(user.getAddress(), true));
        checks.that("the SDK sees who may", first.checkDeployAuth(user.getAddress()), user.getAddress());
        checks.equal("and he does", 0, deploy().getReturnCode());
        pass(first.setDeployAuthType(AuthType.NO_ACL));
    }

    private void ofAccounts() throws Exception {
        String who = user.getAddress();
        String at = deploy().getContractAddress();
        checks.code("one governor freezes an account", 0, () -> governors.get(0).setAccountStatus(who, AccessStatus.Freeze));
        checks.refused("which then sends nothing", "^" + ACCOUNT_FROZEN + " .*Account is frozen", () -> touch(at));
        checks.that("the SDK sees that", !governors.get(0).accountAvailable(who), who);
        checks.code("another one lifts it", 0, () -> governors.get(1).setAccountStatus(who, AccessStatus.Normal));
        checks.equal("and the account is free", 0, touch(at).getReturnCode());
        checks.refused("abolishing it needs a command", "hanse contract send .* --accept irreversible",
                () -> governors.get(0).setAccountStatus(who, AccessStatus.Abolish));
    }

    private void pass(java.math.BigInteger proposal) throws Exception {
        governors.get(1).voteProposal(proposal, true);
        governors.get(2).voteProposal(proposal, true);
    }

    private TransactionResponse touch(String contract) throws Exception {
        return TransactionProcessorFactory.createAssembleTransactionProcessor(client, user)
                .sendTransactionAndGetResponse(contract, ABI, "touch", List.of());
    }

    private TransactionResponse deploy() throws Exception {
        return TransactionProcessorFactory.createAssembleTransactionProcessor(client, user)
                .deployAndGetResponse(ABI, BINARY, List.of());
    }

    private void refused(String fact, int status, String why, TransactionResponse response) {
        String text = response.getReturnCode() + " " + response.getReturnMessage() + " " + response.getReceiptMessages();
        int seen = response.getTransactionReceipt().getStatus();
        checks.that(fact, seen == status && text.contains(why), seen + " " + text);
    }
}
