// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Calls the chaincode `probe` through fabric-gateway-java with discovery on, and prints one line per result.
// usage: LegacyClient DIRECTORY, which contains profile.json and the wallet entry user.id
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.hyperledger.fabric.gateway.Contract;
import org.hyperledger.fabric.gateway.ContractEvent;
import org.hyperledger.fabric.gateway.ContractException;
import org.hyperledger.fabric.gateway.DefaultCommitHandlers;
import org.hyperledger.fabric.gateway.Gateway;
import org.hyperledger.fabric.gateway.Network;
import org.hyperledger.fabric.gateway.Wallets;
import org.hyperledger.fabric.sdk.BlockEvent;

public class LegacyClient {
  public static void main(String[] args) throws Exception {
    Path directory = Path.of(args[0]);
    Gateway.Builder builder = Gateway.createBuilder()
        .identity(Wallets.newFileSystemWallet(directory), "user")
        .networkConfig(directory.resolve("profile.json"))
        .commitHandler(DefaultCommitHandlers.NETWORK_SCOPE_ALLFORTX)
        .discovery(true);
    try (Gateway gateway = builder.connect()) {
      Network network = gateway.getNetwork("mychannel");
      Contract contract = network.getContract("probe");
      print("organisations", network.getChannel().getPeersOrganizationMSPIDs().stream().sorted().toList());
      print("orderers", network.getChannel().getOrderers().size());
      submitAndListen(network, contract);
      print("value", new String(contract.evaluateTransaction("[[\"get\",\"a\"]]"), UTF_8));
      evaluateFailure(contract);
      replayEvent(contract);
    }
  }

  private static void submitAndListen(Network network, Contract contract) throws Exception {
    var event = new CompletableFuture<ContractEvent>();
    contract.addContractListener(event::complete, "stored");
    contract.submitTransaction("[[\"put\",\"a\",\"1\"],[\"event\",\"stored\",\"hello\"]]");
    print("event", payloadOf(event.get()));
    print("endorsements", event.get().getTransactionEvent().getTransactionActionInfo(0).getEndorsementsCount());

    long next = event.get().getTransactionEvent().getBlockEvent().getBlockNumber() + 1;
    var block = new CompletableFuture<BlockEvent>();
    network.addBlockListener(received -> {
      if (received.getBlockNumber() == next) block.complete(received);
    });
    contract.submitTransaction("[[\"put\",\"b\",\"2\"]]");
    print("transactions in the next block", block.get().getTransactionCount());
  }

  private static void evaluateFailure(Contract contract) {
    try {
      contract.evaluateTransaction("[[\"respond\",500,\"no such asset\"]]");
    } catch (ContractException error) {
      print("error", error.getMessage());
    }
  }

  private static void replayEvent(Contract contract) throws Exception {
    var event = new CompletableFuture<ContractEvent>();
    contract.addContractListener(0, event::complete, "stored");
    print("replayed event", payloadOf(event.get()));
  }

  private static String payloadOf(ContractEvent event) {
    return new String(event.getPayload().orElseThrow(), UTF_8);
  }

  private static void print(String name, Object value) {
    System.out.println("> " + name + ": " + value);
  }
}
