package io.discovery.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.api.filter.Filter;
import io.discovery.api.filter.FilterException;
import io.discovery.api.model.CatalogJson.HealthJson;
import io.discovery.doctor.firewall.IptablesRules;
import io.discovery.doctor.firewall.NftRules;
import io.discovery.doctor.firewall.Packet;
import io.discovery.doctor.firewall.Ruleset;
import io.discovery.document.DocumentException;
import io.discovery.document.FileFormat;
import io.discovery.document.JsonDocument;
import io.discovery.document.Problems;
import io.discovery.document.Value;
import io.discovery.document.ValueJson;
import io.discovery.document.url.HttpUrl;
import io.discovery.localstate.policy.RuleReader;
import java.net.InetAddress;
import java.net.URISyntaxException;
import java.util.List;

/**
 * Properties of our parsers that hold for any input. Each accepts it, or refuses it in its
 * documented way; any other exception is a failure.
 *
 * <p>{@link ParserPropertiesTest} checks them with the samples, and Jazzer searches from there
 * ({@code agent/testing/fuzz.bash}); it requires the name of the methods.
 */
public final class ParserProperties {
  private ParserProperties() {}

  /** What is accepted is the same when it is written and read as JSON. */
  public static final class Hcl {
    private Hcl() {}

    public static void fuzzerTestOneInput(byte[] input) {
      Value read;
      try {
        read = FileFormat.HCL.readObject("input", input);
      } catch (DocumentException e) {
        assertFalse(e.problem().reason().isEmpty());
        return;
      }
      String json = ValueJson.canonical(read);
      try {
        assertEquals(json, ValueJson.canonical(JsonDocument.read("json", json.getBytes(UTF_8))));
      } catch (DocumentException e) {
        // Blocks that become lists add levels, and JSON limits the length of names and numbers.
        assertTrue(json.length() > 2 * JsonDocument.MAX_DEPTH, e.problem()::toString);
      }
    }
  }

  /** Filters of {@code /v1/health/service}, whose elements have fields of all types. */
  public static final class Filters {
    private Filters() {}

    public static void fuzzerTestOneInput(byte[] input) {
      try {
        assertFalse(
            Filter.of(new String(input, UTF_8), HealthJson.class, () -> {}).fields().isEmpty());
      } catch (FilterException e) {
        assertNotNull(e.getMessage());
      }
    }
  }

  /** A URL and, in a second line, a redirect. No accepted one can break a request line. */
  public static final class Urls {
    private Urls() {}

    public static void fuzzerTestOneInput(byte[] input) {
      String[] lines = new String(input, UTF_8).split("\n", 2);
      try {
        HttpUrl url = HttpUrl.of(lines[0]);
        check(url);
        check(url.resolve(lines[lines.length - 1]));
      } catch (URISyntaxException e) {
        assertFalse(e.getReason().isEmpty());
      }
    }

    private static void check(HttpUrl url) {
      String target = url.target().reveal();
      assertTrue(target.matches("/[!-~]*"), target);
      assertTrue(url.authority().matches("[!-~]+"), url.authority());
      assertEquals(url.origin(), HttpUrl.create(url.origin() + target).origin());
    }
  }

  /** The rules of a policy, in HCL or JSON. */
  public static final class AclRules {
    private AclRules() {}

    public static void fuzzerTestOneInput(byte[] input) {
      Problems problems = new Problems("input");
      int rules = RuleReader.read(new String(input, UTF_8), problems).size();
      assertTrue(rules <= RuleReader.MAX_RULES || !problems.none());
    }
  }

  /** The output of iptables-save or nft: every packet gets a verdict. */
  public static final class FirewallRules {
    private static final InetAddress HOST = InetAddress.ofLiteral("10.0.0.1");
    private static final List<Packet> PACKETS =
        List.of(
            new Packet(false, "tcp", 8300, HOST, HOST, "eth0"),
            new Packet(true, "udp", 8301, InetAddress.ofLiteral("fd00::1"), null, null));

    private FirewallRules() {}

    public static void fuzzerTestOneInput(byte[] input) {
      String text = new String(input, UTF_8);
      try {
        Ruleset rules =
            text.startsWith("{")
                ? new NftRules(text, new IptablesRules(""))
                : new IptablesRules(text);
        PACKETS.forEach(each -> assertNotNull(rules.decide(each).verdict()));
      } catch (DocumentException e) {
        assertFalse(e.problem().reason().isEmpty());
      }
    }
  }
}
