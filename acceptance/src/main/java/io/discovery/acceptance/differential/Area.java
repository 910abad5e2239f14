package io.discovery.acceptance.differential;

import java.util.function.Supplier;

/** The parts of Consul's interface that are compared. */
public enum Area {
  /** DNS questions, and the catalogs that answer them. */
  DNS(DnsCases::new, 30_000),
  /** Filter expressions on every route that takes one. */
  FILTERS(FilterCases::new, 25_000),
  /** Paths, methods and parameters of reads. */
  READS(ReadCases::new, 15_000),
  /** Registrations and deregistrations in the catalog. */
  CATALOG(CatalogCases::new, 6_000),
  /** Keys, sessions and transactions. */
  STORE(StoreCases::new, 6_000),
  /** Services and checks that are registered with the agent. */
  AGENT(AgentCases::new, 9_000),
  /** Definition files. */
  FILES(FileCases::new, 3_000),
  /** Tokens, policies and roles, and what they permit. */
  ACL(AclCases::new, 4_000),
  /** Prepared queries, events and coordinates. */
  QUERIES(QueryCases::new, 2_000);

  @SuppressWarnings("ImmutableEnumChecker") // A reference to a constructor has no state.
  private final Supplier<Cases> generator;

  private final int cases;

  Area(Supplier<Cases> generator, int cases) {
    this.generator = generator;
    this.cases = cases;
  }

  /** Returns a new generator. */
  public Cases generator() {
    return generator.get();
  }

  /** Returns the number of cases in a full run. Writes take longer, so they have fewer. */
  public int cases() {
    return cases;
  }
}
