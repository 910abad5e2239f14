package io.discovery.config;

import io.discovery.document.DisplayText;
import io.discovery.document.DocumentException;
import io.discovery.document.Documents;
import io.discovery.document.Position;
import io.discovery.document.Problem;
import io.discovery.document.Problems;
import io.discovery.document.Value;
import io.discovery.localstate.definition.DefinitionPermissions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

/** Reads the agent's configuration from files and options. Blocks; used once, at the start. */
public final class ConfigReader {
  private static final Set<String> LEVELS =
      Set.of("trace", "debug", "info", "warn", "err", "error");

  private final AgentOptions options;
  private final ConfigDraft draft = new ConfigDraft();
  private final List<ConfigFile> files = new ArrayList<>();
  private final List<Problem> problems = new ArrayList<>();
  private final List<Problem> notices = new ArrayList<>();

  /** Whether watches and policies are checked, too. An agent reads them with the definitions. */
  private boolean checksWatches;

  private ConfigReader(AgentOptions options) {
    this.options = options;
    if (options.dev) {
      draft.developmentDefaults();
    }
  }

  /**
   * The configuration in effect.
   *
   * @throws ConfigException naming everything that is wrong with it
   */
  public static AgentConfig read(AgentOptions options) throws ConfigException {
    ConfigReader reader = new ConfigReader(options);
    reader.readFiles();
    return reader.finish("");
  }

  /**
   * Reads the given files instead of the current ones, with the current options.
   *
   * @param refused why the current files are not used
   * @throws ConfigException naming everything that is wrong with it
   */
  static AgentConfig read(AgentOptions options, List<ConfigFile> files, String refused)
      throws ConfigException {
    ConfigReader reader = new ConfigReader(options);
    files.forEach(reader::read);
    return reader.finish(refused);
  }

  /** The data directory, if a broken configuration still names it; otherwise empty. */
  static String dataDirectory(AgentOptions options) {
    ConfigReader reader = new ConfigReader(options);
    try {
      reader.readFiles();
    } catch (ConfigException e) {
      // The values that were read before the failure are used.
    }
    reader.draft.override(options);
    return reader.draft.dataDirectory;
  }

  /**
   * Finds the problems of the configuration in those files that contain any. Whether the
   * configuration is complete is not checked, because options may add to it. Definitions and
   * watches are ignored.
   */
  public static List<Problem> validate(Collection<Path> paths) {
    ConfigReader reader = new ConfigReader(new AgentOptions());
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
  public static List<Problem> validateFragment(Path file) {
    return validate(file, /* whole= */ false);
  }

  /**
   * Finds the problems of a file that is the agent's only one. No option sets certificates, so a
   * key that needs a missing certificate is refused, too.
   */
  public static List<Problem> validateComplete(Path file) {
    return validate(file, /* whole= */ true);
  }

  private static List<Problem> validate(Path file, boolean whole) {
    ConfigReader reader = new ConfigReader(new AgentOptions());
    reader.checksWatches = true;
    try {
      reader.readFile(file, true);
      if (reader.problems.isEmpty()) {
        reader.checkValues();
        if (whole) {
          var _ = reader.protection();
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
    options.hcl.forEach(text -> read(HclOption.NAME, HclOption.parse(text, problems)));
    read("command line", new Value.Obj(Position.START, options.keys));
    draft.override(options);
    if (!problems.isEmpty()) {
      throw new ConfigException(problems);
    }
    checkCompleteness();
    checkValues();
    notices.addAll(draft.closeHttpsWithoutCertificate());
    return complete(refused);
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
    draft.read(object, found);
    if (checksWatches) {
      var _ = PolicyReader.readAll(object, found);
      Sections.check(object, found);
      WatchReader.readAll(source, object, DefinitionPermissions.FULL)
          .forEach(each -> problems.addAll(each.problems()));
    }
    problems.addAll(found.all());
    notices.addAll(found.notices());
  }

  /** Whether an object has a configuration key other than those that never stop a start. */
  public static boolean isConfiguration(Value.Obj object) {
    return object.members().keySet().stream()
        .anyMatch(key -> ConfigKeys.marksConfiguration(key) && !isReadWithDefinitions(key));
  }

  private static boolean isReadWithDefinitions(String key) {
    return PolicyFiles.isKey(key) || Sections.isKey(key);
  }

  private AgentConfig complete(String refused) throws ConfigException {
    List<String> client = ConfigDraft.words(draft.clientAddress);
    List<String> http = ConfigDraft.words(draft.httpAddress);
    List<String> https = ConfigDraft.words(draft.httpsAddress);
    List<String> dns = ConfigDraft.words(draft.dnsAddress);
    String bind = draft.bindAddress;
    return new AgentConfig(
        draft.nodeName.isEmpty() ? Addresses.hostName() : draft.nodeName,
        draft.nodeId.toLowerCase(Locale.ROOT),
        draft.nodeMeta,
        draft.taggedAddresses,
        draft.datacenter,
        Path.of(draft.dataDirectory),
        draft.dataDirectory.isEmpty(),
        draft.pidFile.isEmpty() ? null : Path.of(draft.pidFile),
        draft.server,
        bind,
        draft.advertiseAddress.isEmpty() ? Addresses.advertised(bind) : draft.advertiseAddress,
        Addresses.http("addresses.http", http.isEmpty() ? client : http, draft.ports.http()),
        Addresses.http("addresses.https", https.isEmpty() ? client : https, draft.ports.https()),
        dns.isEmpty() ? client : dns,
        draft.ports,
        new AgentConfig.Cluster(
            draft.bootstrapExpect == 0 ? 1 : draft.bootstrapExpect,
            Addresses.servers(draft.joinAddresses(), draft.ports),
            draft.wan.finish(draft.ports),
            draft.raftMultiplier,
            draft.autopilot,
            draft.stateMaxMb),
        draft.gossip.finish(draft.server, bind, draft.ports),
        protection(),
        draft.access.finish(),
        draft.limits.finish(),
        draft.ui.finish(bind),
        dns(),
        draft.serverService,
        draft.settleNew,
        draft.settleRemoved,
        draft.settleRun,
        draft.snapshots.finish(draft.server, draft.dataDirectory),
        draft.sessionTtlMin,
        Path.of(draft.puppetStateDirectory),
        draft.scriptChecksOverHttp,
        draft.logLevel.toLowerCase(Locale.ROOT),
        draft.logJson,
        new AgentConfig.Sources(
            List.copyOf(options.configFiles), List.copyOf(options.configDirectories)),
        draft.values,
        List.copyOf(files),
        refused,
        List.copyOf(notices));
  }

  private AgentConfig.Dns dns() throws ConfigException {
    return new AgentConfig.Dns(
        trimDots(draft.domain),
        trimDots(draft.altDomain),
        draft.nodeTtl,
        draft.serviceTtls,
        draft.negativeTtl,
        draft.onlyPassing,
        draft.maxStale,
        Addresses.recursors(draft.recursors),
        draft.transfers);
  }

  private AgentConfig.Protection protection() throws ConfigException {
    Set<String> servers = new TreeSet<>();
    for (String domain : List.of(trimDots(draft.domain), trimDots(draft.altDomain))) {
      if (!domain.isEmpty()) {
        servers.add("server." + draft.datacenter + "." + domain);
      }
    }
    return new AgentConfig.Protection(
        draft.tls.servers(servers, draft.bootstrapExpect <= 1 && draft.joinAddresses().isEmpty()),
        draft.ports.https() < 0 ? null : draft.tls.https());
  }

  private void checkCompleteness() throws ConfigException {
    if (draft.dataDirectory.isEmpty() && !options.dev) {
      throw new ConfigException("data_dir is not set; write data_dir in a file, or -data-dir=PATH");
    }
    if (!draft.server) {
      if (draft.bootstrap || draft.bootstrapExpect > 0) {
        throw new ConfigException(
            (draft.bootstrap ? "bootstrap is true" : "bootstrap_expect is " + draft.bootstrapExpect)
                + ", but this agent is not a server;"
                + " write \"server\": true, or remove it");
      }
      return;
    }
    if (!draft.bootstrap && draft.bootstrapExpect == 0) {
      throw new ConfigException(
          "a server needs bootstrap_expect, the number of servers that form its cluster;"
              + " write \"bootstrap_expect\": 1, or use -bootstrap-expect=1");
    }
    if (draft.bootstrapExpect > 1 && draft.joinAddresses().isEmpty() && draft.ports.serfLan() < 0) {
      throw new ConfigException(
          "bootstrap_expect is %d, but no other server is named, and without ports.serf_lan none"
                  .formatted(draft.bootstrapExpect)
              + " can be found; write their addresses in retry_join, or use -retry-join=ADDRESS");
    }
    if (draft.bootstrap && draft.bootstrapExpect > 1) {
      throw new ConfigException(
          "bootstrap is true, so this server elects itself, but bootstrap_expect is %d;"
                  .formatted(draft.bootstrapExpect)
              + " remove bootstrap");
    }
  }

  /** Checks values that no other file or option can make valid, except by replacing them. */
  private void checkValues() throws ConfigException {
    if (!isName(draft.datacenter)) {
      throw new ConfigException(
          "datacenter "
              + DisplayText.quoted(draft.datacenter)
              + " is not valid in a DNS name; write letters, digits, - and _ only");
    }
    if (!LEVELS.contains(draft.logLevel.toLowerCase(Locale.ROOT))) {
      throw new ConfigException(
          "log_level "
              + DisplayText.quoted(draft.logLevel)
              + " is not a log level; write trace, debug, info, warn or error");
    }
    if (!draft.nodeId.isEmpty() && !isUuid(draft.nodeId)) {
      throw new ConfigException(
          "node_id "
              + DisplayText.quoted(draft.nodeId)
              + " is not a UUID; write 36 characters as uuidgen prints them");
    }
    checkAddresses();
  }

  private void checkAddresses() throws ConfigException {
    draft.expandAddressTemplates();
    Addresses.checked("bind_addr", draft.bindAddress);
    for (String address : ConfigDraft.words(draft.clientAddress)) {
      Addresses.checked("client_addr", address);
    }
    for (String address : ConfigDraft.words(draft.dnsAddress)) {
      Addresses.checked("addresses.dns", address);
    }
    Addresses.http("addresses.http", ConfigDraft.words(draft.httpAddress), draft.ports.http());
    Addresses.http("addresses.https", ConfigDraft.words(draft.httpsAddress), draft.ports.https());
    Addresses.servers(draft.joinAddresses(), draft.ports);
    if (!draft.advertiseAddress.isEmpty()) {
      Addresses.checked("advertise_addr", draft.advertiseAddress);
    }
  }

  private static boolean isUuid(String text) {
    try {
      return UUID.fromString(text).toString().equalsIgnoreCase(text);
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  private static boolean isName(String text) {
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      boolean fits =
          (c >= 'a' && c <= 'z')
              || (c >= 'A' && c <= 'Z')
              || (c >= '0' && c <= '9')
              || c == '-'
              || c == '_';
      if (!fits) {
        return false;
      }
    }
    return !text.isEmpty();
  }

  private static String trimDots(String domain) {
    int from = 0;
    int to = domain.length();
    while (from < to && domain.charAt(from) == '.') {
      from++;
    }
    while (to > from && domain.charAt(to - 1) == '.') {
      to--;
    }
    return domain.substring(from, to);
  }
}
