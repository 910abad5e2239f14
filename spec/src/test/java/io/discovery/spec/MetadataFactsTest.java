package io.discovery.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.io.TempDir;

/** No test lets Facter ask the metadata address of a cloud. */
class MetadataFactsTest {
  @OnEachPuppet
  void theConfigurationOfTheTestsBlocksEveryFactThatSendsARequest(
      PuppetVersion version, @TempDir Path home) {
    Map<?, ?> facts = Ruby.script(version, home, "metadata_facts.rb").json();
    List<?> asking = (List<?>) Objects.requireNonNull(facts.get("asking"), facts::toString);
    assertTrue(
        asking.containsAll(List.of("ec2_metadata", "az_metadata", "gce", "cloud.provider")),
        facts::toString);
    assertEquals(List.of(), facts.get("enabled"));
  }
}
