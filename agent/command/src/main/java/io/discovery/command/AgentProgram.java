package io.discovery.command;

import io.discovery.config.AgentConfig;
import io.discovery.config.AgentOptions;
import io.discovery.config.schema.ConfigSchema;
import io.discovery.document.Diagnosis;
import java.util.List;
import java.util.Optional;

/**
 * The rules of {@code discovery agent}, for a verb of a feature. They depend on all features, so a
 * feature cannot refer to them directly.
 */
public interface AgentProgram {
  /** The version of this command. */
  String version();

  /** The keys of the configuration. */
  ConfigSchema schema();

  /** Parses the arguments after {@code agent}; empty if they are invalid. */
  Optional<AgentOptions> options(List<String> arguments);

  /** What a start would warn of. */
  List<Diagnosis> warnings(AgentConfig config);

  /** The directories and addresses at which a start on this host would fail. Blocks. */
  List<Diagnosis> hostFailures(AgentConfig config);

  /** A verb that needs the rules. It gets them before it runs. */
  interface Receiver {
    void use(AgentProgram program);
  }
}
