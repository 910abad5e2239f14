package io.discovery.config;

import io.discovery.config.schema.ConfigException;
import io.discovery.config.schema.ConfigSchema;
import io.discovery.document.DocumentException;
import io.discovery.document.Fields;
import io.discovery.document.JsonDocument;
import io.discovery.document.JsonStreams;
import io.discovery.document.Problems;
import io.discovery.document.Value;
import io.discovery.os.FileFailure;
import io.discovery.os.FileTrust;
import io.discovery.os.PrivateFile;
import io.discovery.os.ServiceManager;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;

/**
 * The configuration files with which the agent last worked. If a restart finds broken files, the
 * new process uses these instead, because the service manager has already ended the old process.
 * This applies only to agents that a service manager runs; if a person starts an agent, it stops
 * and reports the problems.
 *
 * <p>The files are stored in the data directory, readable only by the agent's user, as one line of
 * JSON each. All methods block.
 */
public final class LastGoodConfiguration {
  private static final System.Logger LOG = System.getLogger("io.discovery.config");

  private static final String NAME = "last-good-configuration.jsonl";

  /** Set by systemd for {@code StateDirectory=}, separated by colons. */
  private static final String STATE_DIRECTORY = "STATE_DIRECTORY";

  private LastGoodConfiguration() {}

  /** Stores the files of a configuration that is confirmed. */
  public static void keep(AgentConfig config) {
    if (!ServiceManager.isAvailable() || config.temporary() || !config.refused().isEmpty()) {
      return;
    }
    Path file = config.dataDirectory().resolve(NAME).toAbsolutePath();
    try {
      byte[] text = text(config.files(), LastGoodConfiguration::isTrusted);
      if (!Files.exists(file) || !Arrays.equals(text, Files.readAllBytes(file))) {
        PrivateFile.replace(file, text);
      }
      link(file);
    } catch (IOException e) {
      LOG.log(
          System.Logger.Level.WARNING,
          "cannot save a copy of the working configuration to "
              + file
              + " ("
              + FileFailure.why(e)
              + "); the agent needs this copy to restart if the configuration breaks later;"
              + " check that the agent can write the file");
    }
  }

  /**
   * Links to the stored files from a known place, for when no readable file names the data
   * directory.
   */
  private static void link(Path file) throws IOException {
    Path state = stateDirectory();
    if (state == null || !Files.isDirectory(state)) {
      return;
    }
    Path link = state.resolve(NAME);
    if (!Files.exists(link) || !Files.isSameFile(link, file)) {
      Files.deleteIfExists(link);
      Files.createSymbolicLink(link, file);
    }
  }

  /** Returns a directory of the agent that, if possible, does not change with its configuration. */
  public static Path directory(AgentConfig config) {
    Path state = stateDirectory();
    return state != null && Files.isDirectory(state) ? state : config.dataDirectory();
  }

  /** Returns whether two configurations were read from files with the same contents. */
  public static boolean haveSameFiles(AgentConfig one, AgentConfig other) {
    return contents(one.files()).equals(contents(other.files()));
  }

  private static List<String> contents(List<ConfigFile> files) {
    return files.stream().map(each -> new String(each.content(), StandardCharsets.UTF_8)).toList();
  }

  /** Returns a digest of the contents of a configuration's files. */
  public static String digest(AgentConfig config) {
    byte[] all = String.join("\0", contents(config.files())).getBytes(StandardCharsets.UTF_8);
    return UUID.nameUUIDFromBytes(all).toString();
  }

  /** Reads the stored configuration if its files differ from these, and it can still be used. */
  public static Optional<AgentConfig> before(
      ConfigSchema schema, AgentOptions options, AgentConfig current) {
    Path file = directory(current).resolve(NAME);
    if (!ServiceManager.isAvailable() || current.temporary() || !Files.exists(file)) {
      return Optional.empty();
    }
    try {
      List<ConfigFile> stored = files(file);
      return contents(stored).equals(contents(current.files()))
          ? Optional.empty()
          : Optional.of(ConfigReader.read(schema, options, stored, ""));
    } catch (IOException | ConfigException | DocumentException e) {
      LOG.log(System.Logger.Level.WARNING, unusable(file, String.valueOf(e.getMessage())));
      return Optional.empty();
    }
  }

  private static @Nullable Path stateDirectory() {
    String all = System.getenv(STATE_DIRECTORY);
    return all == null || all.isEmpty() ? null : Path.of(all.split(":", 2)[0]);
  }

  static byte[] text(List<ConfigFile> files, Predicate<ConfigFile> trusted) {
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    for (ConfigFile file : files) {
      try (JsonGenerator json = JsonStreams.generator(text, null)) {
        json.writeStartObject();
        json.writeStringProperty("file", file.path().toString());
        json.writeBooleanProperty("named", file.named());
        json.writeBooleanProperty("trusted", trusted.test(file));
        json.writeStringProperty("content", new String(file.content(), StandardCharsets.UTF_8));
        json.writeEndObject();
      }
      text.write('\n');
    }
    return text.toByteArray();
  }

  /** Checked before the file is read again: another user may have changed it since. */
  private static boolean isTrusted(ConfigFile file) {
    try {
      return FileTrust.of(file.path()) == null
          && Arrays.equals(file.content(), Files.readAllBytes(file.path()));
    } catch (IOException e) {
      return false;
    }
  }

  /**
   * Reads the stored configuration, with the current options. Empty if there is none that can be
   * used, or if no service manager runs the agent.
   *
   * @param refused why the current files cannot be used, one line for each problem
   */
  public static Optional<AgentConfig> read(
      ConfigSchema schema, AgentOptions options, String refused) {
    if (!ServiceManager.isAvailable()) {
      return Optional.empty();
    }
    for (Path directory : directories(schema, options)) {
      Path file = directory.resolve(NAME);
      try {
        if (Files.exists(file)) {
          return Optional.of(ConfigReader.read(schema, options, files(file), refused));
        }
      } catch (IOException e) {
        LOG.log(System.Logger.Level.WARNING, unusable(file, FileFailure.why(e)));
      } catch (ConfigException | DocumentException e) {
        LOG.log(System.Logger.Level.WARNING, unusable(file, String.valueOf(e.getMessage())));
      }
    }
    return Optional.empty();
  }

  private static String unusable(Path file, String why) {
    return "cannot fall back to the last good configuration in " + file + " (" + why + ")";
  }

  private static Set<Path> directories(ConfigSchema schema, AgentOptions options) {
    Set<Path> directories = new LinkedHashSet<>();
    // First, because a data directory that was used earlier has an older copy.
    Path state = stateDirectory();
    if (state != null) {
      directories.add(state);
    }
    try {
      String named = ConfigReader.dataDirectory(schema, options);
      if (!named.isEmpty()) {
        directories.add(Path.of(named));
      }
    } catch (InvalidPathException e) {
      // The state directory links to the file, too.
    }
    return directories;
  }

  static List<ConfigFile> files(Path file) throws IOException, DocumentException {
    List<ConfigFile> files = new ArrayList<>();
    for (String line : Files.readAllLines(file)) {
      String source = file + ":" + (files.size() + 1);
      byte[] text = line.getBytes(StandardCharsets.UTF_8);
      // With its escapes, a content is larger than the limit of a file.
      if (!(JsonDocument.read(source, text, text.length) instanceof Value.Obj entry)) {
        throw new IOException(source + " is no object");
      }
      Fields fields = Fields.of(entry, new Problems(source));
      files.add(
          new ConfigFile(
              Path.of(fields.text("file", "")),
              fields.bool("named", false),
              fields.bool("trusted", false),
              fields.text("content", "").getBytes(StandardCharsets.UTF_8)));
    }
    return files;
  }
}
