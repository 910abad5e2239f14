package io.discovery.config;

import io.discovery.config.keys.ListenerKeys;
import io.discovery.config.keys.MemberKeys;
import io.discovery.config.keys.NetworkKeys;
import io.discovery.config.keys.NodeKeys;
import io.discovery.config.keys.ServerKeys;
import io.discovery.config.keys.TlsKeys;
import io.discovery.config.schema.ConfigException;
import io.discovery.config.schema.ConfigException.Kind;
import io.discovery.config.schema.ConfigSchema;
import io.discovery.config.schema.ConfigValues;
import io.discovery.config.schema.FollowedFiles;
import io.discovery.document.DocumentException;
import io.discovery.document.FileFormat;
import io.discovery.document.Keys;
import io.discovery.document.Position;
import io.discovery.document.Problem;
import io.discovery.document.Problems;
import io.discovery.document.ReadGuard;
import io.discovery.document.Value;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * Reads the agent's configuration from files and options, for a start, a reload and {@code
 * validate}. Blocks.
 */
public final class ConfigReader {
  private static final String COMMAND_LINE = "command line";
  private static final String HCL_OPTION = "-hcl";

  private final AgentOptions options;
  private final ConfigSchema schema;
  private final ConfigValues values;
  private final List<ConfigFile> files = new ArrayList<>();
  private final Set<Problem> problems = new LinkedHashSet<>();
  private final List<Problem> notices = new ArrayList<>();

  /** Whether the followed keys are checked, too. An agent reads them with the definitions. */
  private boolean checksFollowedKeys;

  private boolean configured;

  private ConfigReader(ConfigSchema schema, AgentOptions options) {
    this.schema = schema;
    this.options = options;
    values = new ConfigValues(schema);
    if (options.dev) {
      values.set(ServerKeys.SERVER, true);
      values.set(ServerKeys.BOOTSTRAP, true);
      values.set(NetworkKeys.BIND, "127.0.0.1");
    }
    // As in Consul, the lists of options come before those of files.
    values.set(MemberKeys.RETRY_JOIN, List.copyOf(options.servers));
    read(COMMAND_LINE, options.keys(/* lists= */ true));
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
    reader.readOptions();
    return reader.values.get(NodeKeys.DATA_DIR);
  }

  /**
   * Reads files and directories as a start without further options does. Definitions, followed keys
   * and paths that cannot be read are left to {@code Validator}.
   */
  public static ConfigFindings inspect(
      ConfigSchema schema, Collection<Path> paths, FileFormat format) {
    ConfigReader reader = withoutOptions(schema, format);
    for (Path path : paths) {
      try {
        if (Files.isDirectory(path) || Files.isRegularFile(path)) {
          reader.readPath(path.toAbsolutePath().normalize());
        }
      } catch (ConfigException e) {
        // It is reported with the definitions.
      }
    }
    return reader.findings("");
  }

  /**
   * Reads files and options as a start does.
   *
   * @throws ConfigException if a file that the options name cannot be read
   */
  public static ConfigFindings inspect(ConfigSchema schema, AgentOptions options)
      throws ConfigException {
    ConfigReader reader = new ConfigReader(schema, options);
    reader.readFiles();
    return reader.findings("");
  }

  /** Reads one file with any name, and its followed keys, too. Definitions are ignored. */
  public static ConfigFindings inspectFile(ConfigSchema schema, Path file, FileFormat format) {
    ConfigReader reader = withoutOptions(schema, format);
    reader.checksFollowedKeys = true;
    try {
      reader.readFile(file, true);
    } catch (ConfigException e) {
      reader.problems.add(new Problem(file.toString(), Position.START, "", "", e.reason(), ""));
    }
    return reader.findings("");
  }

  private static ConfigReader withoutOptions(ConfigSchema schema, FileFormat format) {
    AgentOptions options = new AgentOptions();
    options.format = format;
    return new ConfigReader(schema, options);
  }

  private void readFiles() throws ConfigException {
    for (Path path : options.configFiles) {
      readPath(path);
    }
  }

  private void readPath(Path path) throws ConfigException {
    if (Files.isDirectory(path)) {
      for (Path file : ConfigFile.in(path, options.format)) {
        readFile(file, false);
      }
    } else {
      readFile(path, true);
    }
  }

  private void readOptions() {
    read(COMMAND_LINE, options.keys(/* lists= */ false));
    options.override(values);
    options.hcl.forEach(this::readHcl);
  }

  /** The option {@code -hcl} has keys as a file has them. */
  private void readHcl(String text) {
    try {
      Value.Obj object =
          FileFormat.HCL.readObject(HCL_OPTION, text.getBytes(StandardCharsets.UTF_8));
      for (var each : object.members().entrySet()) {
        String key = each.getKey();
        // These keys have an effect only in the files that the agent watches.
        if (schema.declares(key)) {
          String reason = "is read from files only, not from the -hcl option";
          String remedy = "move it to a file in a -config-dir directory";
          problems.add(new Problem(HCL_OPTION, each.getValue().keyAt(), key, "", reason, remedy));
        }
      }
      read(HCL_OPTION, object);
    } catch (DocumentException e) {
      problems.add(e.problem());
    }
  }

  private AgentConfig finish(String refused) throws ConfigException {
    ConfigFindings found = findings(refused);
    List<String> errors = found.errors(Kind.CONDITIONAL);
    if (!errors.isEmpty()) {
      throw new ConfigException(String.join("\n", errors), "");
    }
    return Objects.requireNonNull(found.config());
  }

  private ConfigFindings findings(String refused) {
    readOptions();
    List<ConfigException> refusals = problems.isEmpty() ? refusals() : List.of();
    AgentConfig config = null;
    if (problems.isEmpty() && refusals.stream().allMatch(each -> each.kind() == Kind.CONDITIONAL)) {
      if (ListenerKeys.lacksCertificate(values)) {
        notices.add(
            new Problem(
                "configuration",
                Position.START,
                "ports.https",
                String.valueOf(values.get(ListenerKeys.GIVEN_HTTPS_PORT)),
                "the port stays closed: without a certificate, the agent cannot serve HTTPS there",
                "set cert_file and key_file, or set ports.https to -1"));
      }
      List<Path> sources = List.copyOf(options.configFiles);
      config =
          new AgentConfig(
              values, sources, options.format, List.copyOf(files), refused, List.copyOf(notices));
    }
    return new ConfigFindings(
        List.copyOf(problems),
        refusals,
        List.copyOf(notices),
        configured,
        !values.get(NodeKeys.DATA_DIR).isEmpty(),
        TlsKeys.isConfigured(values),
        config);
  }

  /** The rules between keys apply only once each value is valid. */
  private List<ConfigException> refusals() {
    List<ConfigException> found = new ArrayList<>(values.check());
    if (!found.isEmpty()) {
      return found;
    }
    if (values.get(NodeKeys.DATA_DIR).isEmpty() && !options.dev) {
      found.add(
          new ConfigException(
              Kind.CONDITIONAL,
              "data_dir is not set",
              "set it in a configuration file, or pass -data-dir=PATH"));
    }
    found.addAll(values.derive());
    // Several derived keys may need the same faulty value.
    Set<String> reasons = new HashSet<>();
    found.removeIf(each -> !reasons.add(each.reason()));
    return found;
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
      Value.Obj object = options.format.readObject(source, file.content());
      boolean hasKeys = isConfiguration(object);
      configured |= hasKeys;
      if (file.named() || hasKeys) {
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
    try {
      List<Problem> ignored = ReadGuard.read(source, () -> values.read(object, found));
      problems.addAll(found.all());
      notices.addAll(found.notices());
      notices.addAll(ignored);
      if (checksFollowedKeys) {
        problems.addAll(FollowedFiles.check(schema, source, object));
      }
    } catch (DocumentException e) {
      problems.add(e.problem());
    }
  }

  /**
   * Whether an object has a key whose mistakes stop a start. Files of any other program may have
   * the key {@code version}.
   */
  private boolean isConfiguration(Value.Obj object) {
    return object.members().keySet().stream()
        .anyMatch(key ->
            schema.find(key) != null
                && !schema.isFollowed(key)
                && !Keys.fold(key).equals("version"));
  }
}
