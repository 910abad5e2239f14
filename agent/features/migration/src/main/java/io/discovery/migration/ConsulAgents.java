package io.discovery.migration;

import io.discovery.catalog.mirror.ConsulNode;
import io.discovery.document.url.HttpUrl;
import io.discovery.migration.consul.ConsulClient;
import io.discovery.migration.consul.ConsulFailure;
import io.discovery.os.FileFailure;
import io.discovery.tls.HttpsConnections;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads Consul's catalog through the first configured agent that answers. Used by one thread. */
final class ConsulAgents {
  /** An agent without a leader holds a request for seven seconds before it says so. */
  private static final ConsulClient.Limits LIMITS =
      new ConsulClient.Limits(Duration.ofSeconds(10), 64 << 20);

  /**
   * Time after which everything is read again, ns. That picks up renewed certificates and tokens,
   * and changed permissions, none of which changes an index.
   */
  private static final long REFRESH_NANOS = Duration.ofMinutes(5).toNanos();

  private static final int MAX_TOKEN_BYTES = 4096;

  private final MirrorSettings settings;
  private final String datacenter;
  private int position;
  private @Nullable ConsulCatalog catalog;
  private long openedAt;

  /**
   * @param datacenter ours; Consul refuses the requests if it has none of that name
   */
  ConsulAgents(MirrorSettings settings, String datacenter) {
    this.settings = settings;
    this.datacenter = settings.datacenter().isEmpty() ? datacenter : settings.datacenter();
  }

  /** The address of the agent that answered last. */
  String address() {
    return catalog == null ? "" : catalog.address();
  }

  /** See {@link ConsulCatalog#skipped}. */
  List<String> skipped() {
    return catalog == null ? List.of() : catalog.skipped();
  }

  /** See {@link ConsulCatalog#read}. */
  Map<String, ConsulNode> read() throws ConsulFailure {
    List<String> failures = new ArrayList<>();
    while (failures.size() < settings.addresses().size()) {
      try {
        if (catalog == null || System.nanoTime() - openedAt > REFRESH_NANOS) {
          catalog = new ConsulCatalog(client(settings.addresses().get(position)));
          openedAt = System.nanoTime();
        }
        return catalog.read();
      } catch (ConsulFailure e) {
        failures.add(String.valueOf(e.getMessage()));
        catalog = null;
        position = (position + 1) % settings.addresses().size();
      }
    }
    throw new ConsulFailure(String.join("; ", failures.stream().distinct().toList()));
  }

  private ConsulClient client(HttpUrl url) throws ConsulFailure {
    try {
      HttpsConnections tls =
          url.tls() ? HttpsConnections.open(settings.tls(), settings.serverName()) : null;
      return new ConsulClient(url, token(), tls, datacenter, LIMITS);
    } catch (IOException e) {
      throw new ConsulFailure(String.valueOf(e.getMessage()));
    }
  }

  private String token() throws ConsulFailure {
    if (settings.tokenFile().isEmpty()) {
      return settings.token().reveal();
    }
    try (InputStream in = Files.newInputStream(Path.of(settings.tokenFile()))) {
      return new String(in.readNBytes(MAX_TOKEN_BYTES), StandardCharsets.UTF_8).strip();
    } catch (IOException e) {
      throw new ConsulFailure(
          "token_file cannot be read: "
              + FileFailure.why(e)
              + "; check that the file exists and that the agent's user may read it");
    }
  }
}
