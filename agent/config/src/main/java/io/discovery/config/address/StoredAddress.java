package io.discovery.config.address;

import io.discovery.os.PrivateFile;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The file {@code address} of the data directory, with lines such as {@code last 10.0.0.2 24 eth0}.
 * It never has a configured address, which would outlast its removal from the configuration.
 *
 * @param last the address that has worked
 * @param next the address for which the agent restarts. A start waits less for the resolver, so it
 *     could otherwise choose the old address again, and restart without end.
 * @param upgraded whether an agent has used the directory without writing this file
 */
record StoredAddress(
    @Nullable InterfaceAddress last, @Nullable InterfaceAddress next, boolean upgraded) {
  static final StoredAddress NONE = new StoredAddress(null, null, false);
  static final String FILE = "address";

  /** Several times the length of both lines. */
  private static final int MAX_BYTES = 1024;

  /** A damaged or unreadable file counts as empty, because the address can be chosen again. */
  static StoredAddress read(Path data) {
    Path file = data.resolve(FILE);
    if (!Files.isRegularFile(file)) {
      return new StoredAddress(null, null, Files.isDirectory(data.resolve("serf")));
    }
    try {
      List<String> lines = Files.size(file) > MAX_BYTES ? List.of() : Files.readAllLines(file);
      return new StoredAddress(parse("last", lines), parse("next", lines), false);
    } catch (IOException | IllegalArgumentException e) {
      return NONE;
    }
  }

  private static @Nullable InterfaceAddress parse(String key, List<String> lines) {
    for (String line : lines) {
      String[] words = line.split(" ", -1);
      if (words.length == 4 && words[0].equals(key)) {
        InetAddress address = InetAddress.ofLiteral(words[1]);
        return new InterfaceAddress(
            words[3], address, Integer.parseInt(words[2]), false, false, false);
      }
    }
    return null;
  }

  void write(Path data) throws IOException {
    PrivateFile.replace(data.resolve(FILE), text().getBytes(StandardCharsets.UTF_8));
  }

  String text() {
    return line("last", last) + line("next", next);
  }

  private static String line(String key, @Nullable InterfaceAddress of) {
    return of == null ? "" : key + " " + of.text() + " " + of.bits() + " " + of.name() + "\n";
  }
}
