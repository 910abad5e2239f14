package io.discovery.api.parts;

/** The service by which a turn finds the machines whose templates may list its instance. */
public final class TemplateService {
  public static final String NAME = "discovery-templates";

  /** The route that lists the files whose consumers may still use an instance. */
  public static final String POOLS = "/v1/agent/templates/pools";

  /** The key of its metadata with the folded names of the followed services, between commas. */
  public static final String FOLLOWS = "follows";

  /** In place of these names: any service. */
  public static final String ANY = "*";

  private TemplateService() {}
}
