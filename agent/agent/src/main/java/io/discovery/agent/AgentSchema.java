package io.discovery.agent;

import io.discovery.config.schema.ConfigSchema;

/** The configuration keys of the agent with all its features. */
public final class AgentSchema {
  public static final ConfigSchema ALL = Features.schema(Features.ALL);

  private AgentSchema() {}
}
