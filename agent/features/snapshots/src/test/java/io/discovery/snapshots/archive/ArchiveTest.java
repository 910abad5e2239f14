package io.discovery.snapshots.archive;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.Command;
import io.discovery.catalog.Parts;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.apply.Apply;
import io.discovery.catalog.codec.StateStream;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.Service;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ArchiveTest {
  private static final List<String> SERVERS = List.of("127.0.0.1:8300");
  private static final String CLUSTER = "6b1c1d2e-0000-4000-8000-000000000001";
  private static final long TERM = 4;
  private static final int KEYS = 300;

  private final Snapshot snapshot = snapshot();
  private final byte[] archive = archive(snapshot);

  private static Snapshot snapshot() {
    Random random = new Random(1);
    Snapshot now = Snapshot.EMPTY;
    for (int i = 0; i < KEYS; i++) {
      byte[] value = new byte[random.nextInt(1_000)];
      random.nextBytes(value);
      now = apply(now, new Command.KvPut("key-" + i, value, i, OptionalLong.empty()));
    }
    Node node = new Node("n1", "", "10.0.0.1", new TreeMap<>(), new TreeMap<>());
    return apply(
        now,
        new Command.Register(node, false, List.of(Service.of("web", "web", 80, "a")), List.of()));
  }

  private static Snapshot apply(Snapshot before, Command command) {
    return Apply.apply(before, before.index() + 1, 1_700_000_000_123L, command).next();
  }

  private static byte[] archive(Snapshot of) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try {
      ArchiveWriter.write(of, TERM, SERVERS, CLUSTER, out);
    } catch (IOException e) {
      throw new AssertionError("writing to memory failed", e);
    }
    return out.toByteArray();
  }

  private static Archive read(byte[] archive) throws IOException {
    return ArchiveReader.read(new ByteArrayInputStream(archive), ArchiveReader.State.IGNORED);
  }

  private static void assertRefused(byte[] archive, String... words) {
    ArchiveCorruption e = assertThrows(ArchiveCorruption.class, () -> read(archive));
    String why = String.valueOf(e.getMessage());
    for (String word : words) {
      assertContains(why, word);
    }
    assertTrue(
        why.startsWith("failed to read snapshot file: ")
            || why.startsWith("failed to decompress snapshot: "),
        why);
  }

  @Test
  void anArchiveReadsBackUnchanged() throws IOException {
    StateStream.Decoder state = new StateStream.Decoder(Parts.NONE);
    Archive read =
        ArchiveReader.read(
            new ByteArrayInputStream(archive), (bytes, length) -> state.accept(bytes, 0, length));
    assertEquals(snapshot, state.finish());
    assertEquals(ArchiveOrigin.DISCOVERY, read.origin());
    assertEquals(snapshot.index(), read.meta().index());
    assertEquals(TERM, read.meta().term());
    assertEquals("4-301-1700000000123", read.meta().id());
    assertEquals(1, read.meta().version());
    assertEquals(CLUSTER, read.meta().cluster());
    read.requireRestorable();
  }

  @Test
  void theSameSnapshotResultsInTheSameBytes() {
    assertArrayEquals(archive, archive(snapshot()));
  }

  @Test
  void anEmptyCatalogCanBeArchived() throws IOException {
    assertEquals(0, read(archive(Snapshot.EMPTY)).meta().index());
  }

  @Test
  void theArchiveHasTheFilesOfConsulsFormat() throws IOException {
    List<UnpackedArchive.File> files = UnpackedArchive.unpack(archive);
    assertEquals(
        List.of("meta.json", "state.bin", "SHA256SUMS"),
        files.stream().map(UnpackedArchive.File::name).toList());
    long size = files.get(1).content().length;
    assertEquals(
        "{\"Version\":1,\"ID\":\"4-301-1700000000123\",\"Index\":301,\"Term\":4,\"Peers\":null,"
            + "\"Configuration\":{\"Servers\":[{\"Suffrage\":0,\"ID\":\"127.0.0.1:8300\","
            + "\"Address\":\"127.0.0.1:8300\"}]},\"ConfigurationIndex\":0,\"Size\":"
            + size
            + ",\"Cluster\":\""
            + CLUSTER
            + "\"}\n",
        new String(files.get(0).content(), StandardCharsets.UTF_8));
    assertEquals(
        UnpackedArchive.line(files.get(0)) + UnpackedArchive.line(files.get(1)),
        new String(files.get(2).content(), StandardCharsets.UTF_8));
    assertTrue(
        new String(files.get(1).content(), StandardCharsets.ISO_8859_1)
            .startsWith("discovery state 1\n"));
  }

  @Test
  void filesAreAcceptedInAnyOrder() throws IOException {
    assertEquals(
        read(archive), read(UnpackedArchive.pack(UnpackedArchive.unpack(archive).reversed())));
  }

  @Test
  void aTruncatedArchiveIsRefused() {
    for (int length = 0; length < archive.length; length += 997) {
      assertRefused(Arrays.copyOf(archive, length));
    }
    for (int length = archive.length - 20; length < archive.length; length++) {
      assertRefused(Arrays.copyOf(archive, length));
    }
  }

  @Test
  void aFlippedBitIsDetected() {
    Random random = new Random(2);
    for (int i = 0; i < 300; i++) {
      byte[] flipped = archive.clone();
      // The first ten bytes are the gzip header; most of its fields have no effect.
      int at = 10 + random.nextInt(archive.length - 10);
      flipped[at] ^= (byte) (1 << random.nextInt(8));
      assertRefused(flipped);
    }
  }

  @Test
  void dataAfterTheArchiveIsRefused() {
    byte[] longer = Arrays.copyOf(archive, archive.length + 1);
    longer[archive.length] = 'x';
    assertRefused(longer, "unexpected data after the end of the gzip stream");
    byte[] twice = Arrays.copyOf(archive, 2 * archive.length);
    System.arraycopy(archive, 0, twice, archive.length, archive.length);
    assertRefused(twice);
  }

  @Test
  void aFileThatIsNotAnArchiveIsRefused() throws IOException {
    assertRefused(new byte[0], "failed to decompress snapshot");
    assertRefused("hello, world".getBytes(StandardCharsets.UTF_8), "failed to decompress snapshot");
    assertRefused(UnpackedArchive.gzip(new byte[0]), "unexpected end of the tar archive");
    assertRefused(
        UnpackedArchive.gzip("x".repeat(600).getBytes(StandardCharsets.UTF_8)),
        "invalid tar header");
    assertRefused(UnpackedArchive.pack(List.of()), "file \"meta.json\" is missing");
  }

  @Test
  void aMissingFileIsNamed() throws IOException {
    for (int i = 0; i < 3; i++) {
      List<UnpackedArchive.File> files = new ArrayList<>(UnpackedArchive.unpack(archive));
      UnpackedArchive.File gone = files.remove(i);
      assertRefused(UnpackedArchive.pack(files), "file \"" + gone.name() + "\" is missing");
    }
  }

  @Test
  void aDuplicateFileIsRefused() throws IOException {
    for (int i = 0; i < 3; i++) {
      List<UnpackedArchive.File> files = new ArrayList<>(UnpackedArchive.unpack(archive));
      files.add(files.get(i));
      assertRefused(
          UnpackedArchive.pack(files), "file \"" + files.get(i).name() + "\" occurs twice");
    }
  }

  @Test
  void anUnexpectedFileIsRefused() throws IOException {
    List<UnpackedArchive.File> files = new ArrayList<>(UnpackedArchive.unpack(archive));
    files.add(1, new UnpackedArchive.File("evil\u001b.sh", "rm"));
    assertRefused(UnpackedArchive.pack(files), "unexpected file \"evil?.sh\" in snapshot");
  }

  @Test
  void everyDigestIsVerified() throws IOException {
    for (int i = 0; i < 2; i++) {
      List<UnpackedArchive.File> files = new ArrayList<>(UnpackedArchive.unpack(archive));
      byte[] content = files.get(i).content().clone();
      content[content.length - 2] ^= 1;
      files.set(i, new UnpackedArchive.File(files.get(i).name(), content));
      assertRefused(
          UnpackedArchive.pack(files), "hash check failed for \"" + files.get(i).name() + "\"");
    }
  }

  @Test
  void digestsMustExistForExactlyTheOtherFiles() throws IOException {
    List<UnpackedArchive.File> files = UnpackedArchive.unpack(archive);
    UnpackedArchive.File meta = files.get(0);
    UnpackedArchive.File state = files.get(1);
    assertRefused(
        UnpackedArchive.pack(
            List.of(
                meta, state, new UnpackedArchive.File("SHA256SUMS", UnpackedArchive.line(meta)))),
        "file missing for \"state.bin\"");
    UnpackedArchive.File another = new UnpackedArchive.File("other", "x");
    String sums =
        UnpackedArchive.line(meta) + UnpackedArchive.line(state) + UnpackedArchive.line(another);
    assertRefused(
        UnpackedArchive.pack(List.of(meta, state, new UnpackedArchive.File("SHA256SUMS", sums))),
        "a line of SHA256SUMS is invalid");
  }

  @Test
  void theMetadataMustMatchTheState() throws IOException {
    byte[] state = "discovery state 1\n".getBytes(StandardCharsets.UTF_8);
    String meta = "{\"Version\":1,\"ID\":\"x\",\"Index\":1,\"Term\":1,\"Size\":%d}";
    assertEquals(
        "x", read(UnpackedArchive.summed(meta.formatted(state.length), state)).meta().id());
    assertRefused(UnpackedArchive.summed(meta.formatted(5), state), "\"meta.json\" states 5");
    assertRefused(UnpackedArchive.summed("{}", state), "\"Version\" is missing");
    assertRefused(UnpackedArchive.summed("[", state), "failed to decode snapshot metadata");
    assertRefused(
        UnpackedArchive.summed(meta.replace("%d", "-1"), state),
        "\"Size\" is missing or not a whole");
  }

  @Test
  void anExcessiveSizeIsRefusedBeforeTheContentIsRead() throws IOException {
    for (String name : List.of("meta.json", "state.bin", "SHA256SUMS")) {
      byte[] header = Tar.encode(name, 1L << 32, 0);
      assertRefused(
          UnpackedArchive.gzip(header), "\"" + name + "\" has 4294967296 bytes, but at most");
    }
  }

  @Test
  void aDecompressionBombIsNotReadToItsEnd() throws IOException {
    byte[] tar = UnpackedArchive.tar(UnpackedArchive.unpack(archive));
    byte[] filled = Arrays.copyOf(tar, tar.length + (64 << 20));
    assertRefused(UnpackedArchive.gzip(filled), "bytes follow the end of the tar archive");
    byte[] some = Arrays.copyOf(tar, tar.length + 9 * Tar.BLOCK);
    read(UnpackedArchive.gzip(some));
    some[some.length - 1] = 1;
    assertRefused(UnpackedArchive.gzip(some), "the tar archive has damaged padding");
  }

  @Test
  void aLinkIsRefused() throws IOException {
    byte[] header = Tar.encode("meta.json", 0, 0);
    header[156] = '2';
    assertRefused(UnpackedArchive.gzip(header), "invalid tar header");
    byte[] sum = "%06o".formatted(sum(header)).getBytes(StandardCharsets.US_ASCII);
    System.arraycopy(sum, 0, header, 148, sum.length);
    assertRefused(UnpackedArchive.gzip(header), "\"meta.json\" is not a regular file");
  }

  private static int sum(byte[] header) {
    int sum = 8 * ' ';
    for (int i = 0; i < header.length; i++) {
      sum += i >= 148 && i < 156 ? 0 : header[i] & 0xff;
    }
    return sum;
  }

  @Test
  void anArchiveMadeByConsulIsRecognized() throws IOException {
    byte[] state = "\u0081\u00a9LastIndex\u00cf".getBytes(StandardCharsets.ISO_8859_1);
    String meta =
        "{\"Version\":1,\"ID\":\"2-11-1600000000000\",\"Index\":11,\"Term\":2,\"Peers\":\"kQ==\","
            + "\"Configuration\":{},\"ConfigurationIndex\":1,\"Size\":"
            + state.length
            + "}";
    Archive read = read(UnpackedArchive.summed(meta, state));
    assertEquals(ArchiveOrigin.CONSUL, read.origin());
    assertEquals(11, read.meta().index());
    String why = assertThrows(ArchiveCorruption.class, read::requireRestorable).getMessage();
    assertTrue(String.valueOf(why).contains("was made by Consul"), why);
  }

  @Test
  void aStateOfAnUnknownFormatIsNotRestored() throws IOException {
    byte[] state = "discovery state 2\nxyz".getBytes(StandardCharsets.UTF_8);
    String meta =
        "{\"Version\":1,\"ID\":\"x\",\"Index\":1,\"Term\":1,\"Size\":" + state.length + "}";
    Archive read = read(UnpackedArchive.summed(meta, state));
    assertEquals(ArchiveOrigin.UNKNOWN, read.origin());
    String why = assertThrows(ArchiveCorruption.class, read::requireRestorable).getMessage();
    assertTrue(String.valueOf(why).contains("or a newer one"), why);
  }
}
