package io.discovery.agent;

import io.discovery.config.keys.CoreKeys;
import io.discovery.config.schema.ConfigSchema;
import io.discovery.datacenters.DatacenterKeys;
import java.util.stream.Stream;

/** The configuration keys of the agent with all its features. */
public final class AgentSchema {
  public static final ConfigSchema ALL =
      CoreKeys.with(
          Stream.concat(
                  Stream.of(DatacenterKeys.SECTION),
                  Features.ALL.stream().flatMap(each -> each.sections().stream()))
              .toList());

  private AgentSchema() {}
}
