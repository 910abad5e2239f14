package io.discovery.command;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/**
 * The arguments and the environment as the caller of the verb has passed them. They need not be
 * valid in any encoding, so each character of these strings stands for one byte.
 */
final class Invocation {
  /** The launcher saves the environment in Base64, in variables with this prefix and 1, 2, ... */
  private static final String SAVED = "DISCOVERY_CALLER_ENVIRONMENT_";

  private Invocation() {}

  /** The original bytes of the last arguments of this process; UTF-8 for other words. */
  static List<String> arguments(List<String> words) throws IOException {
    Charset runtime = Charset.forName(System.getProperty("sun.jnu.encoding"), UTF_8);
    List<String> original = split(Files.readAllBytes(Path.of("/proc/self/cmdline")));
    List<String> found = new ArrayList<>();
    for (String word : words.reversed()) {
      String last = original.isEmpty() ? "" : original.removeLast();
      boolean same = new String(last.getBytes(ISO_8859_1), runtime).equals(word);
      found.add(same ? last : new String(word.getBytes(UTF_8), ISO_8859_1));
    }
    return found.reversed();
  }

  /** The caller's variables and these, as {@code NAME=VALUE}. */
  static List<String> environment(Map<String, String> added) throws IOException {
    StringBuilder saved = new StringBuilder();
    for (int part = 1; System.getenv(SAVED + part) != null; part++) {
      saved.append(System.getenv(SAVED + part));
    }
    List<String> variables =
        split(
            System.getenv(SAVED + 1) == null
                ? Files.readAllBytes(Path.of("/proc/self/environ"))
                : Base64.getDecoder().decode(saved.toString()));
    added.forEach((name, value) -> {
      variables.removeIf(each -> each.startsWith(name + "="));
      variables.add(name + "=" + value);
    });
    return variables;
  }

  private static List<String> split(byte[] terminated) {
    List<String> all = new ArrayList<>(List.of(new String(terminated, ISO_8859_1).split("\0", -1)));
    all.removeLast();
    return all;
  }
}
