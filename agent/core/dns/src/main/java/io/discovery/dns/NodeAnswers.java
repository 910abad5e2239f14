package io.discovery.dns;

import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.dns.wire.RecordData;
import io.discovery.dns.wire.RecordType;
import io.discovery.dns.wire.ResourceRecord;
import io.discovery.dns.wire.ResponseCode;
import io.discovery.dns.wire.WireName;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Answers for nodes. The health of a node does not matter, because its address stays the same. */
final class NodeAnswers {
  /** The value of a meta key with this prefix is returned without its key. */
  private static final String VERBATIM = "rfc1035-";

  private final DnsSettings settings;
  private final Aliases aliases;
  private final EmptyNonTerminals branches = new EmptyNonTerminals();

  NodeAnswers(DnsSettings settings, Aliases aliases) {
    this.settings = settings;
    this.aliases = aliases;
  }

  Answer answer(Question question, QueryName.Node name) {
    Registry registry = question.registry();
    String folded = FoldedNames.fold(name.node());
    NodeEntry entry = registry.nodes().get(folded);
    if (entry == null) {
      AnswerDependencies dependencies =
          new AnswerDependencies.OfAllNodes(registry.nodesIndex(), folded);
      return branches.has(registry, folded)
          ? Answer.of(List.of(), dependencies)
          : Answer.empty(ResponseCode.NXDOMAIN, dependencies);
    }
    Node node = entry.node().value();
    AnswerDependencies dependencies = new AnswerDependencies.OfNode(folded, entry.node());
    Endpoint endpoint = Endpoint.of(node, settings.usesWan(name.datacenter()));
    List<Answer.Choice> choices = new ArrayList<>();
    for (InetAddress address : endpoint.addresses()) {
      RecordData.Address data = new RecordData.Address(address);
      if (RecordType.matches(question.type(), data.type())) {
        choices.add(choice(question, data));
      }
    }
    WireName alias = endpoint.alias();
    if (alias != null
        && !alias.equals(question.name())
        && choices.isEmpty()
        && (endpoint.addresses().isEmpty() || Aliases.replaceMissing(question.type()))
        && (question.type() != RecordType.TXT || node.meta().isEmpty())) {
      return aliases.answer(question, List.of(choice(question, new RecordData.Cname(alias))));
    }
    if (RecordType.matches(question.type(), RecordType.TXT)) {
      for (Map.Entry<String, String> meta : node.meta().entrySet()) {
        choices.add(choice(question, text(meta)));
      }
    }
    return Answer.of(choices, dependencies);
  }

  private Answer.Choice choice(Question question, RecordData data) {
    return new Answer.Choice(new ResourceRecord(question.name(), settings.nodeTtlSeconds(), data));
  }

  /** A node's meta as {@code key=value}, quoted as in RFC 1464. */
  private static RecordData text(Map.Entry<String, String> meta) {
    String key = meta.getKey();
    if (key.toLowerCase(Locale.ROOT).startsWith(VERBATIM)) {
      return new RecordData.Txt(meta.getValue());
    }
    return new RecordData.Txt(quotedKey(key) + "=" + meta.getValue().replace("`", "``"));
  }

  private static String quotedKey(String key) {
    int start = 0;
    int end = key.length();
    while (start < end && key.charAt(start) == ' ') {
      start++;
    }
    while (end > start && key.charAt(end - 1) == ' ') {
      end--;
    }
    String inner = key.substring(start, end).replace("`", "``").replace("=", "`=");
    return "` ".repeat(start) + inner + "` ".repeat(key.length() - end);
  }

  /** The full name of a node with its datacenter; null if it is not a valid DNS name. */
  static @Nullable WireName name(Node node, Zone zone, String datacenter) {
    return WireName.below(node.name() + ".node." + datacenter, zone.apex());
  }
}
