package io.discovery.notify;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.discovery.config.schema.ConfigSchema;
import io.discovery.config.schema.FollowedFiles;
import io.discovery.localstate.files.DefinitionSet.PathState;
import io.discovery.notify.core.Timing;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The key {@code notify}. */
class NotifyKeysTest {
  private final FollowedFiles files =
      new FollowedFiles(new ConfigSchema(List.of(NotifyKeys.SECTION)));

  private String problems(String members) {
    PathState file =
        new PathState.Contents(("notify: {" + members + "}").getBytes(StandardCharsets.UTF_8));
    return files.observe(0, new TreeMap<>(Map.of("a.yaml", file))).get("a.yaml")
            instanceof PathState.Contents read
        ? read.otherProblems().toString()
        : "";
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "contacts: ops@example.lan | 25 | NONE",
        "smtp: {host: mail.example.lan} | 25 | STARTTLS",
        "smtp: {host: mail.example.lan, username: u, password: p} | 587 | STARTTLS",
        "smtp: {host: mail.example.lan, encryption: tls} | 465 | TLS",
      })
  void mailToAnotherMachineIsEncryptedByDefault(
      String members, int port, NotifySettings.Encryption encryption) {
    assertEquals("[]", problems(members));
    NotifySettings settings = files.inEffect().get(NotifyKeys.SETTINGS).only();
    assertNotNull(settings);
    assertEquals(port, settings.smtp().port());
    assertEquals(encryption, settings.smtp().encryption());
    assertEquals(new Timing(30_000, 86_400_000, 1_200_000), settings.timing());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "contacts: [chat] | neither a mail address nor a name in \"channels\"",
        "contacts: ['a b@example.lan'] | neither a mail address",
        "hold: 0 | shorter than a second",
        "smtp: {host: 'mail:25'} | set the port in smtp.port",
        "smtp: {password: s3cr3t} | must be set together",
        "smtp: {host: h, encryption: none, username: u, password: s3cr3t} | unencrypted",
        "channels: {chat: {}} | needs either \"url\" or \"args\"",
        "channels: {chat: {url: 'ftp://h/s3cr3t'}} | is not a valid URL",
        "channels: {chat: {url: 'http://h/', format: irc}} | write one of [json, slack,"
            + " alertmanager, pagerduty, teams]",
        "channels: {pd: {url: 'http://h/', format: pagerduty}} | must have 32 characters",
        "channels: {pd: {url: 'http://h/', format: pagerduty, routing_key: s3cr3t}} | 32"
            + " characters",
        "channels: {pd: {url: 'http://h/', format: pagerduty, routing_key: [s3cr3t]}} | not a"
            + " string",
        "channels: {pd: {url: 'http://h/', routing_key: s3cr3t}} | only for PagerDuty",
        "channels: {chat: {url: 'http://h/', header: {X-Key: [s3cr3t]}}} | not a string",
        "channels: {pager: {args: 'page s3cr3t'}} | not a list",
        "subject_template: '{{sumary}}' | unknown variables [sumary]",
        "contact: [a@b] | did you mean contacts?",
      })
  void aMistakeIsNamedWithoutSecrets(String members, String why) {
    String problems = problems(members);
    assertContains(problems, why, "a.yaml:1:");
    assertLacks(problems, "s3cr3t");
    assertNull(files.inEffect().get(NotifyKeys.SETTINGS).only());
  }
}
