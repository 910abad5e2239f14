package io.discovery.acceptance.differential;

import io.discovery.acceptance.Recursor;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.xbill.DNS.Message;

/**
 * DNS questions, and the catalogs that answer them. A datagram has a random part of a long answer,
 * so the responses over TCP are compared, and then how each server's datagram differs from that.
 */
final class DnsCases implements Cases {
  private static final int CATALOGS = 100;

  /** A service has at most six aliases, so one of them is missed once in 10^23 cases. */
  private static final int MAX_ATTEMPTS = 300;

  private final Recursor recursor = new Recursor(DnsCatalog.OUTSIDE);
  private final Map<Integer, DnsCatalog> registered = new HashMap<>();

  private interface Request {
    Message send() throws IOException;
  }

  @Override
  public String configuration() {
    return """
    {"alt_domain": "alt", "recursors": ["%s"],
     "dns_config": {"node_ttl": "7s", "soa": {"min_ttl": 2},
                    "service_ttl": {"*": "3s", "web*": "9s", "web1": "11s"}}}
    """
        .formatted(recursor.address());
  }

  @Override
  public void prepare(Peers peers) throws IOException {
    DnsCatalog.registerTargets(peers);
    // Names such as lan.node exist through any catalog, whichever cases have run before.
    catalog(peers, 0);
  }

  @Override
  public void run(Peers peers, Case current) throws IOException {
    DnsCatalog catalog = catalog(peers, current.random().nextInt(CATALOGS));
    Message query = new DnsQuestions(current, catalog).query();
    DnsExchange toConsul = new DnsExchange(peers.consul().dnsPort(), query);
    DnsExchange toUs = new DnsExchange(peers.ours().dnsPort(), query);
    Message consul = toConsul.overTcpUnlessSkipped();
    if (consul == null) {
      current.input(toUs.overTcp().toString());
      current.compare("response", "none", "present");
      return;
    }
    Message ours = withAliasOf(consul, toUs::overTcp);
    if (new DnsComparison(current, query, consul, ours).compare()) {
      current.compare(
          "datagram",
          DnsComparison.datagram(query, withAliasOf(consul, toConsul::overUdp), consul),
          DnsComparison.datagram(query, withAliasOf(ours, toUs::overUdp), ours));
    }
  }

  private DnsCatalog catalog(Peers peers, int number) throws IOException {
    DnsCatalog catalog = registered.get(number);
    if (catalog == null) {
      catalog = new DnsCatalog(number);
      catalog.register(peers);
      registered.put(number, catalog);
    }
    return catalog;
  }

  /** Both servers answer with a random one of a service's aliases, so this asks for the same. */
  private static Message withAliasOf(Message other, Request request) throws IOException {
    String wanted = DnsComparison.alias(other);
    Message response = request.send();
    for (int i = 1; i < MAX_ATTEMPTS && !wanted.isEmpty(); i++) {
      String found = DnsComparison.alias(response);
      if (found.isEmpty() || found.equals(wanted)) {
        break;
      }
      response = request.send();
    }
    return response;
  }

  @Override
  public void close() {
    recursor.close();
  }
}
