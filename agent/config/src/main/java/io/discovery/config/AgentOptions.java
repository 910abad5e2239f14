package io.discovery.config;

import io.discovery.document.Value;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * Options of the command line; null if an option was not given. The parser of the command line
 * fills it in, and it is read once.
 */
public final class AgentOptions {
  /** Files and directories in the given order; the file system decides which of them a path is. */
  public final List<Path> configFiles = new ArrayList<>();

  public final List<Path> configDirectories = new ArrayList<>();

  /** Addresses of other servers. */
  public final List<String> servers = new ArrayList<>();

  /** Texts of {@code -hcl}, which are read after the files. */
  public final List<String> hcl = new ArrayList<>();

  /** Configuration keys, as if a file had set them that is read last. */
  public final SequencedMap<String, Value.Member> keys = new LinkedHashMap<>();

  public boolean dev;
  public @Nullable String dataDirectory;
  public @Nullable String nodeName;
  public @Nullable String datacenter;
  public @Nullable String bindAddress;
  public @Nullable String advertiseAddress;
  public @Nullable String clientAddress;
  public @Nullable String domain;
  public @Nullable String logLevel;
  public @Nullable String encrypt;
  public @Nullable Boolean server;
  public @Nullable Boolean bootstrap;
  public @Nullable Boolean rejoin;
  public @Nullable Integer bootstrapExpect;
  public @Nullable Integer httpPort;
  public @Nullable Integer httpsPort;
  public @Nullable Integer dnsPort;
  public @Nullable Integer serverPort;
  public @Nullable Integer serfLanPort;
}
