package io.discovery.templates;

import io.discovery.api.http.HttpProblem;
import io.discovery.config.schema.ConfigKey;
import io.discovery.config.schema.ConfigSection;
import io.discovery.config.schema.Entries;
import io.discovery.config.schema.FollowedKey;
import io.discovery.document.Fields;
import io.discovery.document.SecretFields;
import io.discovery.document.secret.Secret;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The keys {@code templates} and {@code template_helper}. */
final class TemplateKeys {
  private static final int MAX_TEMPLATES = 256;

  /** The sources of a datacenter are sent in one URL. */
  static final int MAX_SOURCES = 16;

  private static final Duration INTERVAL = Duration.ofSeconds(3);
  private static final String LINE = "\\P{Cntrl}*";
  private static final String ACCOUNT = "[A-Za-z0-9_][A-Za-z0-9_.@-]*";

  static final ConfigSection SECTION =
      new ConfigSection()
          .describe(
              "template_helper",
              "Where the agent meets the helper that writes the files of templates as root. The"
                  + " defaults match the units of the packages.");

  static final ConfigKey<String> RENDERED_DIR =
      SECTION
          .text("template_helper.rendered_dir", "/run/discovery-rendered")
          .doc(
              "Directory in which the agent leaves rendered content for the helper. Default:"
                  + " /run/discovery-rendered.");

  static final ConfigKey<String> STATE_DIR =
      SECTION
          .text("template_helper.state_dir", "/var/lib/discovery-templates")
          .doc(
              "Directory in which the helper reports the result for each template. Default:"
                  + " /var/lib/discovery-templates.");

  static final ConfigKey<String> SOCKET =
      SECTION
          .text("template_helper.socket", "/run/discovery-templates.socket")
          .doc(
              "Unix socket to which the agent connects to wake the helper. Default:"
                  + " /run/discovery-templates.socket.");

  static final FollowedKey<Entries<Template>> TEMPLATES =
      SECTION.localEntries(
          "templates",
          "Files that follow the catalog: docs/integrate/templates.md.",
          MAX_TEMPLATES,
          TemplateKeys::template,
          (one, other) -> one.path().equals(other.path()) ? "has the same path as" : "");

  private TemplateKeys() {}

  /** Reads one entry; the result is valid only if no problem was added. */
  static Template template(Fields fields) {
    Template read = read(fields);
    if (read.format() == null && OwnContent.problem(read.content().reveal()).isEmpty()) {
      String problem = OwnContent.problemWithMembers(read);
      if (!problem.isEmpty()) {
        fields.refuse(
            "content",
            "cannot be rendered: " + problem,
            "use only the names of its sources and their fields");
      }
    }
    return read;
  }

  private static Template read(Fields fields) {
    String path = fields.text("path", "");
    if (!path.matches("(/(?!\\.\\.?(/|$))[^/\\p{Cntrl}]+)++")) {
      fields.refuse(
          "path",
          "is not the absolute path of a file",
          "write one without . and .., such as /etc/nginx/conf.d/web.conf");
    }
    Format format = fields.has("format") ? word(fields, "format", Format.JSON) : null;
    String content = SecretFields.text(fields, "content").reveal();
    if ((format == null) == content.isEmpty()) {
      fields.refuse(
          "", "needs exactly one of format and content", "write \"format\": \"nginx_upstream\"");
    } else if (format == null && !OwnContent.problem(content).isEmpty()) {
      fields.refuse(
          "content", "is no Mustache template: " + OwnContent.problem(content), "correct it");
    }
    Map<String, Source> sources = sources(fields, format);
    Source own = sources.get(Template.INSTANCES);
    String name = fields.text("name", own == null ? "" : own.name().replaceAll("\\W", "_"));
    if (format != null
        && format.hasName()
        && own != null
        && !name.matches("[A-Za-z][A-Za-z0-9_.-]*")) {
      fields.refuse(
          "name", "is no name for a pool or set", "write a letter, then letters, digits and _");
    }
    Secret options = SecretFields.text(fields, "options");
    if (!options.reveal().matches(LINE)) {
      fields.refuse("options", "has a control character", "write one line");
    }
    List<String> directives = fields.textList("directives");
    if (!directives.stream().allMatch(each -> each.matches(LINE))) {
      fields.refuse("directives", "has a control character", "write each directive as one line");
    }
    return new Template(
        path,
        format,
        Secret.of(content),
        word(fields, "escape", Escape.WORD),
        name,
        options,
        directives,
        sources,
        new Template.Installation(
            shaped(fields, "owner", "root", ACCOUNT, "the name of a user"),
            shaped(fields, "group", "root", ACCOUNT, "the name of a group"),
            shaped(fields, "mode", "0644", "0?[0-7]{3}", "digits such as \"0640\""),
            SecretFields.commandLine(fields, "validate_cmd"),
            SecretFields.commandLine(fields, "reload")),
        fields.duration("interval", INTERVAL));
  }

  private static Map<String, Source> sources(Fields fields, @Nullable Format format) {
    Map<String, Source> sources = new TreeMap<>();
    fields
        .childrenByName("data")
        .forEach(
            (name, each) -> {
              sources.put(name, source(each, List.of(Source.Kind.values()), true));
              each.finish();
            });
    if (!sources.isEmpty() && format != null) {
      fields.refuse("data", "is only for a content", "remove it, or the format");
    }
    if (sources.isEmpty() || fields.has("service") || fields.has("query")) {
      List<Source.Kind> kinds = List.of(Source.Kind.SERVICE, Source.Kind.QUERY);
      sources.put(
          Template.INSTANCES, source(fields, kinds, format == null || format.wantsHealthy()));
    }
    if (sources.size() > MAX_SOURCES
        || !sources.keySet().stream().allMatch(it -> it.matches("\\w+"))) {
      fields.refuse(
          "data",
          "has too many or invalid names",
          "write up to " + MAX_SOURCES + " names of letters, digits and _");
    }
    return sources;
  }

  private static Source source(Fields fields, List<Source.Kind> allowed, boolean healthy) {
    List<Source.Kind> given = allowed.stream().filter(kind -> fields.has(kind.key())).toList();
    if (given.size() != 1) {
      String keys = allowed.stream().map(Source.Kind::key).collect(Collectors.joining(", "));
      fields.refuse("", "needs exactly one of " + keys, "write \"service\": \"web\"");
    }
    Source.Kind kind = given.isEmpty() ? Source.Kind.SERVICE : given.getFirst();
    String name = "";
    if (kind == Source.Kind.NODES) {
      var _ = fields.bool(kind.key(), true);
    } else if (!given.isEmpty()) {
      name = shaped(fields, kind.key(), "", "\\P{Cntrl}+", "a name");
    }
    boolean ofService = kind == Source.Kind.SERVICE;
    Source source =
        new Source(
            kind,
            name,
            fields.text("datacenter", ""),
            ofService ? fields.textList("tags") : List.of(),
            kind.hasInstances() || kind == Source.Kind.NODES ? fields.text("filter", "") : "",
            !ofService || fields.bool("healthy", healthy),
            kind.hasInstances() ? (int) fields.integer("min_instances", 1, 0, 100_000) : 0);
    try {
      var _ = Selection.filter(source);
    } catch (HttpProblem e) {
      fields.refuse("filter", "is invalid: " + e.responseText(), "correct it");
    }
    return source;
  }

  private static String shaped(
      Fields fields, String key, String fallback, String shape, String remedy) {
    String text = fields.text(key, fallback);
    if (!text.matches(shape)) {
      fields.refuse(key, "is invalid", "write " + remedy);
    }
    return text;
  }

  private static <E extends Enum<E>> E word(Fields fields, String key, E fallback) {
    List<E> all = List.of(fallback.getDeclaringClass().getEnumConstants());
    String text = fields.text(key, fallback.name());
    for (E each : all) {
      if (each.name().equalsIgnoreCase(text)) {
        return each;
      }
    }
    String words = all.stream().map(Enum::name).collect(Collectors.joining(", "));
    fields.refuse(key, "is unknown", "write one of " + words.toLowerCase(Locale.ROOT));
    return fallback;
  }
}
