package io.discovery.cli.services;

import io.discovery.agent.AgentSchema;
import io.discovery.command.Verb;
import io.discovery.config.ConfigReader;
import io.discovery.config.files.Validator;
import io.discovery.document.Problem;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code validate}: checks files with the rules of the agent. Needs no agent. */
@Command(
    name = "validate",
    description = {
      "Checks definition and configuration files with the rules of the agent.",
      "Exits with 0 if the agent would accept all of them, else with 1 and a line for each problem."
    })
public final class ValidateCommand extends Verb {

  @Option(names = "-quiet", description = "Prints problems only.")
  private boolean quiet;

  @Option(
      names = "-as-definition",
      description = {
        "Checks each file separately as a definition file, whatever its name, and prints no values"
            + " that may be secret."
      })
  private boolean asDefinition;

  @Option(
      names = "-as-configuration",
      description = "The same as -as-definition, for configuration files of the agent.")
  private boolean asConfiguration;

  @Option(
      names = "-whole",
      description = {
        "With -as-configuration: the file is the complete configuration, so missing certificates"
            + " are errors, too."
      })
  private boolean whole;

  @Parameters(arity = "1..*", paramLabel = "PATH")
  private List<Path> paths = new ArrayList<>();

  @Override
  protected void run() {
    if (asDefinition && asConfiguration) {
      throw usageError("-as-definition and -as-configuration cannot be combined");
    }
    if (whole && !asConfiguration) {
      throw usageError("-whole requires -as-configuration");
    }
    if (asDefinition) {
      report(
          paths.stream().map(path -> Validator.definition(path, AgentSchema.ALL.names())).toList());
    } else if (asConfiguration) {
      report(paths.stream().map(this::configuration).toList());
    } else {

      report(
          List.of(
              with(
                  ConfigReader.validate(AgentSchema.ALL, paths),
                  Validator.validate(paths, AgentSchema.ALL))));
    }
  }

  /**
   * Checks a configuration file, which may contain definitions, too. An unreadable file is reported
   * once.
   */
  private Validator.Verdict configuration(Path path) {
    Validator.Verdict definitions =
        Validator.definitionsInConfigFile(path, AgentSchema.ALL.names());
    if (!definitions.problems().isEmpty()) {
      return definitions;
    }
    return with(
        whole
            ? ConfigReader.validateComplete(AgentSchema.ALL, path)
            : ConfigReader.validateFragment(AgentSchema.ALL, path),
        definitions);
  }

  private static Validator.Verdict with(List<Problem> more, Validator.Verdict verdict) {
    List<Problem> problems = new ArrayList<>(verdict.problems());
    problems.addAll(more);
    return new Validator.Verdict(problems, verdict.notices(), verdict.services(), verdict.checks());
  }

  private void report(List<Validator.Verdict> verdicts) {
    boolean valid = true;
    int services = 0;
    int checks = 0;
    for (Validator.Verdict verdict : verdicts) {
      verdict.problems().forEach(problem -> err().println(shown(problem)));
      if (!quiet) {
        verdict.notices().forEach(notice -> out().println(shown(notice)));
      }
      valid &= verdict.problems().isEmpty();
      services += verdict.services();
      checks += verdict.checks();
    }
    failIf(!valid);
    if (valid && !quiet) {
      println("Valid: " + count(services, "service") + ", " + count(checks, "check"));
    }
  }

  private Problem shown(Problem problem) {
    return asDefinition || asConfiguration ? RedactedProblems.of(problem) : problem;
  }

  private static String count(int n, String what) {
    return n + " " + what + (n == 1 ? "" : "s");
  }
}
