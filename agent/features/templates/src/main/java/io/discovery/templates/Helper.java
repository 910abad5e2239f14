package io.discovery.templates;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collection;
import java.util.stream.Stream;

/**
 * The files that agent and root helper exchange. The agent writes contents and nothing else; the
 * helper answers with a status for each.
 */
record Helper(Path rendered, Path state, Path socket) {
  /**
   * What the helper has done.
   *
   * @param digest of the content that it has handled
   * @param problem empty if the file has that content and its consumer was reloaded
   */
  record Status(String digest, String problem) {}

  void offer(Template of, String text) throws IOException {
    replace(of.id(), text);
  }

  /** Removes the contents of all other templates. */
  void keepOnly(Collection<String> ids) throws IOException {
    if (Files.isDirectory(rendered)) {
      try (Stream<Path> files = Files.list(rendered)) {
        for (Path each : files.toList()) {
          String name = String.valueOf(each.getFileName());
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
    try {
      byte[] bytes = Files.readAllBytes(state.resolve(of.id() + ".status"));
      String[] parts = new String(bytes, StandardCharsets.UTF_8).split("\n", 2);
      return new Status(
          parts[0], parts.length < 2 ? "" : parts[1].replaceAll("\\p{Cntrl}+", " ").strip());
    } catch (IOException e) {
      return new Status("", "");
    }
  }
}
