package io.discovery.acceptance.differential;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.xbill.DNS.CNAMERecord;
import org.xbill.DNS.ClientSubnetOption;
import org.xbill.DNS.DClass;
import org.xbill.DNS.EDNSOption;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/**
 * Compares two responses. Sections are sets, without regard to the case of names. If the response
 * code or the presence of an alias differs, what follows from that is not reported again.
 */
record DnsComparison(Case current, Message query, Message consul, Message ours) {
  private static final int MIN_UDP = 512;
  private static final List<Integer> SECTIONS =
      List.of(Section.ANSWER, Section.AUTHORITY, Section.ADDITIONAL);

  /** Returns whether the response codes are equal. */
  boolean compare() {
    if (!same("rcode", message -> Rcode.string(message.getRcode()))) {
      return false;
    }
    same("id", message -> "" + message.getHeader().getID());
    same("opcode", message -> "" + message.getHeader().getOpcode());
    same("flags", message -> message.getHeader().printFlags().strip());
    same("question", message -> shown(message.getQuestion() == null ? "" : question(message)));
    if (same("OPT", message -> message.getOPT() == null ? "none" : "present")
        && ours.getOPT() != null) {
      same("OPT size", message -> "" + message.getOPT().getPayloadSize());
      same("OPT flags", message -> "" + message.getOPT().getFlags());
      same("OPT subnet", message -> subnet(message.getOPT(), false));
      same("OPT scope", message -> subnet(message.getOPT(), true));
    }
    if (same("alias", message -> alias(message).isEmpty() ? "none" : "present")) {
      sections();
    }
    return true;
  }

  private static String question(Message message) {
    return message.getQuestion().toString();
  }

  private static String subnet(OPTRecord edns, boolean scope) {
    List<EDNSOption> found = edns.getOptions(EDNSOption.Code.CLIENT_SUBNET);
    if (found.isEmpty() || !(found.getFirst() instanceof ClientSubnetOption subnet)) {
      return "none";
    }
    return scope
        ? "" + subnet.getScopePrefixLength()
        : subnet.getAddress().getHostAddress() + "/" + subnet.getSourcePrefixLength();
  }

  private void sections() {
    int asked = query.getQuestion() == null ? Type.ANY : query.getQuestion().getType();
    Predicate<Record> requested =
        each -> asked == Type.ANY || each.getType() == asked || each.getType() == Type.CNAME;
    records("answer of another type", Section.ANSWER, requested.negate());
    for (int section : SECTIONS) {
      Set<Integer> types = new TreeSet<>();
      consul.getSection(section).forEach(each -> types.add(each.getType()));
      ours.getSection(section).forEach(each -> types.add(each.getType()));
      types.remove(Type.OPT);
      for (int type : types) {
        records(
            List.of("answer ", "authority ", "additional ").get(section - 1) + Type.string(type),
            section,
            each -> each.getType() == type && (section != Section.ANSWER || requested.test(each)));
      }
    }
    if (!consul.getSection(Section.ANSWER).isEmpty()
        && !ours.getSection(Section.ANSWER).isEmpty()) {
      same("TTL", message -> "" + message.getSection(Section.ANSWER).getFirst().getTTL());
    }
  }

  /** Reports the records that only one of the two has. */
  private void records(String part, int section, Predicate<Record> which) {
    Set<String> first = lines(consul, section, which);
    Set<String> second = lines(ours, section, which);
    if (!first.equals(second)) {
      // The second domain is reported once, not in each record.
      Set<String> consuls = inFirstDomain(first);
      Set<String> own = inFirstDomain(second);
      if (consuls.equals(own)) {
        current.compare("domain of names", domain(first), domain(second));
      } else {
        current.compare(part, without(consuls, own), without(own, consuls));
      }
    }
  }

  private static Set<String> inFirstDomain(Set<String> lines) {
    return lines.stream()
        .map(line -> line.replaceAll("\\balt\\.", "consul."))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static String domain(Set<String> lines) {
    return lines.stream().anyMatch(line -> line.contains("consul.")) ? "domain" : "alt_domain";
  }

  private static String without(Set<String> all, Set<String> others) {
    return shown(all.stream().filter(l -> !others.contains(l)).collect(Collectors.joining(", ")));
  }

  private static String shown(String text) {
    return text.isEmpty() ? "none" : text;
  }

  private boolean same(String part, Function<Message, String> value) {
    current.compare(part, value.apply(consul), value.apply(ours));
    return value.apply(consul).equals(value.apply(ours));
  }

  private static Set<String> lines(Message message, int section, Predicate<Record> which) {
    return message.getSection(section).stream()
        .filter(which)
        .map(DnsComparison::line)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static String line(Record record) {
    String data = record.rdataToString();
    if (record instanceof SOARecord soa) {
      data = data.replaceFirst(" " + soa.getSerial() + " ", " ") + " TTL " + soa.getTTL();
    } else if (record.getType() == Type.TSIG) {
      data = "";
    }
    return String.join(
        " ",
        record.getName().canonicalize().toString(),
        DClass.string(record.getDClass()),
        Type.string(record.getType()),
        record.getType() == Type.TXT ? data : data.toLowerCase(Locale.ROOT));
  }

  /** The target of the alias with which an answer begins, or empty. */
  static String alias(Message message) {
    List<Record> answer = message.getSection(Section.ANSWER);
    return !answer.isEmpty() && answer.getFirst() instanceof CNAMERecord alias
        ? alias.getTarget().canonicalize().toString()
        : "";
  }

  /** Describes a server's datagram by how it differs from its own response over TCP. */
  static String datagram(Message query, Message udp, Message tcp) {
    int accepted = query.getOPT() == null ? 0 : query.getOPT().getPayloadSize();
    if (udp.numBytes() > Math.max(MIN_UDP, accepted)) {
      return "too long";
    }
    boolean truncated = udp.getHeader().getFlag(Flags.TC);
    String result = truncated ? "truncated" : "complete";
    for (int section : SECTIONS) {
      Set<String> part = lines(udp, section, _ -> true);
      Set<String> all = lines(tcp, section, _ -> true);
      if (udp.getRcode() != tcp.getRcode() || !all.containsAll(part)) {
        return "other records";
      }
      if (result.equals("complete") && part.size() < all.size()) {
        result = section == Section.ADDITIONAL ? "fewer additional records" : "fewer answers";
      }
    }
    return result;
  }
}
