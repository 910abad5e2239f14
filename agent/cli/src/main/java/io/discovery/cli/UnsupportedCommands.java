package io.discovery.cli;

import org.jspecify.annotations.Nullable;

/** The commands of Consul that do not exist here, each with the reason and an alternative. */
final class UnsupportedCommands {
  private UnsupportedCommands() {}

  /** Returns the explanation, or null if the name is not one of these commands. */
  static @Nullable String explanation(String name) {
    String why =
        switch (name) {
          case "exec" ->
              "an agent never runs a command that another machine sends. Otherwise one stolen token"
                  + " would give access to every machine. Use Bolt or SSH instead. You can also"
                  + " declare a watch of type \"event\" with a fixed handler, and trigger it with"
                  + " \"discovery event\".";
          case "connect", "intention", "config", "peering", "troubleshoot" ->
              "discovery has no service mesh.";
          case "login", "logout" ->
              "discovery has no auth methods. Nodes are identified by their certificates,"
                  + " other clients by tokens: see \"discovery acl\".";
          case "tls" ->
              "agents use Puppet's certificates, or certificates from any other CA; see"
                  + " docs/operate/tls.md.";
          default -> null;
        };
    return why == null ? null : "There is no command \"" + name + "\": " + why;
  }
}
