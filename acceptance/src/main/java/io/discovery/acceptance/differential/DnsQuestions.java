package io.discovery.acceptance.differential;

import io.discovery.acceptance.differential.DnsCatalog.Subject;
import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import org.xbill.DNS.ClientSubnetOption;
import org.xbill.DNS.CookieOption;
import org.xbill.DNS.DClass;
import org.xbill.DNS.EDNSOption;
import org.xbill.DNS.ExtendedFlags;
import org.xbill.DNS.Flags;
import org.xbill.DNS.GenericEDNSOption;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.ReverseMap;
import org.xbill.DNS.Section;
import org.xbill.DNS.TSIG;
import org.xbill.DNS.Type;

/** Generates one query about a catalog, and notes its traits. */
final class DnsQuestions {
  private static final String FOREIGN = "a name outside the domain";

  private final Case current;
  private final DnsCatalog catalog;
  private String type;

  DnsQuestions(Case current, DnsCatalog catalog) {
    this.current = current;
    this.catalog = catalog;
    type =
        current.chance(85)
            ? current.oneOf("A", "A", "AAAA", "SRV", "SRV", "ANY")
            : current.oneOf("TXT", "TXT", "CNAME", "MX", "PTR", "SOA", "NS", "HTTPS", "TYPE65280");
  }

  Message query() throws IOException {
    String name = name();
    if (current.chance(15)) {
      name = withRandomCase(name);
    }
    current.request("DNS " + type);
    int questionClass = DClass.IN;
    if (current.chance(2)) {
      questionClass = current.oneOf(List.of(DClass.ANY, DClass.CH, DClass.HS, DClass.NONE));
      current.trait("class " + DClass.string(questionClass));
    }
    Record question = Record.newRecord(Name.fromString(name), Type.value(type), questionClass);
    Message query = new Message(1 + current.random().nextInt(65_535));
    int questions = current.chance(1) ? current.oneOf(List.of(0, 2)) : 1;
    for (int i = 0; i < questions; i++) {
      query.addRecord(question, Section.QUESTION);
    }
    if (questions != 1) {
      current.trait("no question or two");
    }
    header(query, name);
    if (current.chance(60)) {
      query.addRecord(edns(), Section.ADDITIONAL);
    }
    if (current.chance(1)) {
      current.trait("an unknown TSIG key");
      new TSIG(TSIG.HMAC_SHA256, Name.fromString("key."), new byte[32]).apply(query, null);
    }
    current.input(questions + " × " + question.toString().replace('\t', ' '));
    current.input(query.getHeader() + " " + query.getSection(Section.ADDITIONAL));
    return query;
  }

  private void header(Message query, String name) {
    if (current.chance(90)) {
      query.getHeader().setFlag(Flags.RD);
    } else if (!name.matches("(?i)(.*\\.)?(consul|alt)\\.")) {
      current.trait("another domain without RD");
    }
    for (int flag : List.of(Flags.CD, Flags.AD)) {
      if (current.chance(15)) {
        query.getHeader().setFlag(flag);
      }
    }
    if (current.chance(2)) {
      int opcode =
          current.oneOf(List.of(Opcode.IQUERY, Opcode.STATUS, Opcode.NOTIFY, Opcode.UPDATE, 9));
      query.getHeader().setOpcode(opcode);
      current.trait("opcode " + Opcode.string(opcode));
    }
  }

  private OPTRecord edns() {
    List<EDNSOption> options = new ArrayList<>();
    if (current.chance(20)) {
      options.add(new CookieOption(new byte[8]));
    }
    if (current.chance(20)) {
      String subnet = current.oneOf("10.0.0.0/24", "10.1.0.1/32", "0.0.0.0/0", "fd00::/56");
      String[] parts = subnet.split("/", -1);
      options.add(
          new ClientSubnetOption(Integer.parseInt(parts[1]), InetAddress.ofLiteral(parts[0])));
    }
    if (current.chance(5)) {
      options.add(new GenericEDNSOption(65_100, new byte[3]));
    }
    int version = current.chance(1) ? 1 : 0;
    current.trait("EDNS version " + version);
    int size = current.oneOf(List.of(0, 512, 700, 1232, 1232, 4096, 8192, 65_535));
    return new OPTRecord(size, 0, version, current.chance(15) ? ExtendedFlags.DO : 0, options);
  }

  private String name() {
    int kind = current.random().nextInt(100);
    if (kind < 45) {
      return service();
    } else if (kind < 65) {
      current.trait("a node");
      return subject(catalog.nodes) + ".node" + suffix();
    } else if (kind < 77) {
      current.trait("a prepared query");
      String query = subject(catalog.queries);
      if (current.chance(5)) {
        current.trait("a prepared query as in RFC 2782");
        query = "_" + query + "._tcp";
      }
      return query + ".query" + suffix();
    } else if (kind < 82) {
      return address();
    } else if (kind < 90) {
      return reverse();
    } else if (kind < 95) {
      return irregular();
    }
    current.trait(FOREIGN);
    String label = current.oneOf("db", "www", "many", "missing", "servfail", "refused");
    if (label.equals("servfail") || label.equals("refused")) {
      current.trait("an error of the recursor");
    }
    return current.chance(90)
        ? label + ".example.test."
        : current.oneOf(".", "notconsul.", "arpa.");
  }

  private String service() {
    current.trait("a service");
    String service = subject(catalog.services);
    String tag = current.chance(90) ? current.oneOf(DnsCatalog.TAGS) : "none";
    if (current.chance(75)) {
      return (current.chance(25) ? tag + "." : "") + service + ".service" + suffix();
    }
    String protocol = current.chance(60) ? "tcp" : tag;
    current.trait("_" + protocol);
    return "_" + service + "._" + protocol + (current.chance(70) ? ".service" : "") + suffix();
  }

  private String subject(List<Subject> all) {
    if (current.chance(5)) {
      current.trait("a name that does not exist");
      return "none";
    }
    Subject subject = current.oneOf(all);
    subject.traits().forEach(current::trait);
    catalog.about(subject.name()).forEach(current::input);
    return subject.name();
  }

  private String suffix() {
    String datacenter = current.chance(70) ? "" : ".home";
    if (current.chance(4)) {
      datacenter = current.oneOf(".elsewhere", ".home.home");
      current.trait("a name that does not exist");
    }
    return datacenter + (current.chance(90) ? ".consul." : ".alt.");
  }

  private String address() {
    current.trait("addr");
    InetAddress address = InetAddress.ofLiteral(current.oneOf(catalog.addresses).name());
    String digits = HexFormat.of().formatHex(address.getAddress());
    if (current.chance(15)) {
      current.trait("a name that does not exist");
      digits = current.oneOf("0a00", "0a0000010", "0a00000g", "x.0a000001");
    }
    return digits + ".addr" + suffix();
  }

  private String reverse() {
    current.trait("a reverse name");
    type = current.chance(85) ? "PTR" : type;
    if (current.chance(15)) {
      current.trait(FOREIGN);
      return current.oneOf("1.2.0.192", "9.2.0.192", "99.2.0.192", "0.10", "01.0.0.10")
          + ".in-addr.arpa.";
    }
    Subject address = current.oneOf(catalog.addresses);
    address.traits().forEach(current::trait);
    return ReverseMap.fromAddress(InetAddress.ofLiteral(address.name())).toString();
  }

  private String irregular() {
    String name;
    if (current.chance(40)) {
      current.trait("the domain");
      type = current.oneOf("SOA", "NS", "A", "ANY", "AXFR", "IXFR");
      name = "";
    } else if (current.chance(50)) {
      current.trait("a name with names below it");
      name =
          current.oneOf(
              "service.", "node.home.", "home.", "query.", "addr.", "lan.node.", "_tcp.query.");
    } else if (current.chance(20)) {
      current.trait("ns.DOMAIN");
      name = "ns.";
    } else {
      current.trait("a name that does not exist");
      name = current.oneOf("web.", "a.b.", "pair.connect.", "pair.ingress.", "*.service.");
    }
    return name + current.oneOf("consul.", "consul.", "alt.");
  }

  private String withRandomCase(String name) {
    StringBuilder text = new StringBuilder();
    for (String letter : name.split("", -1)) {
      text.append(
          current.chance(50) ? letter.toUpperCase(Locale.ROOT) : letter.toLowerCase(Locale.ROOT));
    }
    return text.toString();
  }
}
