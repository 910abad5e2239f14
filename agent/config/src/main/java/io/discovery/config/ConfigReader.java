package io.discovery.config;

import io.discovery.config.keys.ListenerKeys;
import io.discovery.config.keys.NetworkKeys;
import io.discovery.config.keys.NodeKeys;
import io.discovery.config.keys.ServerKeys;
import io.discovery.config.keys.TlsKeys;
import io.discovery.config.schema.ConfigException;
import io.discovery.config.schema.ConfigSchema;
import io.discovery.config.schema.ConfigValues;
import io.discovery.config.schema.FollowedFiles;
import io.discovery.document.DocumentException;
import io.discovery.document.Documents;
import io.discovery.document.Keys;
import io.discovery.document.Position;
import io.discovery.document.Problem;
import io.discovery.document.Problems;
import io.discovery.document.Value;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Reads the agent's configuration from files and options. Blocks; used once, at the start. */
public final class ConfigReader {

  private final AgentOptions options;
  private final ConfigSchema schema;
  private final ConfigValues values;
  private final List<ConfigFile> files = new ArrayList<>();
  private final Set<Problem> problems = new LinkedHashSet<>();
  private final List<Problem> notices = new ArrayList<>();

  /** Whether the followed keys are checked, too. An agent reads them with the definitions. */
  private boolean checksFollowedKeys;

  private ConfigReader(ConfigSchema schema, AgentOptions options) {
    this.schema = schema;
    this.options = options;
    values = new ConfigValues(schema);
    if (options.dev) {
      values.set(ServerKeys.SERVER, true);
      values.set(ServerKeys.BOOTSTRAP, true);
      values.set(NetworkKeys.BIND, "127.0.0.1");
    }
  }

  /**
   * The configuration in effect.
   *
   * @throws ConfigException naming everything that is wrong with it
   */
  public static AgentConfig read(ConfigSchema schema, AgentOptions options) throws ConfigException {
    ConfigReader reader = new ConfigReader(schema, options);
    reader.readFiles();
    return reader.finish("");
  }

  /**
   * Reads the given files instead of the current ones, with the current options.
   *
   * @param refused why the current files are not used
   * @throws ConfigException naming everything that is wrong with it
   */
  static AgentConfig read(
      ConfigSchema schema, AgentOptions options, List<ConfigFile> files, String refused)
      throws ConfigException {
    ConfigReader reader = new ConfigReader(schema, options);
    files.forEach(reader::read);
    return reader.finish(refused);
  }

  /** The data directory, if a broken configuration still names it; otherwise empty. */
  static String dataDirectory(ConfigSchema schema, AgentOptions options) {
    ConfigReader reader = new ConfigReader(schema, options);
    try {
      reader.readFiles();
    } catch (ConfigException e) {
      // The values that were read before the failure are used.
    }
    options.override(reader.values);
    return reader.values.get(NodeKeys.DATA_DIR);
  }

  /**
   * Finds the problems of the configuration in those files that contain any. Whether the
   * configuration is complete is not checked, because options may add to it. Definitions and
   * watches are ignored.
   */
  public static List<Problem> validate(ConfigSchema schema, Collection<Path> paths) {
    ConfigReader reader = new ConfigReader(schema, new AgentOptions());
    for (Path path : paths) {
      reader.validate(path);
    }
    return List.copyOf(reader.problems);
  }

  /**
   * Finds the problems of one configuration file with any name. Whether the configuration is
   * complete is not checked, because options and other files may add to it. Definitions in the same
   * file are ignored.
   */
  public static List<Problem> validateFragment(ConfigSchema schema, Path file) {
    return validate(schema, file, /* whole= */ false);
  }

  /**
   * Finds the problems of a file that is the agent's only one. No option sets certificates, so a
   * key that needs a missing certificate is refused, too.
   */
  public static List<Problem> validateComplete(ConfigSchema schema, Path file) {
    return validate(schema, file, /* whole= */ true);
  }

  private static List<Problem> validate(ConfigSchema schema, Path file, boolean whole) {
    ConfigReader reader = new ConfigReader(schema, new AgentOptions());
    reader.checksFollowedKeys = true;
    try {
      reader.readFile(file, true);
      if (reader.problems.isEmpty()) {
        reader.checkValues();
        if (whole) {
          TlsKeys.checkComplete(reader.values);
        }
      }
    } catch (ConfigException e) {
      String why = String.valueOf(e.getMessage());
      reader.problems.add(new Problem(file.toString(), Position.START, "", "", why, ""));
    }
    return List.copyOf(reader.problems);
  }

  private void validate(Path path) {
    try {
      for (Path file : Files.isDirectory(path) ? ConfigFile.in(path) : List.of(path)) {
        readFile(file, false);
      }
    } catch (ConfigException e) {
      // A directory that cannot be listed is reported with the definitions.
    }
  }

  private void readFiles() throws ConfigException {
    for (Path file : options.configFiles) {
      readFile(file, true);
    }
    for (Path directory : options.configDirectories) {
      for (Path file : ConfigFile.in(directory)) {
        readFile(file, false);
      }
    }
  }

  private AgentConfig finish(String refused) throws ConfigException {
    options.hcl.forEach(text -> read(HclOption.NAME, HclOption.parse(schema, text, problems)));
    read("command line", new Value.Obj(Position.START, options.keys));
    options.override(values);
    if (!problems.isEmpty()) {
      throw new ConfigException(problems);
    }
    if (values.get(NodeKeys.DATA_DIR).isEmpty() && !options.dev) {
      throw new ConfigException("data_dir is not set; write data_dir in a file, or -data-dir=PATH");
    }
    ServerKeys.checkBootstrap(values);
    checkValues();
    values.derive();
    if (ListenerKeys.lacksCertificate(values)) {
      notices.add(
          new Problem(
              "configuration",
              Position.START,
              "ports.https",
              String.valueOf(values.get(ListenerKeys.GIVEN_HTTPS_PORT)),
              "the port stays closed, because there is no certificate",
              "write cert_file and key_file, or \"https\": -1"));
    }
    List<Path> sources =
        Stream.concat(options.configFiles.stream(), options.configDirectories.stream()).toList();
    return new AgentConfig(values, sources, List.copyOf(files), refused, List.copyOf(notices));
  }

  private void checkValues() throws ConfigException {
    values.check();
    ListenerKeys.checkAddresses(values);
  }

  /**
   * Reads one file.
   *
   * @param named whether the command line names the file. Such a file must be readable. Any other
   *     file may be a broken definition, which is reported with the definitions.
   */
  private void readFile(Path path, boolean named) throws ConfigException {
    ConfigFile file = ConfigFile.read(path, named);
    if (file != null) {
      read(file);
    }
  }

  private void read(ConfigFile file) {
    String source = file.path().toString();
    try {
      Value.Obj object = Documents.readObject(source, file.content());
      if (file.named() || isConfiguration(object)) {
        files.add(file);
        read(source, object);
      }
    } catch (DocumentException e) {
      if (file.named()) {
        problems.add(e.problem());
      }
    }
  }

  private void read(String source, Value.Obj object) {
    Problems found = new Problems(source);
    values.read(object, found);
    problems.addAll(found.all());
    notices.addAll(found.notices());
    if (checksFollowedKeys) {
      problems.addAll(FollowedFiles.check(schema, source, object));
    }
  }

  /**
   * Whether an object has a key whose mistakes stop a start. Files of any other program may have
   * the key {@code version}.
   */
  private boolean isConfiguration(Value.Obj object) {
    return object.members().keySet().stream()
        .anyMatch(
            key ->
                schema.find(key) != null
                    && !schema.isFollowed(key)
                    && !Keys.fold(key).equals("version"));
  }
}
