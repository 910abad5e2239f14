package io.discovery.localstate.parser;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Definitions in HCL, also broken ones. */
class HclDefinitionsTest {
  /** {@code -Dhcl.mutations=N} modifies more files. */
  private static final long MUTATIONS = Long.getLong("hcl.mutations", 20_000);

  private static final String SERVICE =
      """
      # A comment
      service {
        name = "web" // another one
        port = 0x50, tags = ["a", "${b("c")}\\u00e9",]
        meta { k = <<-EOF
          text
          EOF
        }
        tagged_addresses "wan" { address = "192.0.2.1" /* a third */ }
        check { ttl = "10s" }
        check { tcp = "localhost:80", interval = 1.5e1 }
      }
      """;

  @Test
  void aMisspeltKeyInHclHasItsLineAndASuggestion() {
    String result = parse("service {\n  name = \"web\"\n  prot = 80\n}").toString();
    assertContains(result, "a.hcl:3:3: service.prot", "mean port?");
  }

  @Test
  void aTargetThatEndsWithALineBreakIsRefused() {
    String heredoc = "check { name = \"c\", interval = \"1s\", tcp = <<EOF\nlocalhost:80\nEOF\n}";
    assertTrue(
        parse(heredoc).toString().contains("is not host:port"), () -> parse(heredoc).toString());
  }

  @Test
  void modifiedHclIsAcceptedOrRefusedWithAReason() {
    assertTrue(parse(SERVICE) instanceof ParseResult.Accepted, () -> parse(SERVICE).toString());
    for (long seed = 0; seed < MUTATIONS; seed++) {
      String text = modified(new Random(seed));
      if (parse(text) instanceof ParseResult.Refused<?> refused) {
        assertFalse(refused.problems().getFirst().reason().isEmpty(), text);
      }
    }
  }

  private static ParseResult<?> parse(String hcl) {
    return DefinitionParser.file("a.hcl", hcl.getBytes(StandardCharsets.UTF_8), List.of());
  }

  /** Deletes, repeats and overwrites parts of a file. */
  private static String modified(Random random) {
    StringBuilder text = new StringBuilder(SERVICE);
    for (int left = random.nextInt(1, 6); left > 0; left--) {
      int from = random.nextInt(text.length());
      int to = Math.min(text.length(), from + random.nextInt(1, 30));
      switch (random.nextInt(3)) {
        case 0 -> text.delete(from, to);
        case 1 -> text.insert(random.nextInt(text.length()), text.substring(from, to));
        default -> text.setCharAt(from, (char) random.nextInt(random.nextBoolean() ? 128 : 65_536));
      }
    }
    return text.toString();
  }
}
