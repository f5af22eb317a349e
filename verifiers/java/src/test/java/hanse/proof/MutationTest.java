// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
package hanse.proof;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bouncycastle.util.encoders.Hex;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** Seeded mutations: {@code -Dseed=N -Drounds=N}. Any exception but ProofException fails a test. */
class MutationTest {
  private static final long SEED = Long.getLong("seed", 1);
  private static final int ROUNDS = Integer.getInteger("rounds", 3000);
  private static final JsonNode ZERO_WORD = StringNode.valueOf(Bytes.hex(new byte[32]));

  private final Random random = new Random(SEED);
  private final List<JsonNode> good = Vectors.all("good").collect(Collectors.toList());

  private interface Reading {
    void read(byte[] bytes) throws ProofException;
  }

  @Test
  void aMutatedProofIsRefusedOrProvesTheSame() throws Exception {
    int refused = 0;
    for (int round = 0; round < ROUNDS; round++) {
      JsonNode vector = good.get(round % good.size()), expected = vector.get("facts").deepCopy(), found;
      String mutated = mutate(vector.get("proof").toString());
      try {
        found = Vectors.toJson(Verifier.verify(Vectors.genesis(vector), mutated));
      } catch (ProofException refusal) {
        refused++;
        continue;
      }
      dropWhatMayDiffer((ObjectNode) expected, (ObjectNode) found);
      assertEquals(expected, found, "seed " + SEED + ", round " + round);
    }
    assertTrue(refused > ROUNDS * 0.8, "only " + refused + " were refused");
  }

  // A signature beyond the quorum may go. The same nodes also show a receipt's other events, and that a neighbouring key
  // is absent.
  private static void dropWhatMayDiffer(ObjectNode expected, ObjectNode found) {
    JsonNode meant = expected.get("fact"), fact = found.get("fact");
    boolean isOtherKey = Stream.of("address", "table", "row").anyMatch(name -> !meant.path(name).equals(fact.path(name)));
    boolean isAbsent = !fact.path("exists").asBoolean(true) || fact.path("value").isNull();
    Map<JsonNode, JsonNode> words = new HashMap<>();
    for (JsonNode slot : meant.path("slots")) words.put(slot.get("slot"), slot.get("value"));
    boolean slotsAgree = true;
    for (JsonNode slot : fact.path("slots")) slotsAgree &= slot.get("value").equals(words.getOrDefault(slot.get("slot"), ZERO_WORD));
    for (ObjectNode facts : List.of(expected, found)) {
      ((ObjectNode) facts.get("block")).remove("signers");
      ((ObjectNode) facts.get("fact")).remove(slotsAgree ? List.of("log", "slots") : List.of("log"));
      if (isOtherKey && isAbsent) facts.remove("fact");
    }
  }

  @Test
  void aMutatedGenesisIsReadOrRefused() {
    for (int round = 0; round < ROUNDS; round++) {
      String mutated = mutate(Vectors.genesis(good.get(round % good.size())));
      try {
        String canonical = new Genesis(mutated).canonicalText;
        assertEquals(canonical, assertDoesNotThrow(() -> new Genesis(canonical)).canonicalText);
      } catch (ProofException refusal) {
        assertEquals(ProofException.Rule.GENESIS, refusal.rule());
      }
    }
  }

  // A mutated proof fails at a hash, so the readers behind the hashes get their mutations directly.
  @Test
  void whatAQuorumMightSignIsReadOrRefused() throws Exception {
    feed(bytes(Vectors.good("a weight changed").at("/proof/epochs/0/nextConfig")), config -> Epoch.decode(config, 2));
    feed(leaf("event", "receiptNodes"), Claims::receipt);
    for (String name : List.of("legacy transaction", "type 1 transaction", "native creation"))
      feed(leaf(name, "nodes"), leaf -> new TransactionLeaf(Suite.STANDARD, leaf));
    for (JsonNode node : Vectors.good("short leaves inside a branch").at("/proof/claim/slots/0/nodes"))
      feed(bytes(node), root -> Trie.value(Suite.STANDARD, Suite.STANDARD.hash(root), new byte[] {(byte) random.nextInt()}, List.of(root)));
  }

  private void feed(byte[] original, Reading reading) {
    int refused = 0;
    for (int round = 0; round < ROUNDS / 4; round++) {
      byte[] bytes = random.nextInt(8) == 0 ? Arrays.copyOf(original, 1 + random.nextInt(original.length)) : original.clone();
      bytes[random.nextInt(random.nextBoolean() ? bytes.length : Math.min(bytes.length, 8))] = (byte) random.nextInt();
      try {
        reading.read(bytes);
      } catch (ProofException refusal) {
        refused++;
      }
    }
    assertTrue(refused > 0);
  }

  private static byte[] bytes(JsonNode hex) {
    return Hex.decode(hex.asString().substring(2));
  }

  private static byte[] leaf(String name, String member) throws ProofException {
    JsonNode nodes = Vectors.good(name).at("/proof/claim/" + member);
    return Rlp.decode(bytes(nodes.get(nodes.size() - 1))).items(2).get(1).bytes();
  }

  private String mutate(String text) {
    int at = random.nextInt(text.length()), end = Math.min(text.length(), at + 1 + random.nextInt(random.nextBoolean() ? 2 : 200));
    switch (random.nextInt(5)) {
      case 0: return text.substring(0, at) + text.substring(end);
      case 1: return text.substring(0, end) + text.substring(at);
      case 2: return text.substring(0, at) + anyOf("{}[]\",:=-.\\ \n\0x\ud800é") + text.substring(at);
      default: return text.substring(0, at) + anyOf("0123456789abcdef") + text.substring(at + 1);
    }
  }

  private char anyOf(String characters) {
    return characters.charAt(random.nextInt(characters.length()));
  }
}
