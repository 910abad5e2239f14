package io.discovery.watches;

import io.discovery.acl.Credential;
import io.discovery.config.schema.ConfigSection;
import io.discovery.config.schema.FollowedKey;
import io.discovery.document.Fields;
import io.discovery.document.Problem;
import io.discovery.document.Problems;
import io.discovery.document.SecretFields;
import io.discovery.document.Value;
import io.discovery.document.secret.CommandLine;
import io.discovery.document.secret.Headers;
import io.discovery.document.secret.Secret;
import io.discovery.document.url.HttpUrl;
import io.discovery.localstate.definition.DefinitionPermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The key {@code watches}. An instance reads one watch. */
public final class WatchKeys {
  static final String KEY = "watches";

  public static final ConfigSection SECTION = new ConfigSection();

  public static final FollowedKey<Set<Watch>> WATCHES =
      SECTION.follow(
          KEY,
          "Handlers that run when something changes. See docs/integrate/watches.md.",
          _ -> new WatchFiles());

  /** As in Consul, for requests. */
  private static final Duration HTTP_TIMEOUT = Duration.ofSeconds(10);

  private static final Duration SCRIPT_TIMEOUT = Duration.ofSeconds(30);

  /** A handler that takes longer should start a systemd unit. */
  private static final Duration MAX_TIMEOUT = Duration.ofHours(1);

  /** Methods with which the JDK's plain connection can send a body. */
  private static final Set<String> METHODS = Set.of("POST", "PUT");

  private final Fields fields;
  private final DefinitionPermissions trust;

  private WatchKeys(Fields fields, DefinitionPermissions trust) {
    this.fields = fields;
    this.trust = trust;
  }

  /**
   * The entry at one place of a file.
   *
   * @param place such as {@code watches[0]}; {@code watches} if the value is not a list
   * @param watch empty if it is refused
   * @param problems why it is refused
   */
  record Entry(String place, Optional<Watch> watch, List<Problem> problems) {}

  /** Reads the watches of a document, each separately. */
  static List<Entry> readAll(String source, Value.Obj top, DefinitionPermissions trust) {
    Problems ofList = new Problems(source);
    Fields fields = Fields.of(top, ofList);
    // Also reports a value that is not a list, and entries that are not objects.
    boolean any = !fields.children(KEY).isEmpty();
    List<Entry> entries = new ArrayList<>();
    if (any && fields.raw(KEY) instanceof Value.Arr list) {
      for (int i = 0; i < list.items().size(); i++) {
        String place = KEY + "[" + i + "]";
        if (list.items().get(i) instanceof Value.Obj object) {
          Problems problems = new Problems(source);
          Fields watch = Fields.of(object, place, problems);
          entries.add(new Entry(place, new WatchKeys(watch, trust).read(), problems.all()));
        }
      }
    }
    ofList
        .all()
        .forEach(each -> entries.add(new Entry(each.key(), Optional.empty(), List.of(each))));
    return entries;
  }

  private Optional<Watch> read() {
    WatchQuery view = view();
    Watch.Handler handler = handler();
    Watch.Scope scope =
        switch (fields.text("scope", "agent")) {
          case "agent" -> Watch.Scope.AGENT;
          case "cluster" -> Watch.Scope.CLUSTER;
          default -> {
            fields.refuse("scope", "is neither \"agent\" nor \"cluster\"", "write one of them");
            yield Watch.Scope.AGENT;
          }
        };
    Credential.Token token = new Credential.Token(SecretFields.text(fields, "token").reveal());
    fields.finish();
    return view == null || handler == null || !fields.problems().none()
        ? Optional.empty()
        : Optional.of(new Watch(view, handler, scope, token));
  }

  private @Nullable WatchQuery view() {
    Map<String, List<String>> given = new LinkedHashMap<>();
    for (String name : WatchQuery.parameters()) {
      if (!fields.has(name)) {
        continue;
      }
      given.put(
          name,
          switch (name) {
            case "stale", "passingonly" -> fields.bool(name, false) ? List.of("true") : List.of();
            case "tag" ->
                fields.raw(name) instanceof Value.Arr
                    ? fields.textList(name)
                    : List.of(fields.text(name, ""));
            default -> List.of(fields.text(name, ""));
          });
    }
    try {
      return WatchQuery.of(fields.text("type", ""), given);
    } catch (WatchQuery.InvalidWatch e) {
      fields.refuse("", e.diagnosis.cause(), e.diagnosis.remedy());
      return null;
    }
  }

  private Watch.@Nullable Handler handler() {
    CommandLine args = SecretFields.commandLine(fields, "args");
    Secret shell = SecretFields.text(fields, "handler");
    String type = fields.text("handler_type", "script");
    Fields http = fields.child("http_handler_config");
    if (type.equals("http") && http != null) {
      return http(http);
    }
    if (!type.equals("script") && !type.equals("http")) {
      fields.refuse("handler_type", "is neither \"script\" nor \"http\"", "write one of them");
    } else if (type.equals("http")) {
      fields.refuse(
          "handler_type",
          "needs http_handler_config",
          "add \"http_handler_config\": {\"path\": \"http://…\"}");
    } else if (args.isEmpty() == shell.isEmpty()) {
      fields.refuse(
          "",
          "needs exactly one of \"args\" and \"handler\"",
          "write \"args\": [\"/path/to/program\"]");
    } else {
      if (!trust.commands()) {
        fields.refuse(args.isEmpty() ? "handler" : "args", trust.reason(), trust.remedy());
      }
      CommandLine command = args.isEmpty() ? CommandLine.of("/bin/sh", "-c", shell.reveal()) : args;
      return new Watch.Handler.Script(command, timeout(fields, SCRIPT_TIMEOUT));
    }
    return null;
  }

  private static Watch.@Nullable Handler http(Fields http) {
    HttpUrl url =
        SecretFields.url(http, "path", "a URL such as http://127.0.0.1:8080/changed").orElse(null);
    String method = http.text("method", "POST");
    if (!METHODS.contains(method)) {
      http.refuse("method", "is not an HTTP method that a handler can use", "write POST or PUT");
    }
    Headers header = SecretFields.headers(http, "header");
    Duration timeout = timeout(http, HTTP_TIMEOUT);
    boolean skipVerify = http.bool("tls_skip_verify", false);
    return url == null ? null : new Watch.Handler.Http(url, method, header, timeout, skipVerify);
  }

  private static Duration timeout(Fields of, Duration fallback) {
    Duration timeout = of.duration("timeout", fallback);
    if (timeout.isZero() || timeout.compareTo(MAX_TIMEOUT) > 0) {
      of.refuse(
          "timeout",
          "must be more than 0 and at most 1h",
          "write a duration such as 30s; for longer work, let the handler start a systemd unit");
    }
    return timeout;
  }
}
