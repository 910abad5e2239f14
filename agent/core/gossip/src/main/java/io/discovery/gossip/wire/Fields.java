package io.discovery.gossip.wire;

/**
 * A map of names to values, which is how memberlist and Serf encode records. A missing field is
 * read as nil, and unknown fields are skipped, so members of different versions are compatible.
 */
final class Fields {
  /** Limit of fields; the largest record has 13. */
  private static final int MAX_FIELDS = 64;

  private static final byte[] NIL = {(byte) 0xc0};

  private final byte[] bytes;
  private final int end;

  /** For each field the start and end of its name and the start of its value. */
  private final int[] places;

  /**
   * Reads a complete map. It is refused if any value in it is truncated.
   *
   * @param end of the received bytes
   */
  Fields(byte[] bytes, int at, int end) throws MalformedMessage {
    this.bytes = bytes;
    MessagePackToken token = new MessagePackToken();
    if (!token.read(bytes, at, end) || token.kind != MessagePackToken.Kind.MAP) {
      throw new MalformedMessage("a record was expected, but a value of another type was found");
    }
    if (token.value > MAX_FIELDS) {
      throw new MalformedMessage(
          "a record has " + token.value + " fields; the limit is " + MAX_FIELDS);
    }
    places = new int[3 * (int) token.value];
    ValueScanner extent = new ValueScanner(at + token.length, end);
    for (int i = 0; i < places.length; i += 3) {
      int name = extent.end();
      skip(extent, end);
      if (token.read(bytes, name, end) && token.kind == MessagePackToken.Kind.RAW) {
        places[i] = name + token.length;
        places[i + 1] = extent.end();
      }
      places[i + 2] = extent.end();
      skip(extent, end);
    }
    this.end = extent.end();
  }

  /** Returns the index after the map. */
  int end() {
    return end;
  }

  /** Returns the value of a field. If there are several of that name, the last one counts. */
  MessagePackReader get(String name) {
    for (int i = places.length - 3; i >= 0; i -= 3) {
      if (is(name, places[i], places[i + 1])) {
        return new MessagePackReader(bytes, places[i + 2], end, name);
      }
    }
    return new MessagePackReader(NIL, 0, 1, name);
  }

  private void skip(ValueScanner extent, int arrived) throws MalformedMessage {
    extent.expect(1);
    if (!extent.complete(bytes, arrived)) {
      throw new MalformedMessage("the message is truncated");
    }
  }

  private boolean is(String name, int from, int to) {
    if (to - from != name.length()) {
      return false;
    }
    for (int i = 0; i < name.length(); i++) {
      if (bytes[from + i] != name.charAt(i)) {
        return false;
      }
    }
    return true;
  }
}
