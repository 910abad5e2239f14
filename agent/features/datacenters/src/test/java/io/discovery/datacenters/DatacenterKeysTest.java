package io.discovery.datacenters;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.config.AgentOptions;
import io.discovery.config.ConfigReader;
import io.discovery.config.keys.CoreKeys;
import io.discovery.config.keys.WanAddress;
import io.discovery.config.schema.ConfigException;
import io.discovery.config.schema.ConfigSchema;
import io.discovery.config.schema.FollowedFiles;
import io.discovery.document.Problem;
import io.discovery.federation.DatacenterSettings;
import io.discovery.localstate.files.DefinitionSet;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The keys of docs/operate/datacenters.md. */
class DatacenterKeysTest {
  private static final ConfigSchema SCHEMA = CoreKeys.with(List.of(DatacenterKeys.SECTION));

  private final FollowedFiles files = new FollowedFiles(SCHEMA);

  /** Returns the problems of the entries. */
  private List<Problem> declare(String entries) {
    byte[] json =
        ("{'datacenters': [" + entries + "]}").replace('\'', '"').getBytes(StandardCharsets.UTF_8);
    DefinitionSet.PathState state =
        files
            .observe(0, new TreeMap<>(Map.of("a.json", new DefinitionSet.PathState.Contents(json))))
            .get("a.json");
    return assertInstanceOf(DefinitionSet.PathState.Contents.class, state).otherProblems();
  }

  private List<DatacenterSettings> inEffect() {
    return files.inEffect().get(DatacenterKeys.DECLARED).all();
  }

  private static List<String> join(String hcl) throws ConfigException {
    AgentOptions options = new AgentOptions();
    options.dev = true;
    options.hcl.add(hcl.replace('\'', '"'));
    return ConfigReader.read(SCHEMA, options).get(DatacenterKeys.JOIN);
  }

  @Test
  void theDefaultsAreTheDocumentedOnes() {
    assertEquals(List.of(), declare("{'name': 'Paris', 'servers': ['a', 'a:8300', 'b:9300']}"));
    assertEquals(
        List.of(
            new DatacenterSettings(
                "paris", List.of("a:8300", "b:9300"), true, true, true, "", "", Set.of())),
        inEffect());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          'servers': ['a']                                                     | is missing
          'name': 'pa.ris', 'servers': ['a']                                   | is not the name of a datacenter
          'name': 'paris'                                                      | servers: is missing
          'name': 'paris', 'servers': ['http://a']                             | is not the address of a server
          'name': 'paris', 'servers': ['a'], 'ca_file': 'ca.pem'               | is not an absolute path
          'name': 'paris', 'servers': ['a'], 'crl_file': '/crl.pem'            | the entry has no ca_file
          'name': 'paris', 'servers': ['a'], 'tls': false, 'ca_file': '/a'     | certificates are configured
          'name': 'paris', 'servers': ['a'], 'tls': false, 'server_certnames': ['a'] | certificates are configured
          'name': 'paris', 'servers': ['a'], 'read_onyl': true                 | read_onyl
          """)
  void aMistakeIsRefused_andTheLastGoodEntryStays(String keys, String reason) {
    assertEquals(List.of(), declare("{'name': 'paris', 'servers': ['good'], 'read_only': false}"));
    List<DatacenterSettings> before = inEffect();
    List<Problem> problems = declare("{" + keys + "}");
    assertTrue(problems.size() == 1 && problems.toString().contains(reason), problems::toString);
    assertEquals(before, inEffect());
  }

  @Test
  void ofTwoEntriesWithOneNameTheFirstCounts() {
    String problems =
        declare("{'name': 'paris', 'servers': ['a']}, {'name': 'PARIS', 'servers': ['b']}")
            .toString();
    assertContains(problems, "has the same name as");
    assertEquals(
        List.of(List.of("a:8300")), inEffect().stream().map(DatacenterSettings::servers).toList());
  }

  @ParameterizedTest
  @CsvSource({
    "192.0.2.7, 192.0.2.7:9300",
    "a.example.lan:8300, a.example.lan:8300",
    "a.example.lan:8302, a.example.lan:9300",
    "fd00::2, [fd00::2]:9300",
    "[fd00::2], [fd00::2]:9300",
    "[fd00::2]:1, [fd00::2]:1",
    "a:0,",
    "a:65536,",
    "a:99999999999,",
    "a:port,",
    "a b,",
    "'',"
  })
  void anAddressGetsTheServerPortInPlaceOfNoneOrConsuls(String text, @Nullable String address) {
    assertEquals(address, WanAddress.parse(text, 9300));
  }

  @Test
  void consulsKeysForJoiningLeadToTheServerPort() throws ConfigException {
    assertEquals(List.of("a:8300"), join("start_join_wan = ['a', 'a:8302']"));
    assertEquals(
        List.of("a:9300", "b:1"),
        join("ports { server = 9300 serf_wan = 9302 } retry_join_wan = ['a:9302', 'b:1']"));
  }

  @Test
  void anEntryThatIsNoAddressDoesNotPreventTheStart() throws ConfigException {
    assertEquals(List.of("a:8300"), join("retry_join_wan = ['not an address', 'a']"));
  }
}
