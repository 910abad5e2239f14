package io.discovery.cli;

import io.discovery.agent.AgentSchema;
import io.discovery.agent.HostChecks;
import io.discovery.agent.StartChecks;
import io.discovery.agent.Version;
import io.discovery.command.AgentProgram;
import io.discovery.command.RootCommand;
import io.discovery.config.AgentConfig;
import io.discovery.config.AgentOptions;
import io.discovery.config.schema.ConfigSchema;
import io.discovery.document.Diagnosis;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The agent of this command, with all its features. */
final class InstalledAgent implements AgentProgram {
  @Override
  public String version() {
    return Version.CURRENT;
  }

  @Override
  public ConfigSchema schema() {
    return AgentSchema.ALL;
  }

  @Override
  public Optional<AgentOptions> options(List<String> arguments) {
    AgentCommand command = new AgentCommand();
    List<String> words = new ArrayList<>(arguments);
    words.addFirst("agent");
    return RootCommand.parse(command, words) ? Optional.of(command.options()) : Optional.empty();
  }

  @Override
  public List<Diagnosis> warnings(AgentConfig config) {
    return StartChecks.warnings(config);
  }

  @Override
  public List<Diagnosis> hostFailures(AgentConfig config) {
    return HostChecks.failuresWithoutCertificates(config);
  }
}
