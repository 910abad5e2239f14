package io.discovery.checks;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The names by which Puppet's agent finds its server, from the extract of {@code puppet.conf} that
 * the package's script {@code puppet-state} writes. Puppet tries the targets of the SRV records,
 * then the hosts. All names are in lower case and without a final dot.
 *
 * @param hosts those of {@code server_list} without ports, or else {@code server}, which Puppet
 *     ignores beside a list; names or addresses. Empty if they are unknown
 * @param source the setting that the hosts come from
 * @param srvName such as {@code _x-puppet._tcp.example.com}; empty unless {@code use_srv_records}
 *     and {@code srv_domain} are set
 */
public record PuppetServers(List<String> hosts, Source source, Optional<String> srvName) {
  /** The name of the extract in the directory of Puppet's state. */
  public static final String FILE = "servers";

  /** The script writes four settings of 4 KiB at most. */
  private static final int MAX_BYTES = 32 << 10;

  /** What the script writes for a value that it does not copy. */
  private static final String NOT_COPIED = "?";

  private static final PuppetServers UNKNOWN = parse("server=" + NOT_COPIED);

  /** Where the hosts come from. */
  public enum Source {
    SERVER_LIST,
    SERVER,
    /** Neither is set, so the host is {@code puppet}. */
    DEFAULT
  }

  /** Reads the directory of Puppet's state; without a usable extract, all is empty. Blocks. */
  public static PuppetServers read(Path puppetStateDirectory) {
    try {
      byte[] bytes = PuppetRunner.bytes(puppetStateDirectory.resolve(FILE), MAX_BYTES);
      return bytes == null ? UNKNOWN : parse(new String(bytes, StandardCharsets.US_ASCII));
    } catch (IOException e) {
      return UNKNOWN;
    }
  }

  /** Reads the text of the extract: a line {@code SETTING=VALUE} for each setting that is set. */
  public static PuppetServers parse(String text) {
    Map<String, String> settings = new HashMap<>();
    text.toLowerCase(Locale.ROOT)
        .lines()
        .map(line -> line.split("=", 2))
        .filter(parts -> parts.length == 2)
        .forEach(parts -> settings.put(parts[0], parts[1]));
    Optional<String> srvName =
        name(settings.getOrDefault("srv_domain", ""))
            .filter(_ -> "true".equals(settings.get("use_srv_records")))
            .map(domain -> "_x-puppet._tcp." + domain);
    String list = settings.getOrDefault("server_list", "");
    if (list.isEmpty()) {
      return new PuppetServers(
          name(settings.getOrDefault("server", "puppet")).stream().toList(),
          settings.containsKey("server") ? Source.SERVER : Source.DEFAULT,
          srvName);
    }
    List<String> hosts =
        Stream.of(list.split(",", -1))
            .flatMap(entry -> name(entry.split(":", 2)[0]).stream())
            .distinct()
            .toList();
    return new PuppetServers(hosts, Source.SERVER_LIST, srvName);
  }

  private static Optional<String> name(String value) {
    String name = value.endsWith(".") ? value.substring(0, value.length() - 1) : value;
    return name.isEmpty() || name.equals(NOT_COPIED) ? Optional.empty() : Optional.of(name);
  }
}
