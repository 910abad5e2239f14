package io.discovery.command;

import java.util.ArrayList;
import java.util.List;

/** A verb that only has subcommands. */
public abstract class VerbGroup extends Verb {
  @Override
  protected final void run() {
    List<String> names = new ArrayList<>(spec.subcommands().keySet());
    String last = names.removeLast();
    throw usageError("Specify a subcommand: " + String.join(", ", names) + " or " + last + ".");
  }
}
