// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
package hanse;

import java.math.BigInteger;
import java.nio.file.Path;
import java.util.List;
import org.fisco.bcos.sdk.v3.client.Client;
import org.fisco.bcos.sdk.v3.contract.auth.manager.AuthManager;
import org.fisco.bcos.sdk.v3.contract.auth.po.ProposalInfo;
import org.fisco.bcos.sdk.v3.contract.precompiled.sysconfig.SystemConfigService;
import org.fisco.bcos.sdk.v3.crypto.CryptoSuite;
import org.fisco.bcos.sdk.v3.crypto.keypair.CryptoKeyPair;
import org.fisco.bcos.sdk.v3.model.TransactionReceipt;

/** main SETTINGS CHAIN: AuthManager, which the console's commands call, in the hands of a governed chain's governors. */
public final class Governance {
    private static final int OPEN = 1;
    private static final int PASSED = 2;
    private static final int REJECTED = 3;
    private static final int REVOKED = 4;

    public static void main(String[] arguments) throws Exception {
        Checks checks = new Checks();
        Chain chain = new Chain(Path.of(arguments[0]));
        for (String group : List.of("group0", "group1"))
            checks.area(group, (facts, all) -> check(facts, all.sdk.getClient(group), Path.of(arguments[1]), group), chain);
        boolean holds = checks.report();
        System.out.flush();
        Runtime.getRuntime().halt(holds ? 0 : 1); // the SDK's threads would keep the process
    }

    private static void check(Checks checks, Client client, Path chain, String group) throws Exception {
        CryptoKeyPair[] keys = new CryptoKeyPair[4];
        AuthManager[] governors = new AuthManager[4];
        for (int i = 0; i < 4; ++i) {
            CryptoSuite suite = new CryptoSuite(client.getCryptoSuite().getCryptoTypeConfig());
            suite.loadAccount("pem", chain.resolve("node" + i + "/groups/" + group + "/governor.pem").toString(), "");
            keys[i] = suite.getCryptoKeyPair();
            governors[i] = new AuthManager(client, keys[i]);
        }
        AuthManager ann = governors[0], ben = governors[1], carl = governors[2];
        checks.that("the SDK knows that the group is governed", client.isAuthCheck(), client.isAuthCheck());
        checks.equal("four govern", 4, ann.getCommitteeInfo().getGovernorList().size());
        checks.equal("more than half decides", 51, ann.getCommitteeInfo().getWinRate());
        Rights.check(checks, client, List.of(governors));

        CryptoKeyPair somebody = client.getCryptoSuite().generateRandomKeyPair();
        AuthManager stranger = new AuthManager(client, somebody);
        checks.refused("a stranger proposes nothing", "not a governor", () -> stranger.updateGovernor(somebody.getAddress(), BigInteger.ONE));
        checks.code("nor does he set anything", -50000,
                () -> new SystemConfigService(client, somebody).setValueByKey("tx_count_limit", "3000"));

        BigInteger setting = ann.createSetSysConfigProposal("tx_count_limit", "3000");
        ProposalInfo seen = ann.getProposalInfo(setting);
        checks.equal("a setting is proposed", "setConfig", seen.getProposalTypeString());
        checks.equal("it waits for votes", OPEN, seen.getStatus());
        checks.equal("who proposes agrees", List.of(keys[0].getAddress()), seen.getAgreeVoters());
        checks.equal("one votes no", 0, ben.voteProposal(setting, false).getStatus());
        checks.refused("not twice", "voted", () -> succeeded(ben.voteProposal(setting, true)));
        carl.voteProposal(setting, true);
        checks.equal("half is not enough", OPEN, ann.getProposalInfo(setting).getStatus());
        TransactionReceipt last = governors[3].voteProposal(setting, true);
        checks.equal("the last vote decides", PASSED, ann.getProposalInfo(setting).getStatus());
        checks.equal("and tells the result", 1, last.getLogEntries().size());
        checks.equal("the setting holds", "3000", client.getSystemConfigByKey("tx_count_limit").getSystemConfig().getValue());

        BigInteger governor = ann.updateGovernor(somebody.getAddress(), BigInteger.TWO);
        ben.voteProposal(governor, true);
        carl.voteProposal(governor, true);
        checks.equal("a fifth governor comes in", 5, ann.getCommitteeInfo().getGovernorList().size());
        BigInteger rates = stranger.setRate(BigInteger.valueOf(60), BigInteger.valueOf(70));
        ben.voteProposal(rates, false);
        ann.voteProposal(rates, false);
        carl.voteProposal(rates, false);
        checks.equal("what cannot pass is over", REJECTED, ann.getProposalInfo(rates).getStatus());

        String node = client.getSealerList().getSealerList().get(3).getNodeID();
        BigInteger removal = ann.createRmNodeProposal(node);
        checks.refused("one proposal for each node", "conflicting proposal", () -> ben.createRmNodeProposal(node));
        checks.equal("it is taken back", 0, ann.revokeProposal(removal).getStatus());
        checks.equal("and seen so", REVOKED, ann.getProposalInfo(removal).getStatus());
        BigInteger observer = ben.createSetConsensusWeightProposal(node, BigInteger.ZERO, true);
        for (AuthManager each : List.of(ann, carl, stranger)) each.voteProposal(observer, true);
        checks.equal("a sealer observes", List.of(node), client.getObserverList().getObserverList());
        BigInteger count = ann.proposalCount();
        checks.equal("all proposals are listed", count.intValue(), ann.getProposalInfoList(BigInteger.ONE, BigInteger.valueOf(100)).size());
    }

    private static int succeeded(TransactionReceipt receipt) {
        if (receipt.getStatus() != 0) throw new IllegalStateException(receipt.getMessage());
        return 0;
    }
}
