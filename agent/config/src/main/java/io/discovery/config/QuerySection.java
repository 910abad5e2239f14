package io.discovery.config;

import io.discovery.catalog.FoldedNames;
import io.discovery.catalog.PreparedQuery;
import io.discovery.document.Fields;
import io.discovery.localstate.query.QueryReader;

/** The key {@code queries}: prepared queries in files. */
final class QuerySection implements SectionFiles.Section<PreparedQuery> {
  static final String KEY = "queries";

  /** All queries of a server are declared in one log entry. */
  private static final int MAX_QUERIES = 1024;

  @Override
  public String key() {
    return KEY;
  }

  @Override
  public PreparedQuery read(Fields fields) {
    return QueryReader.ofFile(fields);
  }

  @Override
  public String conflict(PreparedQuery entry, PreparedQuery other) {
    return FoldedNames.fold(entry.name()).equals(FoldedNames.fold(other.name()))
        ? "has the same name as"
        : "";
  }

  @Override
  public int limit() {
    return MAX_QUERIES;
  }
}
