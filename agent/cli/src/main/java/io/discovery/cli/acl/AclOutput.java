package io.discovery.cli.acl;

import io.discovery.command.JsonValues;
import io.discovery.command.TerminalText;
import io.discovery.document.Value;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Prints tokens, policies and roles in Consul's layout, which scripts parse. */
final class AclOutput {
  private static final int LABEL_WIDTH = 14;
  private static final int TOKEN_LABEL_WIDTH = 18;
  private static final String INDENT = "   ";

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  @Option(names = "-meta", description = "Also prints the hash and the Raft indexes.")
  private boolean meta;

  private boolean json;
  private int width = LABEL_WIDTH;
  private String indent = "";

  /** Checked before the request: the secret of a new token cannot be printed a second time. */
  @Option(names = "-format", paramLabel = "<format>", description = "pretty (default) or json.")
  void format(String format) {
    json = format.equals("json");
    if (!json && !format.equals("pretty")) {
      throw new ParameterException(
          spec.commandLine(), "-format " + format + " is unknown; write pretty or json.");
    }
  }

  void token(Value token) {
    print(
        token,
        () -> {
          tokenFields(token);
          line("");
        });
  }

  void tokens(Value list) {
    print(list, () -> JsonValues.items(list).forEach(this::token));
  }

  void policy(Value policy) {
    print(
        policy,
        () -> {
          namedFields(policy, AclKind.POLICY);
          line("Rules:");
          line(JsonValues.text(policy, "Rules").replace("\r\n", "\n"));
        });
  }

  void role(Value role) {
    print(
        role,
        () -> {
          namedFields(role, AclKind.ROLE);
          line("");
        });
  }

  /** Prints a list of policies or roles. */
  void named(AclKind kind, Value list) {
    print(
        list,
        () -> {
          for (Value each : JsonValues.items(list)) {
            line(JsonValues.text(each, "Name") + ":");
            indent = INDENT;
            namedFields(each, kind);
            indent = "";
          }
          line("");
        });
  }

  private void print(Value value, Runnable pretty) {
    if (json) {
      line(JsonValues.indented(value));
    } else {
      pretty.run();
    }
  }

  private void tokenFields(Value token) {
    width = TOKEN_LABEL_WIDTH;
    optionalFields(token, "AccessorID", "SecretID", "Description", "Local");
    time("Create Time", JsonValues.text(token, "CreateTime"));
    time("Expiration Time", JsonValues.text(token, "ExpirationTime"));
    if (JsonValues.member(token, "SecretID") == null) {
      field("Legacy", "false");
    }
    metaAndLinks(token);
  }

  private void namedFields(Value value, AclKind kind) {
    optionalFields(value, "ID");
    if (indent.isEmpty()) {
      optionalFields(value, "Name");
    }
    optionalFields(value, "Description");
    if (kind == AclKind.POLICY) {
      field("Datacenters", joined(JsonValues.member(value, "Datacenters"), ""));
      optionalFields(value, "File");
      JsonValues.members(JsonValues.member(value, "Certificates"))
          .forEach((key, names) -> field(key, joined(names, "")));
    }
    metaAndLinks(value);
  }

  private void metaAndLinks(Value value) {
    if (meta) {
      field(
          "Hash",
          HexFormat.of().formatHex(Base64.getDecoder().decode(JsonValues.text(value, "Hash"))));
      field("Create Index", JsonValues.text(value, "CreateIndex"));
      field("Modify Index", JsonValues.text(value, "ModifyIndex"));
    }
    Function<Value, String> link =
        each -> JsonValues.text(each, "ID") + " - " + JsonValues.text(each, "Name");
    section(value, "Policies", link);
    section(value, "Roles", link);
    section(
        value,
        "Service Identities",
        each ->
            "%s (Datacenters: %s)"
                .formatted(
                    JsonValues.text(each, "ServiceName"),
                    joined(JsonValues.member(each, "Datacenters"), "all")));
    section(
        value,
        "Node Identities",
        each ->
            "%s (Datacenter: %s)"
                .formatted(JsonValues.text(each, "NodeName"), JsonValues.text(each, "Datacenter")));
  }

  private void section(Value value, String heading, Function<Value, String> format) {
    List<Value> items = JsonValues.items(JsonValues.member(value, heading.replace(" ", "")));
    if (!items.isEmpty()) {
      line(heading + ":");
      items.forEach(each -> line(INDENT + format.apply(each)));
    }
  }

  private static String joined(@Nullable Value list, String ifEmpty) {
    List<String> texts =
        JsonValues.items(list).stream().map(each -> JsonValues.text(each)).toList();
    return texts.isEmpty() ? ifEmpty : String.join(", ", texts);
  }

  /** Prints a time as Go does. */
  private void time(String label, String rfc3339) {
    if (!rfc3339.isEmpty()) {
      OffsetDateTime utc = OffsetDateTime.parse(rfc3339).withOffsetSameInstant(ZoneOffset.UTC);
      field(
          label,
          DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(utc).replace('T', ' ') + " +0000 UTC");
    }
  }

  private void optionalFields(Value value, String... keys) {
    for (String key : keys) {
      if (JsonValues.member(value, key) != null) {
        field(key, JsonValues.text(value, key));
      }
    }
  }

  private void field(String label, String text) {
    line(label + ":" + " ".repeat(Math.max(1, width - label.length() - 1)) + text);
  }

  private void line(String text) {
    spec.commandLine().getOut().println(indent + TerminalText.of(text));
  }
}
