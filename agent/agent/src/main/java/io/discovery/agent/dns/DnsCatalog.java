package io.discovery.agent.dns;

import io.discovery.catalog.Topic;
import io.discovery.dns.RegistrySource;
import java.util.concurrent.CompletionStage;

/** The catalog in which DNS looks up names, and which fetches missing topics. Any thread. */
public interface DnsCatalog extends RegistrySource {
  /**
   * Fetches a topic; fails if no server can provide it. Each caller gets a stage of its own, which
   * it may cancel.
   */
  CompletionStage<?> fetch(Topic topic);
}
