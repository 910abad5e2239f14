package io.discovery.document.secret;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.document.url.HttpUrl;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RedactorTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "s3cr3t | bad: S3CR3T, s3cr3t. | bad: <hidden>, <hidden>.",
        "p@ss w0rd | ?next=p%40ss+w0rd or p%40ss%20w0rd | ?next=<hidden> or <hidden>",
        "a\"b/c\\d | {\"got\": \"a\\\"b\\/c\\\\d\"} | {\"got\": \"<hidden>\"}",
        "a<b&c>d | <p>a&lt;b&amp;c&gt;d</p> | <p><hidden></p>",
        "full=1&token=abc123 | token abc123 is 1 day old | token <hidden> is 1 day old",
        "{\"password\": \"hunter2\"} | wrong password hunter2 | wrong password <hidden>",
        "/hooks/T0123456789AB | no hooks at T0123456789AB | no hooks at <hidden>",
        "https://example/x | example is down | example is down",
        "true | true | true",
      })
  void aSecretIsFoundAsServersRepeatIt(String secret, String text, String shown) {
    assertEquals(shown, Redactor.NONE.with(Secret.of(secret)).apply(text));
  }

  @Test
  void theCredentialsOfAUrlAndItsHeadersAreFoundAsTheyAreSent() {
    Headers headers =
        Headers.of(Map.of("X-Key", List.of("Bearer t0ken1"), "Accept", List.of("text/plain")));
    assertEquals(
        "<hidden> <hidden> <hidden> text/plain",
        HttpUrl.create("http://u:s3cr3t@h/")
            .redactor()
            .with(headers)
            .apply("s3cr3t dTpzM2NyM3Q= t0ken1 text/plain"));
  }

  @Test
  void aSecretThatIsCutIsFound() {
    Redactor redactor = Redactor.NONE.with(Secret.of("0123456789"));
    assertEquals("got <hidden>", redactor.applyToHead("got 012345678"));
    assertEquals("got 012", redactor.apply("got 012"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "check_by_ssh,-C,login hunter2 | 'login hunter2' failed | '<hidden>' failed",
        "ssh,db,mysql -phunter2 | bash: mysql -phunter2 | bash: <hidden>",
        "check_db,--password=two words | refused --password=two words | refused <hidden>",
        "check_dummy,2,closed - back at noon | CRITICAL: closed - back at noon | =",
        "echo,OK free=382MB | OK free=382MB | =",
        "check_disk,-p,/var/lib/postgresql | /var/lib/postgresql is full | =",
      },
      quoteCharacter = '"')
  void aRepeatedCommandIsHiddenAndAMessageOrAPathStays(String words, String output, String shown) {
    Redactor redactor = Redactor.NONE.with(CommandLine.of(words.split(",", -1)));
    assertEquals(shown.equals("=") ? output : shown, redactor.apply(output));
  }
}
