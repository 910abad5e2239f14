package io.discovery.templates;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertLacks;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every local user may read why a declaration is refused. */
class MustacheFailureTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {{host~password s3cr3t~port}}  | a tag is not closed on its line (line 3)
          ~{{host password=s3cr3t port}} | a tag names no source or field (line 2)
          {{s3cr3t}}                     | a tag names no source or field
          {{typo.equals.s3cr3t}}         | names no source or field
          {{#a s3cr3t}}{{/a s3cr3t}}     | a tag names no source or field
          {{typo}} s3cr3t                | the tag 'typo' names no source or field
          {{{s3cr3t}} x                  | three braces
          {{=s3cr3t=}}                   | two delimiters
          ~{{#s3cr3t}}~                  | a section is not closed (line 2)
          {{^s3cr3t}}                    | a section is not closed
          {{/s3cr3t}}                    | has no section
          {{#s3cr3t}}{{/s3cr3t2}}        | does not match the open section
          {{>s3cr3t}}                    | includes another template
          {{<s3cr3t}}                    | a tag is invalid
          {{$s3cr3t}}                    | a tag is invalid
          """)
  void aRefusalHasTheReasonButNotTheContent(String content, String reason) {
    String keys = "'path': '/x', 'service': 'a', 'content': '" + content.replace("~", "\\n") + "'";
    String refusal = Declarations.problems(keys).toString();
    assertContains(refusal, reason);
    assertLacks(refusal, "s3cr3t");
  }
}
