package io.discovery.simulator;

import io.discovery.catalog.Command;
import io.discovery.raft.Input;
import io.discovery.raft.Message;
import io.discovery.raft.Output;
import io.discovery.raft.Proposal;
import io.discovery.raft.Status;
import io.discovery.raft.persistent.Configuration;
import io.discovery.raft.persistent.Entry;
import io.discovery.raft.persistent.Member;
import io.discovery.raft.persistent.Persist;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Formats the inputs and outputs of a step as one line, which is the same in every run. */
final class Trace {
  /** So many digits distinguish the ids of a run. */
  private static final int ID_DIGITS = 4;

  private Trace() {}

  static String of(@Nullable UUID id) {
    return id == null ? "none" : id.toString().substring(0, ID_DIGITS);
  }

  /** Payloads are arrays, whose default text differs between runs. */
  static String of(Input input) {
    return switch (input) {
      case Input.Propose propose ->
          "Propose " + propose.proposals().stream().map(Proposal::id).toList();
      case Input.Received received -> of(received.message());
      case Input.ChunkRead c ->
          "ChunkRead to=%s %d at %d+%d%s"
              .formatted(of(c.to()), c.index(), c.offset(), c.bytes().length, last(c.last()));
      default -> input.toString();
    };
  }

  private static String last(boolean last) {
    return last ? " last" : "";
  }

  /** Commands on sessions and locks with their arguments, others by name. */
  static String of(Command command) {
    return switch (command) {
      case Command.KvAcquire c -> "acquire %s for %s".formatted(c.key(), c.session());
      case Command.KvRelease c -> "release %s by %s".formatted(c.key(), c.session());
      case Command.SessionCreate c -> "create " + c.session().id() + " on " + c.session().node();
      case Command.SessionExpire _,
          Command.SessionDestroy _,
          Command.DeregisterNode _,
          Command.Expected _ ->
          command.toString();
      default -> command.getClass().getSimpleName();
    };
  }

  static String of(Message message) {
    String what =
        switch (message) {
          case Message.Append m ->
              "Append after %d/%d%s commit=%d"
                  .formatted(m.prevIndex(), m.prevTerm(), of(m.entries()), m.commit());
          case Message.InstallSnapshot m ->
              "InstallSnapshot %d/%d %s at %d+%d%s"
                  .formatted(
                      m.index(),
                      m.snapshotTerm(),
                      of(m.configuration()),
                      m.offset(),
                      m.bytes().length,
                      last(m.last()));
          default -> message.toString().replaceFirst("from=.*?, term=\\d+(, )?", "");
        };
    return "%s>%s t%d %s".formatted(of(message.from()), of(message.to()), message.term(), what);
  }

  private static String cut(boolean tailCut) {
    return tailCut ? " cut" : "";
  }

  private static String of(List<Entry> entries) {
    return entries.stream().map(Trace::of).collect(Collectors.joining(" ", " [", "]"));
  }

  private static String of(Entry entry) {
    String place = entry.index() + "/" + entry.term();
    return switch (entry.kind()) {
      case COMMAND -> place;
      case TERM_START -> place + "start";
      case CONFIGURATION -> place + of(Configuration.decode(entry.payload()));
    };
  }

  static String of(Configuration configuration) {
    StringBuilder text = new StringBuilder("{");
    for (Member each : configuration.members()) {
      text.append(of(each.id()));
      switch (each.suffrage()) {
        case VOTER -> {}
        case JOINING -> text.append("(joining)");
        case LEARNER -> text.append("(learner)");
      }
      text.append(' ');
    }
    return text.append("level ").append(configuration.featureLevel()).append('}').toString();
  }

  static String of(Output output) {
    Status status = output.status();
    StringBuilder text = new StringBuilder();
    text.append("t%d %s leader=%s".formatted(status.term(), status.role(), of(status.leader())));
    if (!status.writable()) {
      text.append(" full");
    }
    Persist persist = output.persist();
    if (persist != null) {
      text.append(" persist=%d/%d".formatted(persist.index(), persist.term()));
      if (persist.hardState() != null) {
        text.append(
            " vote=" + of(persist.hardState().votedFor()) + cut(persist.hardState().tailCut()));
      }
      text.append(of(persist.entries()));
    }
    output.messages().forEach(each -> text.append(" send(").append(of(each)).append(')'));
    output
        .waiting()
        .forEach(each ->
            text.append(
                " wait(%d/%d %s)".formatted(each.index(), each.term(), of(each.message()))));
    if (output.restored() != Output.NOTHING_RESTORED) {
      text.append(" restored=").append(output.restored());
    }
    if (!output.apply().isEmpty()) {
      text.append(" apply=")
          .append(output.apply().getFirst().index())
          .append("..")
          .append(output.apply().getLast().index());
    }
    output.outcomes().forEach(each -> text.append(' ').append(each));
    output.reads().forEach(each -> text.append(' ').append(each));
    if (output.snapshot() != null) {
      text.append(" snapshot=").append(output.snapshot().index());
    }
    output
        .chunks()
        .forEach(
            c -> text.append(" chunk(%s %d at %d)".formatted(of(c.to()), c.index(), c.offset())));
    Output.ChunkToStore store = output.store();
    if (store != null) {
      text.append(
          " store(%d at %d+%d%s)"
              .formatted(store.index(), store.offset(), store.bytes().length, last(store.last())));
    }
    return text.toString();
  }
}
