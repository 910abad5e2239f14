package io.discovery.catalog;

import io.discovery.catalog.apply.RestoreSource;
import io.discovery.catalog.codec.CommandCodec;
import io.discovery.catalog.codec.TransactionCodec;
import io.discovery.catalog.registry.InstanceSelection;
import io.discovery.catalog.registry.ServiceEntry;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * Damaged commands and states, as a hostile member could send them. Whatever can be decoded must
 * also be applicable, encodable and decodable again. Otherwise a command could stop every server,
 * and stop it again after each start.
 */
class MutatedCommandsTest {
  private static final int COMMANDS = Integer.getInteger("catalog.commands", 20_000);
  private static final int STATES = Integer.getInteger("catalog.states", 1_000);

  /** Commands of one run. */
  private static final int RUN = 200;

  private static byte[] mutated(byte[] bytes, Random random) {
    byte[] changed = bytes.clone();
    for (int left = random.nextInt(4); left >= 0 && changed.length > 1; left--) {
      int at = random.nextInt(changed.length);
      switch (random.nextInt(4)) {
        case 0 -> changed[at] = (byte) random.nextInt(256);
        case 1 -> changed[at] ^= (byte) (1 << random.nextInt(8));
        case 2 -> changed = Arrays.copyOf(changed, at + 1);
        default -> {
          int to = Math.min(changed.length, at + random.nextInt(8));
          byte[] longer = Arrays.copyOf(changed, changed.length + to - at);
          System.arraycopy(changed, at, longer, to, changed.length - at);
          changed = longer;
        }
      }
    }
    return changed;
  }

  private static void decodesAgain(Snapshot state) {
    Snapshot read = History.readBack(state);
    StateSize _ = StateSize.of(read);
    for (ServiceEntry each : read.registry().services().values()) {
      InstanceSelection _ = InstanceSelection.of(read.registry().instances(each.name()), false);
    }
  }

  @Test
  void everyCommandThatCanBeDecodedCanBeApplied() {
    for (int seed = 0; seed < COMMANDS / RUN; seed++) {
      Random random = new Random(seed);
      History history = new History();
      StateSize size = StateSize.NONE;
      for (int i = 0; i < RUN; i++) {
        byte[] bytes = mutated(CommandCodec.encode(0, History.random(random)), random);
        Command command;
        try {
          command = CommandCodec.decode(bytes, Parts.NONE).command();
        } catch (IllegalArgumentException e) {
          continue;
        }
        Snapshot before = history.now();
        try {
          ApplyResult applied = history.apply(command);
          byte[] _ = TransactionCodec.details(applied.result());
          size = size.after(before, applied.next(), applied.changed());
        } catch (RuntimeException | StackOverflowError e) {
          throw new AssertionError("seed " + seed + ", " + command, e);
        }
      }
      try {
        decodesAgain(history.now());
      } catch (RuntimeException | StackOverflowError e) {
        throw new AssertionError("seed " + seed, e);
      }
    }
  }

  @Test
  void everyStateIsRestoredOrRefused() {
    for (int seed = 0; seed < STATES; seed++) {
      Random random = new Random(seed);
      History other = new History();
      for (int i = 0; i < 30; i++) {
        other.apply(History.random(random));
      }
      byte[] state = mutated(RestoreSource.bytes(other.now()), random);
      History history = new History();
      for (int i = 0; i < 20; i++) {
        history.apply(History.random(random));
      }
      String digest = PendingRestore.digest(PendingRestore.initialDigest(RestoreSource.ID), state);
      List<Command> commands =
          List.of(
              new Command.RestoreBegin(RestoreSource.ID),
              new Command.RestorePart(RestoreSource.ID, 0, state),
              new Command.RestoreEnd(RestoreSource.ID, 1, digest));
      try {
        for (Command each : commands) {
          history.apply(each);
          decodesAgain(history.now());
        }
        for (int i = 0; i < 30; i++) {
          history.apply(History.random(random));
        }
        decodesAgain(history.now());
      } catch (RuntimeException | StackOverflowError e) {
        throw new AssertionError("seed " + seed, e);
      }
    }
  }
}
