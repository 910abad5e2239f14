package io.discovery.templates;

import io.discovery.catalog.refusal.ReleasedTexts;
import io.discovery.catalog.values.Addresses;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The files that agent and root helper exchange. The agent writes contents and nothing else; the
 * helper answers with a status for each.
 */
record Helper(Path rendered, Path state, Path socket) {
  private static final String ADDRESSES = "addresses";
  private static final String REMOTE = ".remote";

  /**
   * What the helper has done.
   *
   * @param digest of the content that it has handled
   * @param problem empty if the file has that content and its consumer was reloaded
   */
  record Status(String digest, String problem) {
    /** Whether the helper waits for a Puppet run that changes the file or its consumer. */
    boolean isPaused() {
      return digest.equals("paused");
    }
  }

  void offer(Template of, String text) throws IOException {
    replace(of.id(), text);
  }

  /**
   * The last addresses of host names, which are kept beside the contents for the next agent
   * process.
   */
  Map<String, String> addresses() {
    Map<String, String> found = new LinkedHashMap<>();
    try {
      for (String line : Files.readAllLines(rendered.resolve(ADDRESSES))) {
        String[] words = line.split(" ", 2);
        if (words.length == 2 && Addresses.literal(words[1]) != null) {
          found.put(words[0], words[1]);
        }
      }
    } catch (IOException e) {
      // The names are looked up anyway.
    }
    return found;
  }

  void store(Map<String, String> addresses) throws IOException {
    replace(
        ADDRESSES,
        addresses.entrySet().stream()
            .map(it -> it.getKey() + " " + it.getValue() + "\n")
            .collect(Collectors.joining()));
  }

  /** See {@link RemoteAnswers}. */
  byte[] remoteAnswers(Template of) throws IOException {
    return Files.readAllBytes(rendered.resolve(of.id() + REMOTE));
  }

  void storeRemoteAnswers(Template of, String json) throws IOException {
    replace(of.id() + REMOTE, json);
  }

  /** Removes the contents of all other templates. */
  void keepOnly(Collection<String> ids) throws IOException {
    if (Files.isDirectory(rendered)) {
      try (Stream<Path> files = Files.list(rendered)) {
        for (Path each : files.toList()) {
          String name = String.valueOf(each.getFileName()).replace(REMOTE, "");
          if (name.matches("[0-9a-f]{16}") && !ids.contains(name)) {
            Files.delete(each);
          }
        }
      }
    }
  }

  /** Wakes the helper, which systemd starts if necessary. Never waits for it. */
  void trigger() throws IOException {
    try (SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
      channel.configureBlocking(false);
      channel.connect(UnixDomainSocketAddress.of(socket));
    }
  }

  /** Not synced: the directory does not outlast a boot. */
  private void replace(String name, String text) throws IOException {
    Path temporary = Files.createDirectories(rendered).resolve(name + ".new");
    Files.writeString(temporary, text);
    Files.move(temporary, rendered.resolve(name), StandardCopyOption.ATOMIC_MOVE);
  }

  Status status(Template of) {
    Path file = state.resolve(of.id() + ".status");
    try {
      String[] parts = new String(Files.readAllBytes(file), StandardCharsets.UTF_8).split("\n", 2);
      return new Status(parts[0], parts.length < 2 ? "" : withoutOutput(parts[1], file));
    } catch (IOException e) {
      return new Status("", "");
    }
  }

  /**
   * Every reader of the catalog gets the problem. A validator quotes what it refuses, in pieces and
   * with escapes of its own, and also from other files, so no search for secrets would be safe.
   */
  private static String withoutOutput(String problem, Path file) {
    String shown =
        ReleasedTexts.beforeCommandOutput(problem)
            .map(it -> it + "; its output is in " + file)
            .orElse(problem);
    return shown.replaceAll("\\p{Cntrl}+", " ").strip();
  }
}
