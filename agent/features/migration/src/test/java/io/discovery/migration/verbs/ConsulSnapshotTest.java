package io.discovery.migration.verbs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.Snapshot;
import io.discovery.command.ApiException;
import io.discovery.snapshots.archive.ArchiveWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** States that the one version of Consul in the acceptance tests does not write. */
class ConsulSnapshotTest {
  private static final int KEY = 2;
  private static final int COORDINATES = 6;
  private static final int INTENTION = 12;
  private static final int TOKEN = 17;

  private final Path directory;
  private final ByteArrayOutputStream state = new ByteArrayOutputStream();

  ConsulSnapshotTest(@TempDir Path directory) {
    this.directory = directory;
    pack(Map.of("LastIndex", 7L));
  }

  /** Appends MessagePack for a short map, text or array of bytes, or for a number. */
  private void pack(Object value) {
    switch (value) {
      case Map<?, ?> map -> {
        state.write(0x80 | map.size());
        map.forEach((key, each) -> List.of(key, each).forEach(this::pack));
      }
      case Long number ->
          state.writeBytes(ByteBuffer.allocate(9).put((byte) 0xcf).putLong(number).array());
      case byte[] raw -> {
        state.write(0xa0 | raw.length);
        state.writeBytes(raw);
      }
      default -> pack(value.toString().getBytes(StandardCharsets.UTF_8));
    }
  }

  private void record(int type, Map<String, Object> value) {
    state.write(type);
    pack(value);
  }

  private Path archive() throws IOException, InterruptedException {
    String meta =
        "{\"Version\": 1, \"ID\": \"2-7-0\", \"Index\": 7, \"Term\": 2, \"Size\": %s}"
            .formatted(state.size());
    Files.writeString(directory.resolve("meta.json"), meta);
    Files.write(directory.resolve("state.bin"), state.toByteArray());
    String script =
        "sha256sum meta.json state.bin > SHA256SUMS"
            + " && tar --format=ustar --numeric-owner --owner=0 --group=0 -czf backup.snap"
            + " meta.json state.bin SHA256SUMS";
    assertEquals(
        0, new ProcessBuilder("sh", "-c", script).directory(directory.toFile()).start().waitFor());
    return directory.resolve("backup.snap");
  }

  private static String refusal(Path file) {
    return String.valueOf(
        assertThrows(ApiException.class, () -> ConsulSnapshot.read(file)).getMessage());
  }

  /** 2030-01-01 is 0x70dbd880 seconds after 1970, and 0xee86dcf80 after Go's year 1. */
  @ParameterizedTest
  @CsvSource({
    "010000000ee86dcf8000000000ffff, 2030-01-01T00:00:00Z",
    "020000000ee86dcf8000000000003c00, 2030-01-01T00:00:00Z",
    "70dbd880, 2030-01-01T00:00:00Z",
    "0000000470dbd880, 2030-01-01T00:00:00.000000001Z",
    "000000010000000070dbd880, 2030-01-01T00:00:00.000000001Z",
    "70dbd8, unreadable",
    "000000007fffffffffffffff, unreadable"
  })
  void anExpirationIsReadInEachEncoding_andNeverLost(String hex, String time) throws Exception {
    record(TOKEN, Map.of("AccessorID", "a", "ExpirationTime", HexFormat.of().parseHex(hex)));
    assertEquals(time, ConsulSnapshot.read(archive()).tokens.getFirst().expirationTime());
  }

  @Test
  void aKeyKeepsItsBytesAndAllSixtyFourBitsOfItsFlags() throws Exception {
    record(KEY, Map.of("Key", "ü", "Flags", -1L, "Value", new byte[] {(byte) 0xff, 0}));
    assertEquals(
        List.of(new ConsulState.KeyEntry("ü", new BigInteger("18446744073709551615"), "/wA=", "")),
        ConsulSnapshot.read(archive()).keys);
  }

  @Test
  void whatHasNoCounterpartIsListed_exceptConsulsBookkeeping() throws Exception {
    record(COORDINATES, Map.of("Node", "a"));
    record(INTENTION, Map.of("SourceName", "web", "DestinationName", "db"));
    record(40, Map.of("Name", "peering"));
    record(KEY, Map.of("Key", "after", "Flags", 0L));
    ConsulState read = ConsulSnapshot.read(archive());
    assertEquals(
        List.of(List.of("web to db"), List.of("type 40")), List.copyOf(read.unsupported.values()));
    assertEquals(1, read.keys.size());
  }

  @Test
  void aStateThatEndsWithinARecordIsRefusedWithARemedy() throws Exception {
    record(KEY, Map.of("Key", "whole", "Flags", 0L));
    state.write(KEY);
    assertTrue(
        refusal(archive()).endsWith("Restore the snapshot in Consul, and import with -from."));
  }

  @Test
  void anArchiveOfDiscoveryOrAMissingFileIsRefused() throws IOException {
    Path file = directory.resolve("own.snap");
    assertTrue(refusal(file).contains(file.toString()));
    try (OutputStream out = Files.newOutputStream(file)) {
      ArchiveWriter.write(Snapshot.EMPTY, 1, List.of(), "", out);
    }
    assertTrue(refusal(file).contains("discovery snapshot restore"));
  }
}
