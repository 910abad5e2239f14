package io.discovery.templates;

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
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The keys {@code templates} and {@code template_helper}. */
final class TemplateKeys {
  private static final int MAX_TEMPLATES = 256;

  /** The sources of a datacenter are sent in one URL. */
  static final int MAX_SOURCES = 16;

  private static final Duration INTERVAL = Duration.ofSeconds(3);

  /** Keeps a service from taking the name of a pool that is configured elsewhere. */
  private static final String POOL_PREFIX = "svc-";

  private static final String TABLE = "((inet|ip|ip6|bridge|netdev) [A-Za-z][A-Za-z0-9_-]*)?";
  private static final String LINE = "\\P{Cntrl}*";
  private static final String ACCOUNT = "[A-Za-z0-9_][A-Za-z0-9_.@-]*";

  static final ConfigSection SECTION =
      new ConfigSection()
          .describe(
              "template_helper",
              "Paths that the agent shares with the template helper (discovery-templates), which"
                  + " writes rendered templates as root. The defaults match the packaged systemd"
                  + " units.");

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
      SECTION.entries(
          ConfigSection.Readers.AGENTS_AND_HELPER,
          "templates",
          "Files that are rendered from the catalog and kept up to date."
              + " See docs/integrate/templates.md.",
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
            "in {{…}} tags, use only the template's sources and their fields;"
                + " docs/integrate/templates.md lists the fields and their equivalents in"
                + " consul-template");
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
          "write a full path such as /etc/nginx/conf.d/web.conf, with no \".\" or \"..\""
              + " components");
    }
    Format format = fields.has("format") ? word(fields, "format", Format.JSON) : null;
    String content = SecretFields.text(fields, "content").reveal();
    if ((format == null) == content.isEmpty()) {
      fields.refuse(
          "",
          "needs exactly one of \"format\" and \"content\"",
          "for example, write \"format\": \"nginx_upstream\"");
    } else if (format == null && !OwnContent.problem(content).isEmpty()) {
      fields.refuse(
          "content",
          "is not a valid Mustache template: " + OwnContent.problem(content),
          "correct it");
    }
    Map<String, Source> sources = SourceKeys.read(fields, format);
    String name = name(fields, format, sources.get(Template.INSTANCES));
    Secret options = SecretFields.text(fields, "options");
    if (!options.reveal().matches(LINE)) {
      fields.refuse("options", "has a control character", "write one line");
    }
    // A directive may have a password, as HAProxy's "stats auth" does.
    SecretFields.hide(fields, "directives");
    List<String> directives = fields.textList("directives");
    if (!directives.stream().allMatch(each -> each.matches(LINE))) {
      fields.refuse("directives", "has a control character", "write each directive as one line");
    }
    return new Template(
        path,
        format,
        Secret.of(content),
        fields.has("escape") ? word(fields, "escape", Escape.WORD) : null,
        name,
        format == Format.NFTABLES_SET
            ? shaped(
                fields,
                "table",
                "",
                TABLE,
                "the nftables family and the table name, such as \"inet filter\"")
            : "",
        options,
        directives,
        sources,
        installation(fields, options, sources),
        fields.duration("interval", INTERVAL));
  }

  private static Template.Installation installation(
      Fields fields, Secret options, Map<String, Source> sources) {
    boolean secret =
        !options.reveal().isEmpty()
            || sources.values().stream()
                .anyMatch(it -> it.kind() == Source.Kind.KEY || it.kind() == Source.Kind.PREFIX);
    return new Template.Installation(
        shaped(fields, "owner", "root", ACCOUNT, "the name of a user"),
        shaped(fields, "group", "root", ACCOUNT, "the name of a group"),
        shaped(fields, "mode", secret ? "0640" : "0644", "0?[0-7]{3}", "digits such as \"0640\""),
        SecretFields.commandLine(fields, "validate_cmd"),
        SecretFields.commandLine(fields, "reload"));
  }

  private static String name(Fields fields, @Nullable Format format, @Nullable Source own) {
    if (format == null || own == null) {
      return fields.text("name", "");
    }
    boolean many = own.kind() == Source.Kind.SERVICES && format.hasPools();
    String name = fields.text("name", many ? POOL_PREFIX : own.name().replaceAll("\\W", "_"));
    if (format.hasName() && !name.matches("[A-Za-z][A-Za-z0-9_.-]*")) {
      fields.refuse(
          "name",
          "is not a valid name for a pool or set",
          "write a letter, then letters, digits and underscores");
    }
    return name;
  }

  static String shaped(Fields fields, String key, String fallback, String shape, String remedy) {
    String text = fields.text(key, fallback);
    if (!text.matches(shape)) {
      fields.refuse(key, "is invalid", "write " + remedy);
    }
    return text;
  }

  static <E extends Enum<E>> E word(Fields fields, String key, E fallback) {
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
