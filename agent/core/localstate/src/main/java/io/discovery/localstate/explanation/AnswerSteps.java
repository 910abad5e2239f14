package io.discovery.localstate.explanation;

import io.discovery.catalog.acl.AclRule.Resource;
import io.discovery.catalog.queries.QuerySelection;
import io.discovery.catalog.registry.Instance;
import io.discovery.catalog.registry.Service;
import io.discovery.document.shell.ShellWords;
import io.discovery.localstate.explanation.ExplanationStep.Link;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Explains what keeps even a healthy instance out of an answer: filters, ACLs, name and address.
 *
 * @param anyIpv4 whether an answered instance has an IPv4 address
 */
record AnswerSteps(ExplanationRequest question, DnsRules dns, boolean anyIpv4) {
  /** RFC 1035 §2.3.4, in bytes. */
  private static final int MAX_LABEL = 63;

  /**
   * The names that resolvers accept: those of RFC 1123 §2.1, and underscores. A last label of
   * digits alone is a mistyped IP address.
   */
  private static final Pattern HOST_NAME =
      Pattern.compile("(\\w[\\w-]*\\.)*(?!\\d+\\.?$)\\w[\\w-]*\\.?");

  /** Explains that ACLs may be why this agent knows no instance. */
  static Optional<ExplanationStep> ofService(ExplanationRequest question, ExplanationInput input) {
    DnsRules dns = input.dns();
    if (!dns.partial() || !input.catalog().instances().isEmpty()) {
      return Optional.empty();
    }
    if (!dns.readable().test(Resource.SERVICE, question.service())) {
      return Optional.of(denied(dns, "service", question.service()));
    }
    return Optional.of(
        Link.ACCESS.note(
            "instances might be missing here, because this agent receives only those that "
                + token(dns)
                + " is allowed to read",
            "to see all instances, run on a server: "
                + ShellWords.of("discovery", "why", question.service())));
  }

  /** The steps of an instance in the catalog. */
  List<ExplanationStep> of(Instance instance) {
    Service service = instance.service().value();
    List<ExplanationStep> steps = ofDefinition(service);
    QuerySelection query = question.selection();
    if (query != null) {
      meta("its node", query.nodeMeta(), instance.node().value().meta(), steps);
    }
    String node = instance.node().value().name();
    if (!dns.readable().test(Resource.SERVICE, service.name())) {
      steps.add(denied(dns, "service", service.name()));
    }
    if (!dns.readable().test(Resource.NODE, node)) {
      steps.add(denied(dns, "node", node));
    }
    address(instance).ifPresent(steps::add);
    return steps;
  }

  /** The steps for which the service need not be registered. */
  List<ExplanationStep> ofDefinition(Service service) {
    List<ExplanationStep> steps = new ArrayList<>();
    QuerySelection query = question.selection();
    if (query != null) {
      query.tags().forEach(tag -> steps.add(tagOfQuery(service, tag)));
      meta("it", query.serviceMeta(), service.meta(), steps);
      return steps;
    }
    if (!question.tag().isEmpty()) {
      boolean has = question.matchesTag(service);
      steps.add(
          required(
              service, question.tag(), has, "ask without the tag, or add it to the definition"));
    }
    String name = service.name();
    if (name.contains(".") || name.getBytes(StandardCharsets.UTF_8).length > MAX_LABEL) {
      steps.add(
          Link.NAME.stops(
              "the service \""
                  + name
                  + "\" cannot be looked up in DNS: its name must be one label of at most "
                  + MAX_LABEL
                  + " bytes, without a dot",
              "rename the service, or select it with a prepared query; the HTTP API accepts the"
                  + " current name"));
    }
    return steps;
  }

  private static ExplanationStep tagOfQuery(Service service, String tag) {
    boolean met = QuerySelection.meetsTag(service, tag);
    if (!tag.startsWith("!")) {
      return required(
          service,
          tag,
          met,
          tag.isEmpty()
              ? "remove the empty tag from the query; if it is a query template, set"
                  + " remove_empty_tags"
              : "add the tag to the definition, or remove it from the tags of the query");
    }
    String excluded = "the tag \"" + tag.substring(1) + "\", which the query excludes";
    return met
        ? Link.TAG.fine("it does not have " + excluded)
        : Link.TAG.stops(
            "it has " + excluded,
            "remove the tag from the definition, or from the tags of the query");
  }

  private static ExplanationStep required(Service service, String tag, boolean has, String remedy) {
    String tags = service.tags().isEmpty() ? "none" : String.join(", ", service.tags());
    return has
        ? Link.TAG.fine("it has the tag \"" + tag + '"')
        : Link.TAG.stops("it does not have the tag \"" + tag + "\"; its tags: " + tags, remedy);
  }

  private static void meta(
      String subject,
      Map<String, String> required,
      Map<String, String> meta,
      List<ExplanationStep> steps) {
    List<String> unmet = QuerySelection.unmet(required, meta);
    required.forEach((key, value) -> {
      String has =
          subject
              + (meta.containsKey(key)
                  ? " has the metadata " + key + "=\"" + meta.get(key) + '"'
                  : " has no metadata " + key);
      steps.add(
          unmet.contains(key)
              ? Link.META.stops(
                  has + ", but the query requires \"" + value + '"',
                  "change the metadata, or the query")
              : Link.META.fine(has));
    });
  }

  private static String token(DnsRules dns) {
    return dns.ofQuery() ? "the prepared query's token" : "the DNS token";
  }

  private static ExplanationStep denied(DnsRules dns, String resource, String name) {
    return Link.ACCESS.stops(
        token(dns) + " may not read the " + resource + " \"" + name + '"',
        "grant the token "
            + resource
            + ":read"
            + (dns.ofQuery()
                ? "; if the token was deleted or has expired, give the query another token"
                : "; DNS uses this agent's acl.tokens.dns or, if that is not set,"
                    + " acl.tokens.default; if neither is set, it uses the anonymous token"));
  }

  private Optional<ExplanationStep> address(Instance instance) {
    DnsRules.Target target = dns.target(instance);
    String alias = target.alias();
    if (target.ipv4() || (alias == null && target.ipv6())) {
      return Optional.empty();
    }
    String whose =
        instance.service().value().address().isEmpty() ? "the address of its node" : "its address";
    String address = whose + ", \"" + instance.effectiveAddress() + "\", ";
    if (alias == null || !HOST_NAME.matcher(alias).matches()) {
      String text = address + "is neither an IP address nor a host name, so ";
      String remedy =
          "write only the IP address or host name, without scheme, port, path or blanks; put the"
              + " port in the key \"port\"";
      return Optional.of(
          target.ipv6()
              ? Link.ADDRESS.note(
                  text + "clients can use only the IPv6 address in tagged_addresses", remedy)
              : Link.ADDRESS.stops(
                  text
                      + (alias == null
                          ? "DNS has no record for it"
                          : "no client can resolve what DNS returns"),
                  remedy));
    }
    if (anyIpv4) {
      return Optional.of(
          Link.ADDRESS.note(
              address
                  + "is a host name, and other instances have IPv4 addresses, so this instance is"
                  + " omitted from answers to A queries",
              "register its IP address, or ask for SRV records"));
    }
    return target.followed()
        ? Optional.empty()
        : Optional.of(
            Link.ADDRESS.note(
                address
                    + "is a host name outside the agent's DNS domain, so DNS returns only an alias"
                    + " (CNAME), which the client's resolver must follow",
                "if programs cannot resolve the name, set \"recursors\" or register the IP"
                    + " address"));
  }
}
