// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
package hanse.proof;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import hanse.proof.ProofException.Rule;
import java.math.BigInteger;
import java.util.List;
import java.util.stream.Stream;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.bouncycastle.util.encoders.Hex;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.function.Executable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

class VerifierTest {
  private final JsonNode block = Vectors.good("block");
  private final String genesis = Vectors.genesis(block), proof = block.get("proof").toString();

  private static void assertBreaks(Rule rule, Executable check) {
    assertEquals(rule, assertThrows(ProofException.class, check).rule());
  }

  @TestFactory
  Stream<DynamicTest> aGoodProofGivesItsFacts() {
    return Vectors.all("good").map(vector -> dynamicTest(vector.get("name").asString(),
        () -> assertEquals(vector.get("facts"), Vectors.toJson(Vectors.verify(vector)), vector.get("name").asString())));
  }

  @TestFactory
  Stream<DynamicTest> aBadProofIsRefused() {
    return Vectors.all("bad").map(vector -> dynamicTest(vector.get("name").asString(),
        () -> assertThrows(ProofException.class, () -> Vectors.verify(vector), vector.get("name").asString())));
  }

  @Test
  void howTheGenesisIsSavedDoesNotMatter() throws Exception {
    String withoutDefaults = genesis.replace("sm_crypto = false\n", "").replace("leader_period = 1\n", "");
    assertNotEquals(genesis, withoutDefaults);
    int tx = genesis.indexOf("[tx]");
    for (String saved : List.of("\ufeff# ours\r\n; really\r\n" + genesis.replace("\n", "\r\n"), genesis.replace('\n', '\r'),
        genesis.replace(" = ", "=").replace("\n", " \u00a0\n\t"), genesis.replace("group0", "\"group0\"").replace("false", "False"),
        genesis.substring(tx) + genesis.substring(0, tx), withoutDefaults))
      assertEquals(block.get("facts"), Vectors.toJson(Verifier.verify(saved, "\ufeff" + proof)));
  }

  @Test
  void aMistakeInTheGenesisIsRefused() {
    for (String saved : List.of("", genesis + "[chain]\ngroup_id = group0\n", genesis + "[chain]\ngroup = x\n", genesis + "words\n",
        genesis.replace("node.0", "node.1"), genesis.replace(":1\n", ":0\n")))
      assertBreaks(Rule.GENESIS, () -> new Members(saved));
  }

  @Test
  void whatTwoReadersMightReadDifferentlyIsRefused() {
    for (String file : List.of("", "[]", proof + "{}", proof.replace("\"epochs\":", "\"epochs\":[],\"epochs\":"), "[".repeat(100_000),
        proof.replace("\"sealer\":0", "\"sealer\":-0"), proof.replace("\"sealer\":0", "\"sealer\":0.0"),
        proof.replace("\"sealer\":0", "\"sealer\":4294967296"), proof.replace("\"header\":\"0x", "\"header\":\"")))
      assertBreaks(Rule.FILE, () -> Verifier.verify(genesis, file));
    JsonNode row = Vectors.good("absent row");
    assertBreaks(Rule.FILE, () -> Verifier.verify(Vectors.genesis(row), row.get("proof").toString().replace("/tables/", "\\ud800")));
  }

  @Test
  void theMirrorImageOfASignatureIsRefused() {
    ObjectNode one = (ObjectNode) block.at("/proof/block/signatures/0");
    String low = one.get("signature").asString();
    BigInteger high = CustomNamedCurves.getByName("secp256k1").getN().subtract(new BigInteger(low.substring(66, 130), 16));
    one.put("signature", low.substring(0, 66) + high.toString(16) + (low.endsWith("00") ? "01" : "00"));
    assertBreaks(Rule.SIGNATURES, () -> Vectors.verify(block));
  }

  @Test
  void membersGoOnFromWhereTheyAreAndOnlyWithAProofThatHolds() throws Exception {
    JsonNode first = Vectors.good("a weight changed"), second = Vectors.good("a sealer removed");
    Members members = new Members(Vectors.genesis(first));
    assertBreaks(Rule.FILE, () -> members.verify(second.get("proof").toString().replace("\"kind\":\"block\"", "\"kind\":\"none\"")));
    assertEquals(0, members.epoch());
    members.verify(first.get("proof").toString());
    assertEquals(1, members.epoch());
    assertBreaks(Rule.HEADER, () -> members.verify(second.get("proof").toString()));
    ((ArrayNode) second.at("/proof/epochs")).remove(0);
    Facts facts = members.verify(second.get("proof").toString());
    assertEquals(second.get("facts"), Vectors.toJson(facts));
    assertEquals(facts.block.signers, members.sealers());
  }

  @Test
  void sendersAreFoundWithoutReplayProtectionAndWithAuthorisations() throws Exception {
    for (String signedByEthers : List.of(
        "f8608080830186a09470997970c51812dc3a010c7d01b50e0d17dc79c803801ca08beb1ea2da767d802725975032370af00ea4094039c1"
            + "15a430d58df6b2b45489a04a285f3cbda17b62d7d52a839205cdefa21de98c01f1448f7ab81623358a779e",
        "04f8c5824ee8808080830186a09470997970c51812dc3a010c7d01b50e0d17dc79c80380c0f85ef85c824ee89470997970c51812dc3a01"
            + "0c7d01b50e0d17dc79c88080a01a91a8cee5f96b04863b057775c812f9db404f074ddbf031d6725607c20364e6a0648bc19087f8bf5f4b"
            + "eac07c81859202d551e02b82f54e808967bc849616794d80a00121bf6f2881f9c34a4f8250b920bc3445a8b2674db5295567e88236ccf4"
            + "01cba04f13134839f07531610ccae1d6d8b96c9f4a29b147cf3d810070ce8755f191d8"))
      assertEquals("0xf39fd6e51aad88f6f4ce6ab8827279cfffb92266", Bytes.hex(new TransactionLeaf(Suite.STANDARD, Hex.decode(signedByEthers)).sender));
  }
}
