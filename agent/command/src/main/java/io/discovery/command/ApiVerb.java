package io.discovery.command;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;

/** A verb that sends requests to an agent, and so has the options for the connection. */
public abstract class ApiVerb extends Verb {
  @Mixin private HttpOptions http;
  private @Nullable ApiClient client;

  /** The client for the agent that the options name. */
  protected ApiClient client() {
    if (client == null) {
      client = http.client(defaultToken());
    }
    return client;
  }

  /** Whether an option or the environment has the address of the agent. */
  protected final boolean namesAddress() {
    return http.namesAddress();
  }

  /** The token that is sent if the user gives none; empty for none. */
  protected String defaultToken() {
    return "";
  }
}
