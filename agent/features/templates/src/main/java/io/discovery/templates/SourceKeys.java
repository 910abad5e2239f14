package io.discovery.templates;

import io.discovery.api.http.HttpProblem;
import io.discovery.document.Fields;
import io.discovery.document.SecretFields;
import io.discovery.document.Value;
import io.discovery.document.secret.Secret;
import io.discovery.templates.Source.Kind;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads the sources of a template. */
final class SourceKeys {
  private static final int MAX_MINIMUM = 100_000;

  /** Where a source is declared, which decides what it needs by default. */
  private enum Place {
    ALONE,
    AMONG_OTHERS,
    NESTED
  }

  private SourceKeys() {}

  static Map<String, Source> read(Fields fields, @Nullable Format format) {
    List<Kind> kinds = List.of(Kind.SERVICE, Kind.QUERY, Kind.SERVICES);
    boolean hasOwn = kinds.stream().anyMatch(kind -> fields.has(kind.key()));
    Map<String, Source> sources = new TreeMap<>();
    readData(fields, "", hasOwn, sources);
    if (!sources.isEmpty() && format != null) {
      fields.refuse(
          "data",
          "can be used only with \"content\"",
          "remove \"data\", or replace \"format\" with \"content\"");
    }
    if (sources.isEmpty() || hasOwn) {
      Source own = source(fields, kinds, format == null || format.wantsHealthy(), Place.ALONE);
      sources.put(
          format == null && own.kind() == Kind.SERVICES ? "services" : Template.INSTANCES, own);
      if (format != null && Source.hasVariables(own.name() + own.tags())) {
        fields.refuse(
            "format",
            "{{…}} is not supported in a source's name or tags when you use a built-in format",
            "replace \"format\" with \"content\"");
      }
    }
    if (sources.size() > TemplateKeys.MAX_SOURCES) {
      fields.refuse("data", "has too many sources", "write up to " + TemplateKeys.MAX_SOURCES);
    }
    return sources;
  }

  private static void readData(Fields of, String path, boolean hasOwn, Map<String, Source> into) {
    Map<String, Fields> children = of.childrenByName("data");
    Place top = hasOwn || children.size() > 1 ? Place.AMONG_OTHERS : Place.ALONE;
    children.forEach((name, each) -> {
      if (!name.matches("\\w+")) {
        of.refuse(
            "data",
            "contains a source with an invalid name",
            "use only letters, digits and underscores");
      }
      Source source =
          source(each, List.of(Kind.values()), true, path.isEmpty() ? top : Place.NESTED);
      into.put(path + name, source);
      if (source.kind() != Kind.KEY && !source.keys().tree()) {
        readData(each, path + name + ".", false, into);
      } else if (each.raw("data") != null) {
        each.refuse(
            "data",
            "this source is not a list, so it cannot have nested \"data\"",
            "use a prefix with \"only\": \"folders\"");
      }
      each.finish();
    });
  }

  private static Source source(Fields fields, List<Kind> allowed, boolean healthy, Place place) {
    List<Kind> given = allowed.stream().filter(kind -> fields.has(kind.key())).toList();
    if (given.size() != 1) {
      String keys = allowed.stream().map(Kind::key).collect(Collectors.joining(", "));
      fields.refuse(
          "",
          "needs exactly one of these keys: " + keys,
          "for example, write \"service\": \"web\"");
    }
    Kind kind = given.isEmpty() ? Kind.SERVICE : given.getFirst();
    boolean ofServices = kind == Kind.SERVICE || kind == Kind.SERVICES;
    boolean ofKeys = kind == Kind.KEY || kind == Kind.PREFIX;
    String name = given.isEmpty() ? "" : name(fields, kind);
    // "app" means the folder and not also "app-dev". A prefix that ends in a sign is taken as
    // written, without a last star.
    boolean addsSlash = kind == Kind.PREFIX && name.matches(".*[\\p{L}\\p{N}}]");
    name = kind == Kind.PREFIX ? name.replaceFirst("(?<=.)\\*$", "") : name;
    boolean mayBeOpen = addsSlash && !Source.hasVariables(name);
    boolean absent = ofServices && fields.bool("include_absent", false);
    Source source =
        new Source(
            kind,
            addsSlash ? name + "/" : name,
            fields.text("datacenter", ""),
            ofServices ? fields.textList("tags") : List.of(),
            ofKeys ? "" : fields.text("filter", ""),
            !ofServices || fields.bool("healthy", healthy && !absent),
            ofServices && fields.bool("only_passing", false),
            absent,
            minimum(fields, kind, place),
            kind == Kind.QUERY && fields.bool("failover", false),
            ofKeys ? keyOptions(fields, kind, place, mayBeOpen) : Source.KeyOptions.NONE);
    check(fields, source, ofKeys);
    return source;
  }

  private static void check(Fields fields, Source source, boolean ofKeys) {
    Kind kind = source.kind();
    if (source.includeAbsent() && source.healthy()) {
      fields.refuse(
          "include_absent",
          "an absent instance is never healthy",
          "remove this key or \"healthy\"");
    }
    if (source.datacenter().equals(Source.ALL_DATACENTERS) && (ofKeys || kind == Kind.QUERY)) {
      fields.refuse(
          "datacenter",
          "only services and nodes can be read from all datacenters",
          "name one datacenter");
    }
    if (kind == Kind.SERVICES && source.tags().stream().anyMatch(Source::hasVariables)) {
      fields.refuse(
          "tags", "a \"services\" source does not support {{…}} in its tags", "write fixed tags");
    }
    try {
      var _ = Selection.filter(source.selector(false));
    } catch (HttpProblem e) {
      fields.refuse("filter", "is invalid: " + e.responseText(), "correct it");
    }
  }

  private static String name(Fields fields, Kind kind) {
    if (kind == Kind.NODES || kind == Kind.SERVICES) {
      // Version 0.3.0 accepts "nodes": false, and reads it as true.
      if (!fields.bool(kind.key(), true) && kind == Kind.SERVICES) {
        fields.refuse(kind.key(), "cannot be switched off", "write true, or remove the key");
      }
      return "";
    }
    String name = TemplateKeys.shaped(fields, kind.key(), "", "\\P{Cntrl}+", "a name");
    if (kind == Kind.QUERY) {
      if (Source.hasVariables(name)) {
        fields.refuse(
            kind.key(), "cannot have {{…}}", "write a fixed name, or use \"service\" instead");
      }
      return name;
    }
    if (kind == Kind.SERVICE) {
      return name;
    }
    // confd writes keys with a leading slash, which no key has.
    name = name.replaceFirst("^/+(?=[^/])", "");
    if (name.startsWith("{{")) {
      fields.refuse(
          kind.key(),
          "must not begin with {{…}}",
          "begin it with a fixed folder, so that the agent need not read the whole KV store");
    }
    return name;
  }

  private static int minimum(Fields fields, Kind kind, Place place) {
    if (kind == Kind.PREFIX) {
      // Beside other sources, a prefix usually has optional settings.
      return (int) fields.integer("min_keys", place == Place.ALONE ? 1 : 0, 0, MAX_MINIMUM);
    }
    return kind.hasInstances()
        ? (int) fields.integer("min_instances", place == Place.NESTED ? 0 : 1, 0, MAX_MINIMUM)
        : 0;
  }

  private static Source.KeyOptions keyOptions(
      Fields fields, Kind kind, Place place, boolean mayBeOpen) {
    boolean optional = kind == Kind.KEY && (fields.mentions("default") || place == Place.NESTED);
    boolean tree = kind == Kind.PREFIX && fields.bool("tree", false);
    Source.Only only =
        kind == Kind.PREFIX ? TemplateKeys.word(fields, "only", Source.Only.ALL) : Source.Only.ALL;
    return new Source.KeyOptions(
        optional ? fallback(fields) : null,
        TemplateKeys.word(fields, "parse", Source.Syntax.TEXT),
        tree,
        only,
        mayBeOpen && !tree && only == Source.Only.ALL);
  }

  private static Secret fallback(Fields fields) {
    return switch (fields.raw("default")) {
      case Value.Num number -> Secret.of(number.digits());
      case Value.Bool flag -> Secret.of(String.valueOf(flag.value()));
      case null, default -> SecretFields.text(fields, "default");
    };
  }
}
