package io.discovery.dns;

import java.net.InetAddress;

/** A parsed name. Only {@link NameGrammar} creates instances. */
sealed interface QueryName {
  /** A name outside the zones. */
  record Outside() implements QueryName {}

  /** The reverse name of an address, below {@code arpa}. */
  record Reverse(InetAddress address) implements QueryName {}

  /** A name in one of the zones. */
  sealed interface Inside extends QueryName {
    /** The zone, with the name that the client used. */
    Zone zone();
  }

  /** A name that exists only if its datacenter does. */
  sealed interface InDatacenter extends Inside {
    String datacenter();
  }

  /** {@code DOMAIN}. */
  record Apex(Zone zone) implements Inside {}

  /** {@code ns.DOMAIN}: all name servers. */
  record NameServers(Zone zone) implements Inside {}

  /**
   * {@code [TAG.]NAME.service[.DC].DOMAIN} or {@code _NAME._PROTO[.service][.DC].DOMAIN}.
   *
   * @param tag a tag that the instances must have, or empty
   * @param datacenter empty: the local one
   */
  record Service(Zone zone, String service, String tag, String datacenter)
      implements InDatacenter {}

  /**
   * {@code NODE.node[.DC].DOMAIN}.
   *
   * @param node may contain dots
   * @param datacenter empty: the local one
   */
  record Node(Zone zone, String node, String datacenter) implements InDatacenter {}

  /**
   * {@code LABELS.query[.DC].DOMAIN}: a prepared query.
   *
   * @param labels may contain dots
   * @param datacenter empty: the local one
   */
  record Query(Zone zone, String labels, String datacenter) implements InDatacenter {}

  /** {@code HEX.addr[.DC].DOMAIN}: an address as a name, so that an SRV record can refer to it. */
  record Address(Zone zone, InetAddress address) implements Inside {}

  /**
   * A name without records that exists because there are names below it, such as {@code
   * service.DOMAIN}. Resolvers that query label by label (RFC 9156) stop at a name that does not
   * exist (RFC 8020).
   *
   * @param datacenter empty: the local one
   */
  record Branch(Zone zone, String datacenter) implements InDatacenter {}

  /** A name that does not match the grammar. */
  record Unknown(Zone zone) implements Inside {}
}
