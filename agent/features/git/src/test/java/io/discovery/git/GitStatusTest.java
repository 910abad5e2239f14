package io.discovery.git;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.discovery.api.parts.Fault;
import io.discovery.git.part.GitProblem;
import io.discovery.git.part.GitSource;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The risks of Git sources. */
class GitStatusTest {
  @Test
  void aRiskNamesItsSourcesButNoKeyOrValue() {
    GitSource none = GitSource.NEW;
    GitSource edited =
        new GitSource(
            none.revision(), 1, none.owned(), none.edited().plus("s3cr3t"), null, none.staged());
    List<Fault> found =
        GitStatus.faults(
            List.of(
                new GitStatus("fine", null, none, null),
                new GitStatus("blocked", null, none, new GitProblem("file", "", "", 0, "s3cr3t")),
                new GitStatus("edited", null, edited, null)));
    assertEquals(
        List.of("git [blocked]", "edits [edited]"),
        found.stream().map(each -> each.risk().label() + " " + each.names()).toList());
    assertFalse(found.toString().contains("s3cr3t"));
  }
}
