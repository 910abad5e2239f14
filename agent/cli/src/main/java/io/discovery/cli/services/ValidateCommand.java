package io.discovery.cli.services;

import io.discovery.agent.AgentSchema;
import io.discovery.agent.HostChecks;
import io.discovery.agent.StartChecks;
import io.discovery.command.ConfigFormatOption;
import io.discovery.command.FormatOption;
import io.discovery.command.Verb;
import io.discovery.config.AgentConfig;
import io.discovery.config.ConfigFindings;
import io.discovery.config.ConfigReader;
import io.discovery.config.files.Validator;
import io.discovery.config.schema.ConfigException;
import io.discovery.config.schema.FollowedValues;
import io.discovery.document.Diagnosis;
import io.discovery.document.Problem;
import io.discovery.document.text.Phrases;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code validate}: checks files with the rules of the agent. Needs no agent. */
@Command(
    name = "validate",
    description = {
      "Checks definition and configuration files with the rules of the agent.",
      "Prints the errors and warnings that the agent would report at startup. Exits with 1 if a"
          + " file is invalid.",
      "Some problems depend on this machine, or could be resolved by other files or by the agent's"
          + " command-line options. These are reported as warnings; -strict turns them into errors."
    })
public final class ValidateCommand extends Verb {

  @Mixin private FormatOption output;

  @Option(names = "-quiet", description = "Prints only errors, no warnings.")
  private boolean quiet;

  @Option(
      names = "-as-definition",
      description = {
        "Checks each file separately as a definition file, regardless of the file name. Messages"
            + " omit values that may be secret."
      })
  private boolean asDefinition;

  @Option(
      names = "-as-configuration",
      description =
          "Checks each file separately as a configuration file, regardless of the file name."
              + " Messages omit values that may be secret.")
  private boolean asConfiguration;

  @Option(
      names = "-whole",
      description = {
        "With -as-configuration: treats the file as the agent's only configuration file. Incomplete"
            + " TLS settings then count as errors."
      })
  private boolean whole;

  @Option(
      names = "-strict",
      description =
          "Also checks that these files alone are enough to start an agent on this machine.")
  private boolean strict;

  @Mixin private ConfigFormatOption format;

  @Parameters(arity = "1..*", paramLabel = "PATH")
  private List<Path> paths = new ArrayList<>();

  private final List<String> errors = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();
  private final Map<String, Integer> entries = new TreeMap<>();
  private int services;
  private int checks;

  /** The fact {@code discovery_host} reads it, to keep Puppet's key from such an agent. */
  private boolean tls;

  @Override
  protected void run() {
    if (asDefinition && asConfiguration) {
      throw usageError("-as-definition and -as-configuration cannot be combined");
    }
    if (whole && !asConfiguration) {
      throw usageError("-whole requires -as-configuration");
    }
    if (asDefinition) {
      paths.forEach(path -> add(Validator.definition(path, format.get(), AgentSchema.ALL.names())));
    } else if (asConfiguration) {
      paths.forEach(this::configurationFile);
    } else {
      Validator.Verdict definitions = Validator.validate(paths, format.get(), AgentSchema.ALL);
      add(definitions);
      add(ConfigReader.inspect(AgentSchema.ALL, paths, format.get()), definitions);
    }
    record Result(
        boolean valid,
        List<String> errors,
        List<String> warnings,
        int services,
        int checks,
        boolean tls) {}
    output.print(
        new Result(errors.isEmpty(), errors, warnings, services, checks, tls), this::report);
    failIf(!errors.isEmpty());
  }

  /** A configuration file may contain definitions, too. An unreadable file is reported once. */
  private void configurationFile(Path path) {
    Validator.Verdict definitions =
        Validator.definitionsInConfigFile(path, format.get(), AgentSchema.ALL);
    add(definitions);
    if (definitions.problems().isEmpty()) {
      add(ConfigReader.inspectFile(AgentSchema.ALL, path, format.get()), definitions);
    }
  }

  private void add(Validator.Verdict verdict) {
    verdict.problems().forEach(problem -> errors.add(shown(problem).toString()));
    verdict.notices().forEach(notice -> warnings.add(shown(notice).toString()));
    services += verdict.services();
    checks += verdict.checks();
    verdict.entries().forEach((key, count) -> entries.merge(key, count, Integer::sum));
  }

  private void add(ConfigFindings found, Validator.Verdict definitions) {
    tls |= found.hasTls();
    found.problems().stream()
        // Both readers refuse a file that is no document, or that has only unknown keys.
        .filter(
            problem -> definitions.problems().stream().noneMatch(each -> samePlace(each, problem)))
        .forEach(problem -> errors.add(shown(problem).toString()));
    found.notices().forEach(notice -> warnings.add(shown(notice).toString()));
    // No agent starts without data_dir, so files that have it are meant to be complete.
    boolean complete = strict || (asConfiguration ? whole : found.hasDataDirectory());
    boolean explained = complete || (!asConfiguration && found.configured());
    for (ConfigException refusal : found.refusals()) {
      boolean fails =
          switch (refusal.kind()) {
            case INVALID -> true;
            case INCOMPLETE -> complete;
            case CONDITIONAL -> strict;
          };
      if (fails) {
        errors.add(refusal.reason());
      } else if (explained) {
        warnings.add(
            "warning: these files alone are not enough to start an agent: " + refusal.reason());
      }
    }
    AgentConfig config = found.config();
    if (complete && config != null) {
      addChecksOfStart(config, definitions.followed());
    }
  }

  private static boolean samePlace(Problem one, Problem other) {
    return one.source().equals(other.source()) && one.at().equals(other.at());
  }

  private void addChecksOfStart(AgentConfig config, @Nullable FollowedValues followed) {
    StartChecks.warnings(config).forEach(each -> warnings.add("warning: " + each));
    if (followed != null) {
      StartChecks.warnings(config, followed).forEach(each -> warnings.add("warning: " + each));
    }
    for (Diagnosis failure : HostChecks.failures(config)) {
      if (strict) {
        errors.add(failure.toString());
      } else {
        warnings.add("warning: on this machine: " + failure);
      }
    }
  }

  private void report() {
    errors.forEach(err()::println);
    if (!quiet) {
      warnings.forEach(this::println);
      if (errors.isEmpty()) {
        println(
            "Valid: "
                + Phrases.count(services, "service")
                + ", "
                + Phrases.count(checks, "check")
                + Validator.describe(entries));
      }
    }
  }

  private Problem shown(Problem problem) {
    return asDefinition || asConfiguration ? RedactedProblems.of(problem) : problem;
  }
}
