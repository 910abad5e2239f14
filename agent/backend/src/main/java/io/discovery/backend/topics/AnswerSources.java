package io.discovery.backend.topics;

import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.queries.QueryState;
import io.discovery.federation.source.Freshness;
import io.discovery.federation.source.SourceChoice;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * What an agent has in memory of its own datacenter, as its {@link SourceChoice} selects it. Any
 * thread; returns at once.
 */
public interface AnswerSources {
  SourceChoice choice();

  Freshness freshness();

  /** Returns a state with all that DNS needs of a topic, or null if no source may answer. */
  @Nullable Snapshot viewForDns(Topic topic);

  /** Returns the prepared queries that go with a result of {@link #viewForDns}. */
  default QueryState queriesOf(Snapshot view) {
    return view.queries();
  }

  /** Completes when a source has the topic. The caller may cancel the result. */
  CompletionStage<?> fetchForDns(Topic topic);
}
