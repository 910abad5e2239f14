package io.discovery.localstate.explanation;

import io.discovery.catalog.acl.AclRule.Resource;
import io.discovery.catalog.registry.Instance;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What decides, besides health, whether the DNS of an agent answers an instance.
 *
 * @param ofQuery whether the token of a prepared query replaces that of DNS
 * @param readable whether the token may read the node or service with that name
 * @param partial whether the servers may withhold instances from this agent because of the token
 * @param targets the records that DNS has for an instance
 */
public record DnsRules(
    boolean ofQuery,
    BiPredicate<Resource, String> readable,
    boolean partial,
    Function<Instance, Target> targets) {
  /**
   * What the records of an instance refer to.
   *
   * @param ipv4 whether DNS has such an address for it, registered or tagged
   * @param alias the name that DNS returns if there is no IPv4 address; null if there is none
   * @param followed whether DNS adds the addresses of that name
   */
  public record Target(boolean ipv4, boolean ipv6, @Nullable String alias, boolean followed) {}

  Target target(Instance instance) {
    return targets.apply(instance);
  }

  boolean mayRead(Instance instance) {
    return readable.test(Resource.SERVICE, instance.service().value().name())
        && readable.test(Resource.NODE, instance.node().value().name());
  }
}
