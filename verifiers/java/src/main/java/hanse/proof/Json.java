// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
package hanse.proof;

import static hanse.proof.ProofException.Rule.FILE;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.json.JsonFactory;

/** A value of a proof's file (docs/reference/proof-format.md). Each accessor refuses a value of another form. */
final class Json {
  private static final int FILE_SIZE_MAX = 128 << 20, VALUES_MAX = 2_000_000, DEPTH_MAX = 6;
  private static final JsonFactory FACTORY = JsonFactory.builder()
      .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION) // Two readers might believe different ones of two members.
      .disable(JsonFactory.Feature.CANONICALIZE_PROPERTY_NAMES) // A stranger's names must not stay in a shared table.
      .streamReadConstraints(StreamReadConstraints.builder().maxNestingDepth(DEPTH_MAX).maxStringLength(FILE_SIZE_MAX).build())
      .build();

  private final JsonToken token;
  private String text;
  private List<Json> items;
  private Map<String, Json> members;

  static Json parse(String file) throws ProofException {
    FILE.require(file.length() <= FILE_SIZE_MAX, "the proof exceeds 128 MiB");
    try (JsonParser parser = FACTORY.createParser(ObjectReadContext.empty(), file.startsWith("\ufeff") ? file.substring(1) : file)) {
      FILE.require(parser.nextToken() != null, "the proof is empty");
      Json value = new Json(parser, new int[] {VALUES_MAX});
      FILE.require(parser.nextToken() == null, "unexpected data after the proof");
      return value;
    } catch (JacksonException error) {
      throw new ProofException(FILE, "JSON is invalid, nested too deeply or has a duplicate field");
    }
  }

  private Json(JsonParser parser, int[] valuesLeft) throws ProofException {
    FILE.require(valuesLeft[0]-- > 0, "the proof has more than two million JSON values");
    token = parser.currentToken();
    if (token == JsonToken.START_ARRAY) {
      items = new ArrayList<>();
      while (parser.nextToken() != JsonToken.END_ARRAY) items.add(new Json(parser, valuesLeft));
    } else if (token == JsonToken.START_OBJECT) {
      members = new HashMap<>();
      while (parser.nextToken() != JsonToken.END_OBJECT) {
        String name = parser.currentName();
        parser.nextToken();
        members.put(name, new Json(parser, valuesLeft));
      }
    } else {
      text = parser.getString();
    }
  }

  Json expect(String... names) throws ProofException {
    FILE.require(members != null && members.keySet().equals(Set.of(names)),
        "expected an object with exactly these fields: " + String.join(", ", names));
    return this;
  }

  Json get(String name) throws ProofException {
    FILE.require(members != null && members.containsKey(name), "expected an object with field " + name);
    return members.get(name);
  }

  List<Json> list() throws ProofException {
    FILE.require(items != null, "expected an array");
    return items;
  }

  boolean isNull() {
    return token == JsonToken.VALUE_NULL;
  }

  /** Java encodes half a surrogate pair as "?", so such a text would borrow the proof of another one. */
  String text() throws ProofException {
    FILE.require(token == JsonToken.VALUE_STRING && StandardCharsets.UTF_8.newEncoder().canEncode(text), "expected a valid Unicode string");
    return text;
  }

  /** An unsigned number of at most so many bits; one of 64 comes as its bit pattern. */
  long number(int bits) throws ProofException {
    FILE.require(token == JsonToken.VALUE_NUMBER_INT && !text.startsWith("-") && new BigInteger(text).bitLength() <= bits,
        "expected a non-negative integer of at most " + bits + " bits");
    return Long.parseUnsignedLong(text);
  }

  byte[] bytes() throws ProofException {
    FILE.require(token == JsonToken.VALUE_STRING && text.startsWith("0x"), "expected 0x-prefixed hex");
    return Bytes.fromHex(FILE, text.substring(2));
  }

  byte[] bytes(int size) throws ProofException {
    byte[] bytes = bytes();
    FILE.require(bytes.length == size, "expected " + size + " bytes");
    return bytes;
  }

  List<byte[]> nodes() throws ProofException {
    List<byte[]> nodes = new ArrayList<>();
    for (Json node : list()) nodes.add(node.bytes());
    return nodes;
  }
}
