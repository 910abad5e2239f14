package io.discovery.config.files;

import static io.discovery.config.files.WatchedDirectories.ports;
import static io.discovery.config.files.WatchedDirectories.put;
import static io.discovery.config.files.WatchedDirectories.service;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.config.files.ConfigDirectories.Definitions;
import io.discovery.document.FileFormat;
import io.discovery.document.Problem;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests all kinds of broken files, one at a time: each is added to a watched directory with valid
 * files, is present at a start, and is checked by the validator.
 */
class BrokenFilesTest {
  @TempDir Path base;

  /** Creates the broken file. */
  @FunctionalInterface
  private interface Maker {
    void make(Path at) throws Exception;
  }

  /**
   * One kind of broken file.
   *
   * @param message after the file's name, or the beginning of the message
   */
  private record Broken(String kind, Maker maker, String message) {}

  private static Broken text(String kind, String text, String firstProblem) {
    return new Broken(kind, at -> put(at, text), firstProblem);
  }

  private static Broken bytes(String kind, Charset charset, String text, String firstProblem) {
    return new Broken(kind, at -> Files.write(at, text.getBytes(charset)), firstProblem);
  }

  private static Broken inService(String kind, String rest, String firstProblem) {
    return text(kind, "{\"service\": {\"name\": \"broken\", " + rest + "}}", firstProblem);
  }

  private static Broken inCheck(String kind, String rest, String firstProblem) {
    return text(kind, "{\"check\": {\"name\": \"broken\", " + rest + "}}", firstProblem);
  }

  private static List<Broken> corpus() {
    List<Broken> corpus = new ArrayList<>();
    corpus.addAll(notFiles());
    corpus.addAll(notJson());
    corpus.addAll(wrongServices());
    corpus.addAll(wrongChecks());
    return corpus;
  }

  private static List<Broken> notFiles() {
    return List.of(
        new Broken("directory", Files::createDirectory, "1:1: is a directory, not a file; move"),
        new Broken("FIFO", BrokenFilesTest::fifo, "1:1: is a FIFO, not a file; move or rename it"),
        new Broken("socket", BrokenFilesTest::socket, "1:1: is a socket, not a file; move"),
        new Broken(
            "device", at -> link(at, Path.of("/dev/zero")), "1:1: is a device, not a file; move"),
        new Broken(
            "link to a FIFO",
            at -> {
              Path fifo = at.resolveSibling("fifo");
              fifo(fifo);
              link(at, fifo);
            },
            "1:1: is a FIFO, not a file; move or rename it"),
        new Broken(
            "link to itself", at -> link(at, at), "1:1: is a link that leads back to itself; rem"),
        new Broken(
            "links in a circle",
            at -> {
              Path other = at.resolveSibling("other");
              link(other, at);
              link(at, other);
            },
            "1:1: is a link that leads back to itself; remove the link"),
        new Broken(
            "dangling link",
            at -> link(at, Path.of("nowhere")),
            "1:1: is a link to a missing file; remove the link, or create what it points to"),
        new Broken(
            "10 MB",
            at -> put(at, "{\"service\": {\"name\": \"" + "x".repeat(10_000_000) + "\"}}"),
            "1:1: has 10000025 bytes, more than the limit of 1048576; split the file"));
  }

  private static List<Broken> notJson() {
    String whole = "{\"service\": {\"name\": \"broken\", \"port\": 80}}";
    return List.of(
        text("empty", "", "1:1: it is empty; write an object, or remove the file"),
        text("blank", " \n \n", "1:1: it is empty; write an object, or remove the file"),
        text(
            "half-written",
            whole.substring(0, 25),
            "1:26: the text ends in the middle of a string; c"),
        text(
            "unclosed",
            whole.substring(0, whole.length() - 1),
            "1:43: the text ends in the middle of an ob"),
        text(
            "trailing comma",
            "{\"service\": {\"name\": \"broken\",}}",
            "1:31: there is a comma before"),
        text("missing comma", "{\"service\": {\"name\": \"b\" \"port\": 1}}", "1:26: a comma is m"),
        text("comment", "// web\n" + whole, "1:1: JSON has no comments ('/'); remove the comment"),
        text(
            "single quotes",
            "{'service': {}}",
            "1:2: the string is in single quotes; use double quotes"),
        text("HCL", "service {\n  name = \"broken\"\n}", "1:1: this is not JSON; beg"),
        text("YAML", "service:\n  name: broken\n", "1:1: this is not JSON; begin"),
        text(
            "two documents", whole + "\n" + whole, "1:44: there is more text after the end of the"),
        text(
            "key twice",
            "{\"service\": {\"name\": \"a\",\n\"name\": \"b\"}}",
            "2:1: name: the key"),
        text(
            "deep nesting", "{\"service\":" + "[".repeat(100_000), "1:43: nested deeper than 32 l"),
        text(
            "huge number",
            "{\"service\": {\"port\": " + "9".repeat(5000) + "}}",
            "1:5022: a number"),
        text("merge conflict", "<<<<<<< HEAD\n" + whole, "1:1: this is not JSON"),
        text("top level is a list", "[" + whole + "]", "1:1: the top level is a list, not an obje"),
        text(
            "top level is null",
            "null",
            "1:1: the top level is null, not an object (null); put it under a key"),
        bytes("UTF-16", StandardCharsets.UTF_16, whole, "1:1: the text is in UTF-16 or UTF-32, n"),
        bytes("Latin-1", StandardCharsets.ISO_8859_1, "{\"größe\": 1}", "1:5: not valid UTF-8 (by"),
        bytes("NUL bytes", StandardCharsets.UTF_8, whole + "\0\0", "1:44: contains a NUL byte"),
        new Broken(
            "random bytes",
            at -> {
              byte[] noise = new byte[4096];
              new java.util.Random(7).nextBytes(noise);
              Files.write(at, noise);
            },
            "1:"));
  }

  private static List<Broken> wrongServices() {
    return List.of(
        text(
            "misspelt top level",
            "{\"servcie\": {\"name\": \"broken\"}}",
            "1:2: servcie: unknown key; did you mean service?"),
        text("service is a list", "{\"service\": []}", "1:13: service: is a list, not an object"),
        text(
            "services is an object", "{\"services\": {}}", "1:14: services: is an object, not a l"),
        text("no name", "{\"service\": {\"port\": 1}}", "1:13: service.name: a service needs a n"),
        inService(
            "misspelt key", "\"prot\": 1", "1:32: service.prot: unknown key; did you mean por"),
        inService(
            "port 99999", "\"port\": 99999", "1:40: service.port: is not between 0 and 65535"),
        inService(
            "negative port", "\"port\": -1", "1:40: service.port: is not between 0 and 65535"),
        inService(
            "broken port", "\"port\": 80.5", "1:40: service.port: is not a whole number (80."),
        inService(
            "port in words", "\"port\": \"http\"", "1:40: service.port: is not a whole number"),
        inService(
            "tags in one string", "\"tags\": \"a,b\"", "1:40: service.tags: is a string, not"),
        inService(
            "numbers for tags", "\"tags\": [1]", "1:41: service.tags[0]: is a number, not a "),
        inService("meta of objects", "\"meta\": {\"a\": {}}", "1:46: service.meta.a: is an object"),
        inService(
            "mesh", "\"proxy\": {\"a\": 1}", "1:41: service.proxy: service mesh is not supported"),
        text(
            "id of another file",
            service("good1", 5),
            "1:13: service.id: the service id is already used by "),
        text(
            "id twice",
            "{\"services\": [{\"name\": \"b\"},\n{\"name\": \"b\"}]}",
            "2:1: services[1].id: the service id is already used by the definition"));
  }

  private static List<Broken> wrongChecks() {
    return List.of(
        inCheck("no kind", "\"interval\": 5", "1:11: check: the check has no key that selects"),
        inCheck(
            "several kinds",
            "\"http\": \"http://a/\", \"ttl\": 5",
            "1:58: check.ttl: a check can have only one kind, but this one has http and ttl"),
        inCheck(
            "no interval", "\"args\": [\"x\"]", "1:11: check.interval: the script check needs an"),
        inCheck(
            "interval zero",
            "\"args\": [\"x\"], \"interval\": 0",
            "1:57: check.interval: must be greater than zero (0); write"),
        inCheck(
            "bad interval",
            "\"args\": [\"x\"], \"interval\": \"5 minutes\"",
            "1:57: check.interval: invalid duration (\"5 minutes\"); write 10s"),
        inCheck(
            "negative ttl", "\"ttl\": \"-5s\"", "1:37: check.ttl: is negative (\"-5s\"); write 10"),
        inCheck(
            "blank script",
            "\"script\": \" \", \"interval\": 5",
            "1:40: check.script: does not name a program"),
        inCheck(
            "h2ping", "\"h2ping\": \"a\", \"interval\": 5", "1:40: check.h2ping: is not host:port"),
        inCheck(
            "tcp without port",
            "\"tcp\": \"localhost\", \"interval\": 5",
            "1:37: check.tcp: is not host:port (\"localhost\"); write localhost:8140"),
        inCheck("bad status", "\"ttl\": 5, \"status\": \"up\"", "1:50: check.status: is not a sta"),
        text(
            "check id of another file",
            "{\"check\": {\"id\": \"service:good2\", \"name\": \"n\", \"ttl\": 5}}",
            "1:11: check.id: the check id is already used by "));
  }

  @Test
  void thereAreAtLeast36Kinds() {
    assertTrue(corpus().size() >= 36, () -> "only " + corpus().size());
  }

  @TestFactory
  Stream<DynamicTest> aBrokenFileIsReportedAndAffectsNoOtherFile() {
    return corpus().stream()
        .map(broken -> DynamicTest.dynamicTest(broken.kind(), () -> check(broken)));
  }

  private void check(Broken broken) throws Exception {
    Path dir = Files.createTempDirectory(base, "d");
    put(dir.resolve("a-good1.json"), service("good1", 1));
    put(
        dir.resolve("z-good2.json"),
        "{\"service\": {\"name\": \"good2\", \"port\": 2, \"check\": {\"ttl\": 60}}}");
    Path bad = dir.resolve("m-bad.json");
    String dropped;
    try (WatchedDirectories watching = new WatchedDirectories(dir)) {
      watching.awaitPorts("{good1=1, good2=2}");
      broken.maker().make(bad);
      dropped = firstProblem(watching, bad);
      put(dir.resolve("a-good1.json"), service("good1", 11));
      watching.awaitPorts("{good1=11, good2=2}");
      for (Definitions definitions : watching.history()) {
        assertEquals(Set.of("good1", "good2"), ports(definitions).keySet());
      }
      put(dir.resolve("a-good1.json"), service("good1", 1));
      watching.awaitPorts("{good1=1, good2=2}");
    }
    assertTrue(dropped.startsWith(bad + ":" + broken.message()), dropped);
    // At a start, the first file in the order of names gets an id that two files declare.
    Path last = dir.resolve("zz-bad.json");
    delete(bad);
    broken.maker().make(last);
    try (WatchedDirectories watching = new WatchedDirectories(dir)) {
      watching.awaitPorts("{good1=1, good2=2}");
      String cold = firstProblem(watching, last);
      assertTrue(cold.startsWith(last + ":" + broken.message()), cold);
      Validator.Verdict verdict =
          Validator.validate(List.of(dir), FileFormat.BY_NAME, WatchedDirectories.SCHEMA);
      assertEquals(cold, verdict.problems().getFirst().toString());
      assertEquals(2, verdict.services());
      assertEquals(1, verdict.checks());
      delete(last);
      put(last, service("repaired", 3));
      Definitions repaired = watching.awaitPorts("{good1=1, good2=2, repaired=3}");
      assertTrue(repaired.quarantined().isEmpty());
    }
  }

  /** The first problem of the file after all files have been read. */
  private static String firstProblem(WatchedDirectories watching, Path file) throws Exception {
    var quarantined = watching.rescan();
    assertEquals(Set.of(file.toString()), quarantined.keySet());
    List<Problem> problems = Objects.requireNonNull(quarantined.get(file.toString()));
    for (Problem problem : problems) {
      assertFalse(problem.reason().isEmpty());
      assertFalse(problem.remedy().isEmpty());
      assertFalse(problem.toString().contains("\n"));
      assertTrue(problem.toString().length() < 1000);
    }
    return problems.getFirst().toString();
  }

  @Test
  void anUnreadableFileIsReportedUnlessTheAgentIsRoot() throws Exception {
    Path file = base.resolve("a.json");
    put(file, service("web", 1));
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("---------"));
    boolean root = Files.isReadable(file);
    try (WatchedDirectories watching = new WatchedDirectories(base)) {
      var quarantined = watching.rescan();
      if (root) {
        watching.awaitPorts("{web=1}");
        assertTrue(quarantined.isEmpty());
      } else {
        assertTrue(firstProblem(watching, file).contains("cannot be read by the agent's user"));
      }
      Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
      watching.awaitPorts("{web=1}");
    }
  }

  @Test
  void aRefusedDefinitionIsLoggedWithFileKeyValueReasonAndRemedy() throws Exception {
    List<String> lines = new CopyOnWriteArrayList<>();
    Handler handler =
        new Handler() {
          @Override
          public void publish(LogRecord line) {
            lines.add(line.getLevel() + " " + line.getMessage());
          }

          @Override
          public void flush() {}

          @Override
          public void close() {}
        };
    Logger logger = Logger.getLogger("io.discovery.files");
    logger.addHandler(handler);
    Path file = base.resolve("a.json");
    try (WatchedDirectories watching = new WatchedDirectories(base)) {
      watching.awaitPorts("{}");
      put(file, service("web", 99999));
      watching.rescan();
      put(file, service("web", 80));
      watching.awaitPorts("{web=80}");
    } finally {
      logger.removeHandler(handler);
    }
    assertEquals(
        List.of(
            "WARNING definition refused file="
                + file
                + " line=1 column=37 key=service.port value=99999"
                + " reason=\"is not between 0 and 65535\" in_force=none;"
                + " write a whole number from 0 to 65535",
            "INFO definition file no longer refused file=" + file,
            "INFO definition file in effect file=" + file + " services=1 checks=0"),
        lines.stream()
            .filter(line -> line.contains(file.toString()) && !line.contains(file + ".tmp"))
            .toList());
  }

  @Test
  void theValidatorNamesACheckWhoseServiceIsInNoFile() throws IOException {
    Path file = base.resolve("check.json");
    put(file, "{\"check\": {\"name\": \"port\", \"service_id\": \"wbe\", \"ttl\": 5}}");
    Validator.Verdict verdict =
        Validator.validate(List.of(file), FileFormat.BY_NAME, WatchedDirectories.SCHEMA);
    assertEquals(List.of(), verdict.problems());
    assertEquals(
        List.of("the check port has the service_id \"wbe\", which none of these files declares"),
        verdict.notices().stream().map(Problem::reason).toList());
  }

  @Test
  void theValidatorReportsAMissingFile() {
    Path file = base.resolve("no.json");
    assertEquals(
        List.of(file + ":1:1: does not exist; check the name"),
        Validator.validate(List.of(file), FileFormat.BY_NAME, WatchedDirectories.SCHEMA)
            .problems()
            .stream()
            .map(Problem::toString)
            .toList());
  }

  private static void fifo(Path at) throws IOException, InterruptedException {
    Process process = new ProcessBuilder("mkfifo", at.toString()).start();
    assertEquals(0, process.waitFor());
  }

  private static void socket(Path at) throws IOException {
    // Bound under a short path, because the address of a socket has at most 107 bytes.
    Path home = Files.createTempDirectory("s");
    Path bound = home.resolve("s");
    try (ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      server.bind(UnixDomainSocketAddress.of(bound));
    }
    Files.move(bound, at);
    Files.delete(home);
  }

  private static void link(Path at, Path to) throws IOException {
    Files.createSymbolicLink(at, to);
  }

  private static void delete(Path at) throws IOException {
    for (String name : Arrays.asList("fifo", "other")) {
      Files.deleteIfExists(at.resolveSibling(name));
    }
    try (Stream<Path> all = Files.walk(at)) {
      for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(path);
      }
    }
  }
}
