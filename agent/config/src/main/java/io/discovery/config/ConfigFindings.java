package io.discovery.config;

import io.discovery.config.schema.ConfigException;
import io.discovery.document.Problem;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All that a start would report of a configuration.
 *
 * @param problems of single keys, with their places
 * @param refusals of the values that result from all sources
 * @param notices keys and values that are ignored
 * @param configured whether any file has a key of the configuration, and not only definitions
 * @param hasTls whether certificates are configured or demanded
 * @param config null if a refusal is not {@link ConfigException.Kind#CONDITIONAL}; with one that
 *     is, the node's name and advertised address may be missing
 */
public record ConfigFindings(
    List<Problem> problems,
    List<ConfigException> refusals,
    List<Problem> notices,
    boolean configured,
    boolean hasDataDirectory,
    boolean hasTls,
    @Nullable AgentConfig config) {

  /** The problems, and the refusals up to that kind, one line each. */
  public List<String> errors(ConfigException.Kind last) {
    return Stream.concat(
            problems.stream().map(Problem::toString),
            refusals.stream()
                .filter(each -> each.kind().compareTo(last) <= 0)
                .map(ConfigException::reason))
        .toList();
  }
}
