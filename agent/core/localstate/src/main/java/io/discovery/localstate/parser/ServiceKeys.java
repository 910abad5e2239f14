package io.discovery.localstate.parser;

import io.discovery.catalog.registry.InstanceSelection;
import io.discovery.catalog.registry.MaxUnavailable;
import java.util.List;
import java.util.stream.Stream;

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
      DefinitionKey.text("name", NameRules.LONGEST)
          .doc("The name under which clients find the service; required.");

  static final DefinitionKey ID =
      DefinitionKey.text("id", NameRules.LONGEST)
          .byDefault("`name`")
          .doc("The id of this instance; it must be unique on this machine.");

  static final DefinitionKey TAGS =
      DefinitionKey.of("tags", new ValueForm.Texts(MAX_TAGS, MAX_TAG))
          .doc("The tags of this instance; clients can filter their lookups by tag.");

  static final DefinitionKey ADDRESS =
      DefinitionKey.text("address", MAX_ADDRESS)
          .byDefault("that of the node")
          .doc("The address of the service: an IP address or a host name.");

  static final DefinitionKey PORT =
      DefinitionKey.whole("port", 0, HIGHEST_PORT)
          .byDefault("0")
          .doc("The port on which the service listens.");

  static final DefinitionKey TAGGED_ADDRESSES =
      DefinitionKey.of("tagged_addresses", new ValueForm.Named(List.of(ADDRESS, PORT)))
          .doc(
              "Additional addresses by role, each with `address` and `port`. If the service has an"
                  + " IPv4 address, `lan_ipv4` and `wan_ipv4` default to that address; likewise"
                  + " `lan_ipv6` and `wan_ipv6` for IPv6.");

  static final DefinitionKey META =
      DefinitionKey.of(
              "meta",
              new ValueForm.Pairs(
                  MAX_META, "[A-Za-z0-9_-]{1," + MAX_META_KEY + "}", MAX_META_VALUE))
          .doc("Metadata of the service: values by name.");

  static final DefinitionKey PASSING =
      DefinitionKey.whole("passing", 1, MAX_WEIGHT)
          .byDefault("1")
          .doc("The weight while all checks pass.");

  static final DefinitionKey WARNING =
      DefinitionKey.whole("warning", 0, MAX_WEIGHT)
          .byDefault("1")
          .doc("The weight while a check is warning.");

  static final DefinitionKey WEIGHTS =
      DefinitionKey.of("weights", new ValueForm.Part(List.of(PASSING, WARNING)))
          .byDefault("1 and 1")
          .doc("The weights of the instance in SRV records: `passing` and `warning`.");

  static final DefinitionKey ENABLE_TAG_OVERRIDE =
      DefinitionKey.bool("enable_tag_override")
          .doc("Whether clients may change the tags through the catalog.");

  static final int PERCENT = 100;

  static final DefinitionKey PROTECT_THRESHOLD =
      DefinitionKey.whole(InstanceSelection.THRESHOLD, 0, PERCENT)
          .byDefault("0")
          .doc(
              "If fewer than this percentage of the instances are healthy, the unhealthy ones are"
                  + " returned too; the HTTP API marks them as `Protected`. If the instances set"
                  + " different values, the highest applies.");

  static final ValueForm.Shape RESTART_LIMIT =
      ValueForm.Shape.of(
          MaxUnavailable.LIMIT,
          "is neither a number of instances nor a percentage",
          "write a whole number of at least 1, or a percentage such as \"25%\"");

  static final DefinitionKey MAX_UNAVAILABLE =
      DefinitionKey.of(MaxUnavailable.KEY, new ValueForm.Count(RESTART_LIMIT))
          .byDefault("1")
          .doc(
              "How many instances a rollout may leave unavailable: a number such as 2, or a"
                  + " percentage such as \"25%\".");

  static final int MAX_CONTACTS = 8;

  static final DefinitionKey CONTACT =
      DefinitionKey.of("contact", new ValueForm.Texts(MAX_CONTACTS, MAX_ADDRESS))
          .doc(
              "Mail addresses and channels that are notified when the service fails, in addition"
                  + " to the global contacts.");

  static final DefinitionKey ANNOUNCE =
      DefinitionKey.oneOf("announce", "at_once", "after_run")
          .byDefault("at_once")
          .doc(
              "Whether clients see a new service immediately (`at_once`) or after"
                  + " the Puppet run (`after_run`).");

  static final DefinitionKey CHECK =
      DefinitionKey.of("check", new ValueForm.Checks(false)).doc("A check of the service.");

  static final DefinitionKey CHECKS =
      DefinitionKey.of("checks", new ValueForm.Checks(true)).doc("The checks of the service.");

  static final DefinitionKey TOKEN = CheckKeys.TOKEN;

  static final DefinitionKey PORT_NAME = DefinitionKey.text("name").doc("The name of the port.");

  static final DefinitionKey PORT_DEFAULT =
      DefinitionKey.bool("default")
          .doc("Whether this port is registered as the port of the service.");

  static final DefinitionKey PORTS =
      DefinitionKey.of("ports", new ValueForm.Parts(List.of(PORT_NAME, PORT, PORT_DEFAULT)))
          .doc(
              "An alternative to `port`: a list of ports, each with `name`, `port` and `default`."
                  + " Only the default port is registered.");

  static final DefinitionKey SOCKET_PATH =
      DefinitionKey.text("socket_path")
          .doc("Has no effect, because only the proxies of a service mesh would use this socket.");

  static final DefinitionKey LOCALITY =
      DefinitionKey.of(
              "locality",
              new ValueForm.Part(
                  List.of(
                      DefinitionKey.text("region").doc("No effect."),
                      DefinitionKey.text("zone").doc("No effect."))))
          .doc("No effect: answers do not prefer a region or zone.");

  static final String TYPICAL = "typical";

  static final DefinitionKey KIND =
      DefinitionKey.oneOf("kind", TYPICAL)
          .doc(
              "Only `typical` is accepted, because the proxies and gateways of a service mesh are"
                  + " not supported.");

  /** Keys of Consul's service mesh, which clients send with empty values. */
  static final List<DefinitionKey> MESH =
      Stream.of("connect", "proxy", "ai")
          .map(name -> DefinitionKey.of(name, new ValueForm.EmptyObject()))
          .map(key ->
              key.doc(
                  "Not supported. The key is accepted only if all values inside it are empty, 0"
                      + " or `false`."))
          .toList();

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
          MAX_UNAVAILABLE,
          CONTACT,
          ANNOUNCE,
          CHECK,
          CHECKS,
          TOKEN,
          KIND,
          CheckKeys.NAMESPACE,
          CheckKeys.PARTITION,
          SOCKET_PATH,
          LOCALITY,
          MESH.get(0),
          MESH.get(1),
          MESH.get(2));

  private ServiceKeys() {}
}
