package io.discovery.git;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.discovery.config.schema.ConfigSchema;
import io.discovery.config.schema.FollowedFiles;
import io.discovery.localstate.definition.DefinitionPermissions;
import io.discovery.localstate.files.DefinitionSet.PathState;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Entries of {@code git_sync} in followed files. */
class GitKeysTest {
  private final FollowedFiles files = new FollowedFiles(new ConfigSchema(List.of(GitKeys.SECTION)));

  private static PathState contents(String text, DefinitionPermissions trust) {
    return new PathState.Contents(text.getBytes(StandardCharsets.UTF_8), trust);
  }

  private SortedMap<String, PathState> observe(String path, PathState state) {
    return files.observe(0, new TreeMap<>(Map.of(path, state)));
  }

  /** Returns the problems of the file. */
  private String write(String path, String entry) {
    return problems(
        observe(path, contents("git_sync: [{" + entry + "}]", DefinitionPermissions.FULL)), path);
  }

  private static String problems(SortedMap<String, PathState> states, String path) {
    return states.get(path) instanceof PathState.Contents file
        ? file.otherProblems().toString()
        : "not evaluated";
  }

  private List<String> names() {
    return files.inEffect().get(GitKeys.SOURCES).all().stream().map(GitSettings::name).toList();
  }

  @Test
  void nameAndSourceSuffice() {
    assertEquals("[]", write("a.yaml", "name: app, source: /srv/app.git"));
    GitSettings settings = files.inEffect().get(GitKeys.SOURCES).all().getFirst();
    assertEquals(
        new GitSettings.Mapping("app/", "", List.of(), false, true, false), settings.mapping());
    assertEquals(Duration.ofMinutes(1), settings.interval());
    assertEquals(20, settings.maxDeletePercent());
    assertFalse(settings.revertEdits());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "name: hieradata, validate: true | true",
        "name: a, prefix: puppet/Hiera, validate: true | true",
        "name: a, hiera: true | true",
        "name: a, validate: true | false",
        "name: hieradata | true",
        "name: hieradata, validate: false | false",
        "name: hieradata, validate: true, hiera: false | false"
      })
  void validateImpliesTheRulesOfHieraOnlyForItsSources(String entry, boolean hiera) {
    assertEquals("[]", write("a.yaml", "source: /r, " + entry));
    assertEquals(hiera, files.inEffect().get(GitKeys.SOURCES).all().getFirst().mapping().hiera());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "git@host:a/b.git",
        "host:b",
        "ssh://git@host:22/a",
        "https://host/a.git",
        "https://host:8443/a@b.git",
        "https://[fd00::1]/a@b.git",
        "file:///a b"
      })
  void theUsualFormsOfAUrlAreAccepted(String url) {
    assertEquals("[]", write("a.yaml", "name: a, ssh_key_file: /k, source: '" + url + "'"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "name: ../a, source: /r | git_sync[0].name: is not a valid name",
        "name: a | source: is missing",
        "name: a, source: 'ftp://h/r' | is not the URL",
        "name: a, source: 'git@h:r' | ssh_key_file is missing",
        "name: a, source: 'https://u:s3cr3t@h/r' | move the credentials to \"username\""
            + " and \"password\"",
        "name: a, source: 'https://u:ab/s3cr3t@h/r' | move the credentials to \"username\""
            + " and \"password\"",
        "name: a, source: /r, ssh_key_file: s3cr3t | not an absolute path",
        "name: a, source: /r, password: s3cr3t | must be set together",
        "name: a, source: /r, webhook_secret: s3cr3t | fewer than 16",
        "name: a, source: /r, branch: 'a b' | is not the name of a branch",
        "name: a, source: /r, prefix: a/../b | contains \"..\"",
        "name: a, source: /r, interval: 10ms | shorter than a second",
        "name: a, source: /r, edits: undo | neither \"report\" nor \"revert\"",
        "name: a, source: /r, brnach: b | did you mean branch?",
      })
  void aWrongEntryIsRefusedWithoutItsSecretsAndTheLastGoodOneStays(String entry, String why) {
    assertEquals("[]", write("a.yaml", "name: good, source: /r"));
    String problems = write("a.yaml", entry);
    assertContains(problems, why, "a.yaml:1:");
    assertLacks(problems, "s3cr3t");
    assertEquals(List.of("good"), names());
  }

  @Test
  void overlappingPrefixesAreRefusedUntilOneIsRemoved() {
    assertEquals("[]", write("a.yaml", "name: a, source: /r, prefix: /application/"));
    assertEquals("[]", write("b.yaml", "name: b, source: /r, prefix: application-dev"));
    String problems = write("c.yaml", "name: c, source: /r, prefix: application/db");
    assertContains(problems, "overlaps the prefix of the entry at a.yaml:1");
    assertEquals(List.of("a", "b"), names());
    assertEquals("[]", problems(observe("a.yaml", new PathState.Gone()), "c.yaml"));
    assertEquals(List.of("b", "c"), names());
  }

  @Test
  void aFileThatOtherUsersMayWriteIsRefused() {
    DefinitionPermissions untrusted =
        DefinitionPermissions.withoutCommands("commands are refused", "chmod it");
    String problems =
        problems(
            observe("a.yaml", contents("GitSync: {name: a, source: /r}", untrusted)), "a.yaml");
    assertContains(problems, "these entries are refused");
    assertEquals(List.of(), names());
  }
}
