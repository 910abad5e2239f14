package io.discovery.acceptance.faults;

import io.discovery.acceptance.Http;
import io.discovery.acceptance.Json;
import io.discovery.history.Operation;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Reads and writes a few keys and records the answers. */
final class RegisterClient implements Client {
  private static final String PREFIX = "/v1/kv/register/";
  private static final List<String> KEYS = List.of("a", "b", "c");

  /** Out of ten operations. */
  private static final int READS = 5;

  private static final int WRITES = 2;
  private static final int ONE_IN_DELETES = 10;

  private final int number;
  private final Http server;
  private final AtomicLong values;
  private final Map<String, List<Operation>> history = new HashMap<>();
  private final Map<String, Seen> known = new HashMap<>();

  /** The value of a key and its {@code ModifyIndex}. */
  private record Seen(long value, long index) {
    static final Seen NOTHING = new Seen(Operation.ABSENT, 0);
  }

  /** A request. */
  private interface Question {
    Http.Reply ask() throws IOException;
  }

  /**
   * @param values the last written value; every value is written only once
   */
  RegisterClient(int number, Http server, AtomicLong values) {
    this.number = number;
    this.server = server;
    this.values = values;
  }

  /** The recorded operations by key. */
  Map<String, List<Operation>> history() {
    return history;
  }

  @Override
  public boolean act() {
    String key = KEYS.get(below(KEYS.size()));
    int draw = below(10);
    Seen seen = known.get(key);
    if (draw < READS || seen == null) {
      return read(key);
    }
    // The next operation changes the value, so the recorded one is outdated.
    known.remove(key);
    if (draw >= READS + WRITES) {
      long value = values.incrementAndGet();
      return write(
          key,
          new Operation.Action.Replace(seen.value(), value),
          () -> server.put(PREFIX + key + "?cas=" + seen.index(), "" + value));
    }
    if (below(ONE_IN_DELETES) == 0) {
      return write(
          key, new Operation.Action.Write(Operation.ABSENT), () -> server.delete(PREFIX + key));
    }
    long value = values.incrementAndGet();
    return write(
        key, new Operation.Action.Write(value), () -> server.put(PREFIX + key, "" + value));
  }

  private static int below(int bound) {
    return ThreadLocalRandom.current().nextInt(bound);
  }

  /** Half of all reads request a quorum; the others use the default consistency. */
  private boolean read(String key) {
    long called = System.nanoTime();
    Http.Reply reply;
    try {
      reply = server.get(PREFIX + key + (below(2) == 0 ? "?consistent" : ""));
    } catch (IOException e) {
      return false;
    }
    if (reply.status() != 200 && reply.status() != 404) {
      return false;
    }
    Seen seen = reply.status() == 404 ? Seen.NOTHING : seen(reply.json().get(0));
    known.put(key, seen);
    Operation.Answer answer = new Operation.Answer.Value(seen.value());
    remember(key, new Operation.Action.Read(), called, answer);
    return true;
  }

  private static Seen seen(Json entry) {
    byte[] value = Base64.getDecoder().decode(entry.get("Value").text());
    return new Seen(
        Long.parseLong(new String(value, StandardCharsets.US_ASCII)),
        entry.get("ModifyIndex").number());
  }

  private boolean write(String key, Operation.Action act, Question question) {
    long called = System.nanoTime();
    Operation.Answer answer = answer(question);
    if (answer != null) {
      remember(key, act, called, answer);
    }
    return answer instanceof Operation.Answer.Done || answer instanceof Operation.Answer.Conflict;
  }

  /** Returns the answer, or null if the operation was not executed and never will be. */
  private static Operation.@Nullable Answer answer(Question question) {
    try {
      Http.Reply reply = question.ask();
      if (reply.status() == 200) {
        boolean done = Boolean.TRUE.equals(reply.json().value());
        return done ? new Operation.Answer.Done() : new Operation.Answer.Conflict();
      }
      return Refusals.isDefinite(reply) ? null : new Operation.Answer.Unknown();
    } catch (IOException e) {
      return new Operation.Answer.Unknown();
    }
  }

  private void remember(String key, Operation.Action act, long called, Operation.Answer answer) {
    long returned =
        answer instanceof Operation.Answer.Unknown ? Operation.NEVER : System.nanoTime();
    history
        .computeIfAbsent(key, _ -> new ArrayList<>())
        .add(new Operation(number, act, called, answer, returned));
  }
}
