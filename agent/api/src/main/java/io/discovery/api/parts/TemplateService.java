package io.discovery.api.parts;

import io.discovery.api.http.PercentEncoding;
import java.util.List;

/** The service by which a turn finds the machines whose templates may list its instance. */
public final class TemplateService {
  public static final String NAME = "discovery-templates";

  /** The route that lists the files whose consumers may still use an instance. */
  public static final String POOLS = "/v1/agent/templates/pools";

  /** The route by which another datacenter asks whether a node has such a file. */
  public static final String IN_USE = "/v1/template/in-use";

  /** The key of its metadata with the folded names of the followed services, between commas. */
  public static final String FOLLOWS = "follows";

  /** The same for the services that are followed in other datacenters. */
  public static final String FOLLOWS_REMOTE = "follows_remote";

  /** In place of these names: any service. */
  public static final String ANY = "*";

  private TemplateService() {}

  /** The query of both routes, for some instances of a node. */
  public static String query(String datacenter, String node, List<String> ids) {
    return PercentEncoding.target("?in={}&of={}", datacenter, node)
        + PercentEncoding.repeated("id", ids);
  }
}
