package io.discovery.localstate.parser;

import io.discovery.catalog.InstanceSelection;
import java.util.List;

/** The keys of a service. */
final class ServiceKeys {
  /** Maximum number of tags of a service. */
  static final int MAX_TAGS = 256;

  /**
   * Maximum length of a tag, in characters. Some load balancers read whole routing rules from one
   * tag.
   */
  static final int MAX_TAG = 1024;

  /** Limits of the metadata, as in Consul. */
  static final int MAX_META = 64;

  static final int MAX_META_KEY = 128;
  static final int MAX_META_VALUE = 512;

  /** Maximum length of an address, in characters: that of a DNS name. */
  static final int MAX_ADDRESS = 253;

  /** Weights are 16-bit numbers in SRV records, RFC 2782. */
  private static final int MAX_WEIGHT = 65_535;

  private static final int HIGHEST_PORT = 65_535;

  static final DefinitionKey NAME =
      DefinitionKey.text(
          "name", NameRules.LONGEST, "The name under which clients find the service; required.");

  static final DefinitionKey ID =
      DefinitionKey.of(
          "id",
          new ValueForm.Text(NameRules.LONGEST, ValueForm.Shape.ANY),
          "`name`",
          "The id of this instance; it must be unique on this machine.");

  static final DefinitionKey TAGS =
      DefinitionKey.of(
          "tags",
          new ValueForm.Texts(MAX_TAGS, MAX_TAG),
          "",
          "Tags; clients can also look up the service by each of them.");

  static final DefinitionKey ADDRESS =
      DefinitionKey.of(
          "address",
          new ValueForm.Text(MAX_ADDRESS, ValueForm.Shape.ANY),
          "that of the node",
          "The address of the service: an IP address or a host name.");

  static final DefinitionKey PORT =
      DefinitionKey.whole("port", 0, HIGHEST_PORT, "0", "The port on which the service listens.");

  static final DefinitionKey TAGGED_ADDRESSES =
      DefinitionKey.of(
          "tagged_addresses",
          new ValueForm.Named(List.of(ADDRESS, PORT)),
          "",
          "Additional addresses by role, each with `address` and `port`. An IP address of the"
              + " service is the default of `lan_ipv4` and `wan_ipv4`, or `lan_ipv6` and"
              + " `wan_ipv6`.");

  static final DefinitionKey META =
      DefinitionKey.of(
          "meta",
          new ValueForm.Pairs(MAX_META, "[A-Za-z0-9_-]{1," + MAX_META_KEY + "}", MAX_META_VALUE),
          "",
          "Metadata of the service: values by name.");

  static final DefinitionKey PASSING =
      DefinitionKey.whole("passing", 1, MAX_WEIGHT, "1", "The weight while all checks pass.");

  static final DefinitionKey WARNING =
      DefinitionKey.whole("warning", 0, MAX_WEIGHT, "1", "The weight while a check is warning.");

  static final DefinitionKey WEIGHTS =
      DefinitionKey.of(
          "weights",
          new ValueForm.Part(List.of(PASSING, WARNING)),
          "1 and 1",
          "The weights of the instance in SRV records: `passing` and `warning`.");

  static final DefinitionKey ENABLE_TAG_OVERRIDE =
      DefinitionKey.bool(
          "enable_tag_override", "Whether clients may change the tags through the catalog.");

  static final int PERCENT = 100;

  static final DefinitionKey PROTECT_THRESHOLD =
      DefinitionKey.whole(
          InstanceSelection.THRESHOLD,
          0,
          PERCENT,
          "0",
          "If fewer than this percentage of the instances are healthy, all are answered, and the"
              + " unhealthy ones are marked.");

  static final int MAX_CONTACTS = 8;

  static final DefinitionKey CONTACT =
      DefinitionKey.of(
          "contact",
          new ValueForm.Texts(MAX_CONTACTS, MAX_ADDRESS),
          "",
          "Mail addresses and channels that are notified of its failures, beside the global ones.");

  static final DefinitionKey ANNOUNCE =
      DefinitionKey.of(
          "announce",
          new ValueForm.OneOf(List.of("at_once", "after_run"), "is not a known value"),
          "at_once",
          "When a new service is first answered: `at_once`, or `after_run`, that is, after the"
              + " Puppet run.");

  static final DefinitionKey CHECK =
      DefinitionKey.of("check", new ValueForm.Checks(false), "", "A check of the service.");

  static final DefinitionKey CHECKS =
      DefinitionKey.of("checks", new ValueForm.Checks(true), "", "The checks of the service.");

  static final DefinitionKey TOKEN = CheckKeys.TOKEN;

  static final DefinitionKey PORT_NAME = DefinitionKey.text("name", "The name of the port.");

  static final DefinitionKey PORT_DEFAULT =
      DefinitionKey.bool("default", "Whether this is the port of the service.");

  static final DefinitionKey PORTS =
      DefinitionKey.of(
          "ports",
          new ValueForm.Parts(List.of(PORT_NAME, PORT, PORT_DEFAULT)),
          "",
          "Instead of `port`: a list of `name`, `port` and `default`. Only the default port is"
              + " registered.");

  static final DefinitionKey SOCKET_PATH =
      DefinitionKey.text("socket_path", "No effect: only proxies of a service mesh connect to it.");

  static final DefinitionKey LOCALITY =
      DefinitionKey.of(
          "locality",
          new ValueForm.Part(
              List.of(
                  DefinitionKey.text("region", "No effect."),
                  DefinitionKey.text("zone", "No effect."))),
          "",
          "No effect: answers do not prefer a region or zone.");

  /** Keys of Consul's service mesh, which clients send with empty values. */
  static final List<DefinitionKey> MESH =
      List.of(
          DefinitionKey.of(
              "connect", new ValueForm.EmptyObject(), "", "Not supported; only `{}` is accepted."),
          DefinitionKey.of(
              "proxy", new ValueForm.EmptyObject(), "", "Not supported; only `{}` is accepted."),
          DefinitionKey.of(
              "ai", new ValueForm.EmptyObject(), "", "Not supported; only `{}` is accepted."));

  static final List<DefinitionKey> ALL =
      List.of(
          NAME,
          ID,
          TAGS,
          ADDRESS,
          PORT,
          PORTS,
          TAGGED_ADDRESSES,
          META,
          WEIGHTS,
          ENABLE_TAG_OVERRIDE,
          PROTECT_THRESHOLD,
          CONTACT,
          ANNOUNCE,
          CHECK,
          CHECKS,
          TOKEN,
          DefinitionKey.of(
              "kind",
              new ValueForm.OneOf(List.of(), ""),
              "",
              "Not supported; only an empty value is accepted."),
          CheckKeys.NAMESPACE,
          CheckKeys.PARTITION,
          SOCKET_PATH,
          LOCALITY,
          MESH.get(0),
          MESH.get(1),
          MESH.get(2));

  private ServiceKeys() {}
}
