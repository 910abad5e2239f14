package io.discovery.config;

import io.discovery.backend.access.AccessConfig;
import io.discovery.config.keys.AccessKeys;
import io.discovery.config.keys.AdvertiseKeys;
import io.discovery.config.keys.NetworkKeys;
import io.discovery.config.keys.NodeKeys;
import io.discovery.config.keys.ServerKeys;
import io.discovery.config.schema.ConfigKey;
import io.discovery.config.schema.ConfigValues;
import io.discovery.document.FileFormat;
import io.discovery.document.Problem;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedSet;

/**
 * The configuration in effect. It is complete: all defaults have been filled in. {@link #get}
 * returns the value of any key; those that most parts need have methods of their own.
 *
 * @param sources files and directories with definitions, in the given order
 * @param format of the files in the sources
 * @param files from which the configuration was read, with their contents
 * @param refused why the last good configuration is in effect instead of the current files, one
 *     line for each problem; empty: the current files are in effect
 * @param notices keys of the files that this version ignores, for the log
 */
public record AgentConfig(
    ConfigValues values,
    List<Path> sources,
    FileFormat format,
    List<ConfigFile> files,
    String refused,
    List<Problem> notices) {

  public <T> T get(ConfigKey<T> key) {
    return values.get(key);
  }

  public String nodeName() {
    return get(NodeKeys.NAME);
  }

  public String datacenter() {
    return get(NodeKeys.DATACENTER);
  }

  public boolean server() {
    return get(ServerKeys.SERVER);
  }

  public String bindAddress() {
    return get(NetworkKeys.BIND);
  }

  public String advertiseAddress() {
    return get(AdvertiseKeys.ADDRESS).text();
  }

  public AccessConfig access() {
    return get(AccessKeys.ACCESS);
  }

  public Path dataDirectory() {
    return Path.of(get(NodeKeys.DATA_DIR));
  }

  /** Whether the data directory is created for this run and removed after it. */
  public boolean temporary() {
    return get(NodeKeys.DATA_DIR).isEmpty();
  }

  public Path puppetStateDirectory() {
    return Path.of(get(NodeKeys.PUPPET_STATE_DIR));
  }

  /** Keys that have another value than before and take effect only after a restart. */
  public SortedSet<String> changedSince(AgentConfig before) {
    return values.changedSince(before.values);
  }
}
