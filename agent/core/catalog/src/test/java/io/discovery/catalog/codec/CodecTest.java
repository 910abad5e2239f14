package io.discovery.catalog.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.Command;
import io.discovery.catalog.History;
import io.discovery.catalog.Parts;
import io.discovery.catalog.apply.RestoreSource;
import io.discovery.catalog.registry.Service;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import org.junit.jupiter.api.Test;

class CodecTest {
  @Test
  void everyCommandIsDecodedAsItWasEncoded() {
    Random random = new Random(1);
    for (int i = 0; i < 2_000; i++) {
      Command command = History.random(random);
      CommandCodec.Stamped read = CommandCodec.decode(CommandCodec.encode(i, command), Parts.NONE);
      assertEquals(i, read.clusterTime());
      assertEquals(command, read.command());
    }
  }

  @Test
  void aLaterStampReplacesTheEncodedOne() {
    Command command = History.random(new Random(1));
    for (long time : new long[] {0, 127, 128, 1_800_000_000_000L, Long.MAX_VALUE}) {
      byte[] stamped = CommandCodec.stamp(CommandCodec.encode(5, command), time, 0);
      assertEquals(
          new CommandCodec.Stamped(time, command), CommandCodec.decode(stamped, Parts.NONE));
    }
  }

  @Test
  void theCommandsOfARestoreAreDecodedAsTheyWereEncoded() {
    History history = new History();
    history.apply(History.register("n1", Service.of("a", "web", 80)));
    for (Command command : RestoreSource.commands(history.now(), 50)) {
      assertEquals(command, History.readBack(command));
    }
  }

  @Test
  void invalidBytesAreRefused() {
    assertThrows(
        IllegalArgumentException.class,
        () -> CommandCodec.decode(new byte[] {1, 2, 3}, Parts.NONE));
    assertThrows(
        IllegalArgumentException.class, () -> CommandCodec.decode(new byte[0], Parts.NONE));
  }

  @Test
  void anIncompleteSnapshotIsRefused() {
    History history = new History();
    history.apply(History.register("n1", Service.of("a", "web", 80)));
    SnapshotCodec.Reader reader = new SnapshotCodec.Reader(Parts.NONE);
    Iterator<byte[]> records = SnapshotCodec.records(history.now());
    reader.accept(records.next());
    reader.accept(records.next());
    IllegalArgumentException e = assertThrows(IllegalArgumentException.class, reader::finish);
    assertEquals("snapshot is incomplete: 1 of 3 records", e.getMessage());
  }

  @Test
  void recordsAreCreatedOneAtATime() {
    byte[] large = new byte[512 << 10];
    History history = new History();
    for (int i = 0; i < 1_000; i++) {
      history.apply(new Command.KvPut("key-" + i, large, 0, OptionalLong.empty()));
    }
    List<Iterator<byte[]>> begun = new ArrayList<>();
    // Half a gigabyte each, if all records were created at once.
    for (int i = 0; i < 50; i++) {
      Iterator<byte[]> records = SnapshotCodec.records(history.now());
      records.next();
      assertTrue(records.next().length > large.length);
      begun.add(records);
    }
    assertEquals(50, begun.size());
  }

  @Test
  void aRecordBeforeTheHeaderIsRefused() {
    History history = new History();
    history.apply(History.register("n1", Service.of("a", "web", 80)));
    Iterator<byte[]> records = SnapshotCodec.records(history.now());
    records.next();
    assertThrows(
        IllegalArgumentException.class,
        () -> new SnapshotCodec.Reader(Parts.NONE).accept(records.next()));
  }
}
