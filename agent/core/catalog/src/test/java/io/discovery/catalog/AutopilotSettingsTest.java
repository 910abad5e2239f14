package io.discovery.catalog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.discovery.catalog.apply.Apply;
import io.discovery.catalog.values.Versioned;
import java.time.Duration;
import java.util.Objects;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** The replicated settings of autopilot. */
class AutopilotSettingsTest {
  private static final AutopilotSettings OTHERS =
      new AutopilotSettings(false, Duration.ofSeconds(1), 7, 3, Duration.ofSeconds(20));

  private static Snapshot raised() {
    return Apply.configured(Snapshot.EMPTY, 5, 1);
  }

  private static ApplyResult set(Snapshot before, long index, OptionalLong cas) {
    return Apply.apply(before, index, 1, new Command.AutopilotSet(OTHERS, cas));
  }

  @Test
  void settingsAreComparedAndSetAndStoredInSnapshots() {
    ApplyResult first = set(raised(), 6, OptionalLong.of(0));
    assertEquals(new Versioned<>(OTHERS, 6, 6), first.next().autopilot());
    assertInstanceOf(
        Command.Result.Conflict.class, set(first.next(), 7, OptionalLong.of(5)).result());
    Snapshot second = set(first.next(), 7, OptionalLong.of(6)).next();
    assertEquals(7, Objects.requireNonNull(second.autopilot()).modifyIndex());
    assertEquals(second, History.readBack(second));
  }

  @Test
  void settingsAreRefusedBelowFeatureLevel1() {
    assertThrows(IllegalStateException.class, () -> set(Snapshot.EMPTY, 6, OptionalLong.empty()));
  }

  @Test
  void theCommandIsDecodedAsItWasEncoded() {
    Command command = new Command.AutopilotSet(OTHERS, OptionalLong.of(9));
    assertEquals(command, History.readBack(command));
  }
}
