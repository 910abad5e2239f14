package io.discovery.raft;

import static io.discovery.fixtures.Texts.bytes;

import io.discovery.fixtures.Transcripts;
import io.discovery.raft.persistent.Configuration;
import io.discovery.raft.persistent.Entry;
import io.discovery.raft.persistent.HardState;
import io.discovery.raft.persistent.Persist;
import io.discovery.raft.persistent.RestoredState;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** {@link Transcripts} of one server with its outputs, and of several with their messages. */
class TranscriptTest {
  private static final UUID SELF = new UUID(1, 1);

  private final List<String> lines = new ArrayList<>();
  private @Nullable RaftCore core;

  static List<Path> ofOneServer() throws IOException {
    return Transcripts.in("transcripts");
  }

  static List<Path> ofClusters() throws IOException {
    return Transcripts.in("clusters");
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("ofOneServer")
  void theCoreBehavesAsExpected(Path scenario) throws IOException {
    Transcripts.replay(scenario, lines, this::play);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("ofClusters")
  void theServersBehaveAsExpected(Path scenario) throws IOException {
    Transcripts.replay(scenario, lines, new TranscriptCluster(lines)::play);
  }

  private void play(String[] words) {
    if (words[0].equals("restore")) {
      core = new RaftCore(SELF, restored(words));
    } else {
      RaftCore started = Objects.requireNonNull(core, "a scenario begins with restore");
      describe(started.step(Long.parseLong(words[0]), input(words)));
    }
  }

  /** {@code restore TERM SNAPSHOT-INDEX TERM-OF-ENTRY...}. */
  private static RestoredState restored(String[] words) {
    long term = Long.parseLong(words[1]);
    long snapshot = Long.parseLong(words[2]);
    List<Entry> entries = new ArrayList<>();
    for (int i = 3; i < words.length; i++) {
      entries.add(
          new Entry(Entry.Kind.COMMAND, Long.parseLong(words[i]), snapshot + i - 2, bytes("old")));
    }
    HardState state = new HardState(term, term == 0 ? null : SELF, false);
    return new RestoredState(
        state,
        snapshot,
        snapshot == 0 ? 0 : 1,
        100,
        snapshot == 0 ? Configuration.NONE : Configuration.of(List.of(SELF)),
        entries);
  }

  /** {@code NOW INPUT ...}. */
  private static Input input(String[] words) {
    return switch (words[1]) {
      case "time" -> new Input.TimePassed();
      case "propose" -> {
        List<Proposal> batch = new ArrayList<>();
        for (int i = 2; i < words.length; i++) {
          batch.add(new Proposal(Long.parseLong(words[i]), bytes("p" + words[i])));
        }
        yield new Input.Propose(batch);
      }
      case "persisted" -> new Input.Persisted(Long.parseLong(words[2]), Long.parseLong(words[3]));
      case "full" -> new Input.NotPersisted(Long.parseLong(words[2]), "disk full");
      case "probed" -> new Input.StorageProbed(words[2].equals("space"));
      case "applied" -> new Input.Applied(Long.parseLong(words[2]));
      default -> throw new IllegalArgumentException("no such input: " + words[1]);
    };
  }

  private void describe(Output output) {
    Persist persist = output.persist();
    if (persist != null) {
      HardState state = persist.hardState();
      lines.add(
          "persist term="
              + persist.term()
              + " index="
              + persist.index()
              + (state == null ? "" : " hardstate=" + state.term() + "/" + name(state.votedFor()))
              + entries(persist.entries()));
    }
    if (!output.apply().isEmpty()) {
      lines.add("apply" + entries(output.apply()));
    }
    for (Output.Resolved each : output.outcomes()) {
      lines.add(
          "outcome "
              + each.id()
              + " "
              + switch (each.outcome()) {
                case Outcome.Committed c -> "committed index=" + c.index() + " term=" + c.term();
                case Outcome.NotLeader n -> "not leader, try " + name(n.hint());
                case Outcome.Indeterminate i -> "indeterminate: " + i.why();
                case Outcome.Rejected r -> r.reason() + ": " + r.why();
              });
    }
    Status status = output.status();
    lines.add(
        status.role()
            + " term="
            + status.term()
            + " leader="
            + name(status.leader())
            + (status.writable() ? "" : " not writable")
            + (output.probeStorage() ? ", probe the storage" : "")
            + (output.snapshot() != null ? ", snapshot wanted" : "")
            + (output.wakeAt() == Output.NEVER ? "" : ", wake at " + output.wakeAt()));
  }

  private static String entries(List<Entry> entries) {
    StringBuilder out = new StringBuilder();
    for (Entry entry : entries) {
      String payload = new String(entry.payload(), StandardCharsets.UTF_8);
      out.append(" ").append(entry.index()).append("@").append(entry.term()).append(":");
      out.append(
          switch (entry.kind()) {
            case TERM_START -> "(term start)";
            case CONFIGURATION -> "(configuration)";
            case COMMAND -> payload;
          });
    }
    return out.toString();
  }

  private static String name(@Nullable UUID id) {
    return id == null ? "none" : id.equals(SELF) ? "self" : id.toString();
  }
}
