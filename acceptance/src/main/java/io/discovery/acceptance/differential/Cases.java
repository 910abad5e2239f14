package io.discovery.acceptance.differential;

import java.io.IOException;

/** The generator of one {@link Area}. */
public interface Cases extends AutoCloseable {
  /** Returns the configuration that both servers need for this area, as a JSON object. */
  default String configuration() {
    return "{}";
  }

  /** Stores what all cases rely on. */
  default void prepare(Peers peers) throws IOException {}

  /**
   * Generates one input, gives it to both servers and compares the results. Afterwards both must
   * have the same content again, so that one difference does not cause others.
   */
  void run(Peers peers, Case current) throws IOException;

  /** Stops what the generator has started. */
  @Override
  default void close() {}
}
