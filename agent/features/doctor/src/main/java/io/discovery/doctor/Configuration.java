package io.discovery.doctor;

import io.discovery.command.AgentProgram;
import io.discovery.config.AgentConfig;
import io.discovery.config.AgentOptions;
import io.discovery.config.ConfigFindings;
import io.discovery.config.ConfigReader;
import io.discovery.config.files.Validator;
import io.discovery.config.schema.ConfigException;
import io.discovery.doctor.Finding.Status;
import io.discovery.document.FileFormat;
import io.discovery.document.Problem;
import io.discovery.document.shell.ShellWords;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.AccessMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The configuration as a start would read it now.
 *
 * @param config null if it is invalid or unreadable
 * @param directory the agent's working directory
 */
record Configuration(@Nullable AgentConfig config, Path directory, List<Finding> findings) {
  /** More findings than these are only counted; {@code validate} lists them all. */
  private static final int MAX_FINDINGS = 10;

  private static final String CORRECT = "correct the configuration";

  /**
   * Reads it. Blocks.
   *
   * @param arguments of {@code discovery agent}; they may be secret
   */
  static Configuration read(AgentProgram program, List<String> arguments, Path directory) {
    AgentOptions options = program.options(arguments).orElse(null);
    if (options == null) {
      return failed(
          directory,
          Finding.problem(
              "the command-line options of the agent are invalid",
              "correct DISCOVERY_OPTS in /etc/default/discovery, or ExecStart in"
                  + " discovery.service"));
    }
    options.configFiles.replaceAll(directory::resolve);
    try {
      for (Path each : options.configFiles) {
        requirePermission(each, options.format);
      }
      ConfigFindings found = ConfigReader.inspect(program.schema(), options);
      AgentConfig config = found.refusals().isEmpty() ? found.config() : null;
      return new Configuration(config, directory, findings(program, options, found, config));
    } catch (AccessDeniedException e) {
      return failed(
          directory, Finding.unknown("no permission to read " + e.getFile(), Finding.AS_ROOT));
    } catch (ConfigException e) {
      return failed(directory, Finding.of(Status.PROBLEM, e.diagnosis(), CORRECT));
    }
  }

  private static Configuration failed(Path directory, Finding why) {
    return new Configuration(null, directory, List.of(why));
  }

  /** The reader skips unreadable files of a directory, which would give a wrong result here. */
  private static void requirePermission(Path path, FileFormat format) throws AccessDeniedException {
    try (Stream<Path> files = Files.isDirectory(path) ? Files.list(path) : Stream.of(path)) {
      for (Path file : files.toList()) {
        if (file.equals(path) || format.includes(String.valueOf(file.getFileName()))) {
          file.getFileSystem().provider().checkAccess(file, AccessMode.READ);
        }
      }
    } catch (AccessDeniedException e) {
      throw e;
    } catch (IOException e) {
      // The reader reports it.
    }
  }

  private static List<Finding> findings(
      AgentProgram program,
      AgentOptions options,
      ConfigFindings found,
      @Nullable AgentConfig config) {
    Validator.Verdict definitions =
        Validator.validate(options.configFiles, options.format, program.schema());
    List<Finding> all = new ArrayList<>();
    Stream.concat(found.problems().stream(), definitions.problems().stream())
        .forEach(each -> all.add(finding(each)));
    found
        .refusals()
        .forEach(each -> all.add(Finding.of(Status.PROBLEM, each.diagnosis(), CORRECT)));
    if (config != null) {
      program
          .hostFailures(config)
          .forEach(each -> all.add(Finding.of(Status.PROBLEM, each, CORRECT)));
      program.warnings(config).forEach(each -> all.add(Finding.of(Status.WARNING, each, CORRECT)));
    }
    List<String> paths = options.configFiles.stream().map(Path::toString).toList();
    if (all.isEmpty()) {
      return List.of(
          Finding.ok(
              "valid, with %d services and %d checks%s: %s"
                  .formatted(
                      definitions.services(),
                      definitions.checks(),
                      Validator.describe(definitions.entries()),
                      paths.isEmpty()
                          ? "command-line options only, no files"
                          : String.join(", ", paths))));
    }
    List<Finding> distinct = all.stream().distinct().toList();
    List<Finding> shown = new ArrayList<>(distinct.stream().limit(MAX_FINDINGS).toList());
    if (distinct.size() > MAX_FINDINGS) {
      List<String> validate = new ArrayList<>(List.of("discovery", "validate"));
      if (options.format != FileFormat.BY_NAME) {
        validate.add("-config-format=" + options.format.name().toLowerCase(Locale.ROOT));
      }
      validate.addAll(paths);
      shown.add(
          Finding.warning(
              distinct.size() - MAX_FINDINGS + " further findings are not shown",
              "run " + ShellWords.of(validate)));
    }
    return shown;
  }

  /** Without the value, which may be a secret under a wrong key. */
  private static Finding finding(Problem of) {
    return Finding.problem(
        new Problem(of.source(), of.at(), of.key(), "", of.reason(), "").toString(),
        of.remedy().isEmpty() ? CORRECT : of.remedy());
  }

  /** The configuration, for a probe that cannot do without it. */
  AgentConfig required() throws NotExamined {
    if (config == null) {
      boolean unreadable = findings.getFirst().status() == Status.UNKNOWN;
      throw new NotExamined(
          "the configuration is " + (unreadable ? "unreadable" : "missing or invalid"),
          unreadable ? Finding.AS_ROOT : CORRECT);
    }
    return config;
  }
}
