package io.discovery.catalog.apply;

import io.discovery.catalog.ApplyResult;
import io.discovery.catalog.Command;
import io.discovery.catalog.Operation;
import io.discovery.catalog.Operation.Expected;
import io.discovery.catalog.Operation.Fault;
import io.discovery.catalog.Operation.Found;
import io.discovery.catalog.Operation.Subject;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.StateSize;
import io.discovery.catalog.Topic;
import io.discovery.catalog.kv.KvEntry;
import io.discovery.catalog.registry.EntrySize;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.values.Versioned;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Applies a transaction. Each operation sees the effects of those before it. After a failure the
 * remaining operations are still checked, so that all faults are reported. The messages are
 * Consul's.
 */
final class TransactionApplier {
  /** Most that may be found, bytes of {@link StateSize}: the answer is sent in one piece. */
  private static final long MAX_FOUND_BYTES = 3L << 20;

  private static final byte[] NO_VALUE = {};

  private final Set<Topic> changed = new HashSet<>();
  private final List<Found> found = new ArrayList<>();
  private final List<Fault> faults = new ArrayList<>();
  private final BiFunction<Snapshot, Command, ApplyResult> effect;
  private long foundBytes;
  private Snapshot state;

  private TransactionApplier(Snapshot at, BiFunction<Snapshot, Command, ApplyResult> effect) {
    this.effect = effect;
    state = at;
  }

  /**
   * @param at the state before the command, at its index and time
   * @param effect executes the command of one operation, at the same index and time
   */
  static ApplyResult apply(
      Snapshot at,
      Command.Transaction transaction,
      BiFunction<Snapshot, Command, ApplyResult> effect) {
    TransactionApplier run = new TransactionApplier(at, effect);
    for (int i = 0; i < transaction.operations().size(); i++) {
      String why = run.execute(transaction.operations().get(i));
      if (why != null) {
        run.faults.add(new Fault(i, why));
      }
    }
    return run.faults.isEmpty()
        ? new ApplyResult(run.state, new Command.Result.Done(run.found), run.changed)
        : new ApplyResult(at, new Command.Result.Conflict(run.faults), Set.of());
  }

  /** Executes the operation; returns why it failed, or null. */
  private @Nullable String execute(Operation operation) {
    if (foundBytes > MAX_FOUND_BYTES) {
      return resultTooLarge();
    }
    List<Found> before = find(operation.subject());
    String why = mismatch(operation, before);
    if (why != null) {
      return why;
    }
    Command change = operation.change();
    if (change == null) {
      return answer(read(operation, before));
    }
    if (change instanceof Command.Register register
        && register.keepNode()
        && state.registry().findNode(register.node().name()) == null) {
      return "Missing node registration";
    }
    ApplyResult applied = effect.apply(state, change);
    return switch (applied.result()) {
      case Command.Result.Conflict _ ->
          change instanceof Command.KvRelease
              ? "failed to unlock %s, lock isn't held, or is held by another session"
                  .formatted(operation.subject())
              : "failed to lock %s, lock is already held".formatted(operation.subject());
      case Command.Result.Refused refused -> refused.why();
      case Command.Result.Done _ -> {
        state = applied.next();
        changed.addAll(applied.changed());
        yield answer(withoutValues(find(operation.subject())));
      }
    };
  }

  /** The results of an operation without a change. A mere condition returns no value. */
  private static List<Found> read(Operation operation, List<Found> found) {
    return switch (operation.expected()) {
      case Expected.PresenceOrEmpty _
          when found.isEmpty() && operation.subject() instanceof Subject.Key(String key) ->
          List.of(new Found.Key(new Versioned<>(new KvEntry(key, NO_VALUE, 0, 0, ""), 0, 0)));
      case Expected.Presence _, Expected.PresenceOrEmpty _ -> found;
      default -> operation.subject() instanceof Subject.Tree ? found : withoutValues(found);
    };
  }

  /** Adds entries to the answer; returns why that failed, or null. */
  private @Nullable String answer(List<Found> more) {
    for (Found each : more) {
      foundBytes += EntrySize.bytes(each.entry());
    }
    if (foundBytes > MAX_FOUND_BYTES) {
      return resultTooLarge();
    }
    found.addAll(more);
    return null;
  }

  private static String resultTooLarge() {
    return "the answer would be larger than %d bytes: read less in one transaction"
        .formatted(MAX_FOUND_BYTES);
  }

  private static @Nullable String mismatch(Operation operation, List<Found> found) {
    Subject about = operation.subject();
    boolean there = !found.isEmpty();
    return switch (operation.expected()) {
      case Expected.Anything _, Expected.PresenceOrEmpty _ -> null;
      case Expected.Presence _ -> there ? null : about + " doesn't exist";
      case Expected.Absence _ -> there ? about + " exists" : null;
      case Expected.Version version -> {
        long is = there ? found.getFirst().entry().modifyIndex() : 0;
        boolean fits = is == version.modifyIndex() && (there || operation.change() != null);
        yield fits ? null : stale(operation, is, version.modifyIndex());
      }
      case Expected.Holder holder -> {
        if (!there) {
          yield "failed to check session, " + about + " doesn't exist";
        }
        String is = found.getFirst() instanceof Found.Key key ? key.entry().value().session() : "";
        yield is.equals(holder.session())
            ? null
            : "failed session check for %s, current session \"%s\" != \"%s\""
                .formatted(about, is, holder.session());
      }
    };
  }

  private static @Nullable String stale(Operation operation, long is, long expected) {
    Subject about = operation.subject();
    return switch (operation.change()) {
      case null ->
          is == 0
              ? "failed to check index, " + about + " doesn't exist"
              : "failed index check for %s, current modify index %d != %d"
                  .formatted(about, is, expected);
      case Command.KvDelete _,
          Command.DeregisterNode _,
          Command.DeregisterService _,
          Command.DeregisterCheck _ ->
          // Deleting an absent entry succeeds.
          is == 0 ? null : "failed to delete " + about + ", index is stale";
      default -> "failed to set " + about + ", index is stale";
    };
  }

  private List<Found> find(Subject about) {
    return switch (about) {
      case Subject.Key s -> one(state.kv().find(s.key()), Found.Key::new);
      case Subject.Tree s ->
          state.kv().below(s.prefix()).stream().<Found>map(Found.Key::new).toList();
      case Subject.OfNode s -> {
        NodeEntry node = state.registry().findNode(s.node());
        yield one(node == null ? null : node.node(), Found.OfNode::new);
      }
      case Subject.OfService s -> {
        NodeEntry node = state.registry().findNode(s.node());
        yield one(
            node == null ? null : node.services().get(s.id()),
            service -> new Found.OfService(s.node(), service));
      }
      case Subject.OfCheck s -> {
        NodeEntry node = state.registry().findNode(s.node());
        yield one(
            node == null ? null : node.checks().get(s.id()),
            check -> new Found.OfCheck(s.node(), check));
      }
    };
  }

  private static <T> List<Found> one(
      @Nullable Versioned<T> entry, Function<Versioned<T>, Found> wrap) {
    return entry == null ? List.of() : List.of(wrap.apply(entry));
  }

  /** Removes the values, which the client did not request and which may be long. */
  private static List<Found> withoutValues(List<Found> found) {
    return found.stream()
        .map(each ->
            each instanceof Found.Key(Versioned<KvEntry> of)
                ? new Found.Key(
                    new Versioned<>(
                        of.value().withValue(NO_VALUE), of.createIndex(), of.modifyIndex()))
                : each)
        .toList();
  }
}
