package io.discovery.api.acl;

import io.discovery.api.http.BodyProblems;
import io.discovery.catalog.acl.AclGrants;
import io.discovery.catalog.acl.AclGrants.NodeIdentity;
import io.discovery.catalog.acl.AclGrants.ServiceIdentity;
import io.discovery.catalog.acl.AclGrants.TemplatedPolicy;
import io.discovery.catalog.acl.AclState;
import io.discovery.catalog.acl.AclTemplate;
import io.discovery.document.Fields;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the links, identities and templated policies in the body of a token or a role. */
record GrantsReader(Fields fields, AclState state) {
  /** Unlike Consul, this allows dots and capitals, because certnames are names of nodes. */
  private static final Pattern VARIABLE = Pattern.compile("[A-Za-z0-9._-]{1,256}");

  AclGrants ofToken() {
    return with(
        links(
            "Roles",
            "role",
            name -> Optional.ofNullable(state.roleByName(name)).map(each -> each.value().id())));
  }

  AclGrants ofRole() {
    return with(List.of());
  }

  private AclGrants with(List<String> roles) {
    return new AclGrants(
        links(
            "Policies",
            "policy",
            name -> Optional.ofNullable(state.policyByName(name)).map(each -> each.value().id())),
        roles,
        services(),
        fields.children("NodeIdentities").stream()
            .map(each -> new NodeIdentity(required(each, "NodeName"), required(each, "Datacenter")))
            .distinct()
            .sorted(
                Comparator.comparing(NodeIdentity::name).thenComparing(NodeIdentity::datacenter))
            .toList(),
        fields.children("TemplatedPolicies").stream()
            .flatMap(each -> templated(each).stream())
            .distinct()
            .toList());
  }

  private List<String> links(String key, String kind, Function<String, Optional<String>> idOfName) {
    Set<String> ids = new LinkedHashSet<>();
    for (Fields link : fields.children(key)) {
      String id = link.text("ID", "").toLowerCase(Locale.ROOT);
      String name = link.text("Name", "");
      Optional<String> found =
          id.isEmpty() ? idOfName.apply(name) : Optional.of(id).filter(BodyProblems::isUuid);
      found.ifPresentOrElse(
          ids::add,
          () ->
              link.refuse(
                  id.isEmpty() ? "Name" : "ID",
                  "No such ACL " + kind,
                  "see `discovery acl " + kind + " list`"));
    }
    return List.copyOf(ids);
  }

  /** One identity for each name, in the order of names. */
  private List<ServiceIdentity> services() {
    Map<String, List<String>> byName = new TreeMap<>();
    for (Fields each : fields.children("ServiceIdentities")) {
      byName.merge(required(each, "ServiceName"), datacenters(each), GrantsReader::union);
    }
    return byName.entrySet().stream()
        .map(each -> new ServiceIdentity(each.getKey(), each.getValue()))
        .toList();
  }

  /** An empty list stands for all datacenters. */
  private static List<String> union(List<String> first, List<String> second) {
    return first.isEmpty() || second.isEmpty()
        ? List.of()
        : Stream.concat(first.stream(), second.stream()).distinct().sorted().toList();
  }

  private static Optional<TemplatedPolicy> templated(Fields of) {
    Optional<AclTemplate> template = AclTemplate.named(of.text("TemplateName", ""));
    if (template.isEmpty()) {
      of.refuse("TemplateName", "is not a template", "see `discovery acl templated-policy list`");
    }
    // Consul's responses may have an id, which clients send back.
    of.known(List.of("TemplateID"));
    Fields variables = of.childOrEmpty("TemplateVariables").known(List.of("name"));
    List<String> datacenters = datacenters(of);
    return template.map(each -> templated(each, variables, datacenters));
  }

  static TemplatedPolicy templated(
      AclTemplate template, Fields variables, List<String> datacenters) {
    String name = variables.text("name", "");
    if (name.isEmpty() ? template.needsName() : !VARIABLE.matcher(name).matches()) {
      variables.refuse(
          "name",
          name.isEmpty() ? "is missing for " + template.templateName() : "is invalid",
          "write up to 256 letters, digits, dots, - and _");
    }
    return new TemplatedPolicy(template, name, datacenters);
  }

  static List<String> datacenters(Fields of) {
    List<String> names = of.textList("Datacenters");
    names.forEach(each -> BodyProblems.checkName(of, "Datacenters", each));
    return names;
  }

  private static String required(Fields of, String key) {
    String text = of.text(key, "");
    if (text.isEmpty()) {
      of.refuse(key, "is missing", "add it, or remove the identity");
    }
    BodyProblems.checkName(of, key, text);
    return text;
  }
}
