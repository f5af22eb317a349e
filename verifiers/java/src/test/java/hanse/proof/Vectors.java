// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
package hanse.proof;

import java.io.File;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The vectors that all verifiers share, and facts in the form that they have there. */
final class Vectors {
  static final ObjectMapper JSON = new ObjectMapper();
  private static final JsonNode ALL = JSON.readTree(new File("../../tests/proofs/vectors.json"));

  private Vectors() {}

  static Stream<JsonNode> all(String goodOrBad) {
    return ALL.get(goodOrBad).valueStream();
  }

  static JsonNode good(String name) {
    return all("good").filter(vector -> vector.get("name").asString().equals(name)).findFirst().orElseThrow().deepCopy();
  }

  static String genesis(JsonNode vector) {
    return ALL.get("geneses").get(vector.get("genesis").asInt()).asString();
  }

  static Facts verify(JsonNode vector) throws ProofException {
    return Verifier.verify(genesis(vector), vector.get("proof").toString());
  }

  static JsonNode toJson(Facts facts) {
    ObjectNode out = JSON.createObjectNode().put("fingerprint", facts.fingerprint)
        .put("chain", facts.chain).put("group", facts.group).put("epoch", facts.epoch);
    Facts.Block block = facts.block;
    texts(out.putObject("block").put("number", block.number).put("hash", block.hash).put("ethereum_hash", block.ethereumHash.orElse(null))
        .put("time_ms", block.timeMs).put("state_root", block.stateRoot), "signers", block.signers);
    ObjectNode fact = out.putObject("fact").put("kind", "block");
    facts.as(Facts.Account.class).ifPresent(account -> write(fact, account));
    facts.as(Facts.Row.class).ifPresent(
        row -> fact.put("kind", "row").put("table", row.table).put("row", row.row).put("value", row.value.orElse(null)));
    facts.as(Facts.Transaction.class).ifPresent(tx -> write(fact, tx));
    return JSON.readTree(out.toString()); // Numbers are equal only where they have the same node type.
  }

  private static void write(ObjectNode fact, Facts.Account account) {
    ArrayNode slots = fact.put("kind", "account").put("address", account.address).put("exists", account.exists)
        .put("balance", account.balance.toString()).put("nonce", account.nonce).put("code_hash", account.codeHash)
        .put("storage_root", account.storageRoot).putArray("slots");
    for (Facts.Slot slot : account.slots) slots.addObject().put("slot", slot.slot).put("value", slot.value);
  }

  private static void write(ObjectNode fact, Facts.Transaction tx) {
    fact.put("kind", "transaction").put("index", tx.index).put("hash", tx.hash).put("from", tx.from).put("to", tx.to.orElse(null))
        .put("value", tx.value.toString()).put("input", tx.input);
    tx.receipt.ifPresent(receipt -> {
      ArrayNode logs = fact.put("kind", "receipt").put("succeeded", receipt.succeeded)
          .put("cumulative_gas_used", receipt.cumulativeGasUsed).putArray("logs");
      for (Facts.Log log : receipt.logs) texts(logs.addObject().put("address", log.address).put("data", log.data), "topics", log.topics);
    });
    tx.log.ifPresent(log -> fact.put("kind", "event").put("log", log));
  }

  private static void texts(ObjectNode parent, String name, List<String> texts) {
    texts.forEach(parent.putArray(name)::add);
  }
}
