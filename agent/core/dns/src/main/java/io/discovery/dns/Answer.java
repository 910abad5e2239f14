package io.discovery.dns;

import io.discovery.dns.wire.ResourceRecord;
import io.discovery.dns.wire.ResponseCode;
import java.util.List;

/**
 * The answer to a question, before it is encoded.
 *
 * @param code response code
 * @param choices content of the answer section, which each message contains in a new random order
 *     within each rank
 * @param take most choices in one message
 * @param authority records of the authority section
 * @param dependencies the data that the answer depends on
 */
record Answer(
    int code,
    List<Choice> choices,
    int take,
    List<ResourceRecord> authority,
    AnswerDependencies dependencies) {

  /**
   * Records that are sent together or not at all.
   *
   * @param records for the answer section
   * @param glue for the additional section: addresses of the target of the first record
   * @param rank choices of a lower rank are earlier in the answer and in every message
   */
  record Choice(List<ResourceRecord> records, List<ResourceRecord> glue, int rank) {
    Choice(List<ResourceRecord> records, List<ResourceRecord> glue) {
      this(records, glue, 0);
    }

    Choice(ResourceRecord record) {
      this(List.of(record), List.of());
    }
  }

  static Answer of(List<Choice> choices, AnswerDependencies dependencies) {
    return new Answer(ResponseCode.NOERROR, choices, choices.size(), List.of(), dependencies);
  }

  /** An answer without records. */
  static Answer empty(int code, AnswerDependencies dependencies) {
    return new Answer(code, List.of(), 0, List.of(), dependencies);
  }

  /** It is unknown whether the name has records. Resolvers ask again, or keep what they have. */
  static Answer failure(Question question) {
    return empty(ResponseCode.SERVFAIL, new AnswerDependencies.OfRegistry(question.registry()));
  }

  Answer limitedTo(int most) {
    return new Answer(code, choices, Math.min(take, most), authority, dependencies);
  }
}
