package io.discovery.dns;

import io.discovery.dns.wire.RecordData;
import io.discovery.dns.wire.RecordType;
import io.discovery.dns.wire.ResourceRecord;
import io.discovery.dns.wire.ResponseCode;
import io.discovery.dns.wire.WireName;
import java.util.ArrayList;
import java.util.List;

/**
 * Follows addresses that are names in the zones, so that the client needs no second query. For
 * other names, see {@link PartialAnswer}.
 */
final class Aliases {
  /** Most names that are followed from a name to addresses, so that loops end. */
  static final int MAX_CHAIN = 3;

  /**
   * Most addresses of a followed name; more would leave too little space for the requested records.
   */
  private static final int MAX_FOLLOWED = 16;

  /** Most variants of one answer that differ only in the order of the followed records. */
  private static final int MAX_VARIANTS = 64;

  private final CatalogResolver resolver;

  Aliases(CatalogResolver resolver) {
    this.resolver = resolver;
  }

  /**
   * Whether a name with IP addresses, but none of the requested type, is answered with its alias. A
   * cache would use the alias for the other types, too (RFC 1034 §3.6.2). That is accepted only for
   * A, because clients without IPv6 would get nothing.
   */
  static boolean replaceMissing(int questionType) {
    return questionType == RecordType.A;
  }

  /**
   * The answer with one of these aliases in each message, since a name has one at most.
   *
   * @param aliases each with one CNAME record, ordered by rank
   */
  Answer answer(Question question, List<Answer.Choice> aliases) {
    List<Answer.Choice> choices = question.wantsAddresses() ? followed(question, aliases) : aliases;
    if (choices.isEmpty() && !aliases.isEmpty()) {
      return Answer.failure(question);
    }
    return Answer.of(choices, new AnswerDependencies.OfRegistry(question.registry())).limitedTo(1);
  }

  /** Each alias in several variants, so that the instances behind it share the load. */
  private List<Answer.Choice> followed(Question question, List<Answer.Choice> aliases) {
    List<Answer> targets = new ArrayList<>();
    int variants = 1;
    for (Answer.Choice alias : aliases) {
      RecordData.Cname cname = (RecordData.Cname) alias.records().getFirst().data();
      Answer target = follow(question, cname.target(), question.type());
      targets.add(target);
      variants = Math.max(variants, Math.min(nearest(target), MAX_VARIANTS / aliases.size()));
    }
    List<Answer.Choice> choices = new ArrayList<>();
    for (int i = 0; i < aliases.size(); i++) {
      Answer target = targets.get(i);
      if (target.code() == ResponseCode.SERVFAIL) {
        // An alias without addresses would say that its target has none.
        continue;
      }
      int nearest = nearest(target);
      for (int variant = 0; variant < variants; variant++) {
        List<ResourceRecord> records = new ArrayList<>(aliases.get(i).records());
        records.addAll(records(target, nearest, variant * nearest / variants));
        choices.add(new Answer.Choice(records, List.of(), aliases.get(i).rank()));
      }
    }
    return choices;
  }

  /** The aliases and addresses of the target of an SRV record. */
  List<ResourceRecord> glue(Question question, WireName target) {
    return records(follow(question, target, RecordType.ANY), 0, 0);
  }

  /** Each name is answered once, because names that refer to each other multiply the paths. */
  private Answer follow(Question from, WireName target, int type) {
    if (from.chain() == 0 || !resolver.isInside(target)) {
      return Answer.of(List.of(), new AnswerDependencies.None());
    }
    Lookup lookup = from.lookup();
    Answer answer = lookup.followed(from.chain()).get(target);
    if (answer == null) {
      answer = resolver.answer(target, type, lookup, from.chain() - 1);
      lookup.followed(from.chain()).put(target, answer);
    }
    return answer;
  }

  /** The number of choices with the lowest rank. */
  private static int nearest(Answer answer) {
    List<Answer.Choice> all = answer.choices();
    int count = all.size();
    while (count > 0 && all.get(count - 1).rank() != all.getFirst().rank()) {
      count--;
    }
    return count;
  }

  /** The aliases and addresses of an answer, whose first choices are rotated by an offset. */
  private static List<ResourceRecord> records(Answer answer, int rotated, int offset) {
    List<ResourceRecord> found = new ArrayList<>();
    for (int i = 0; i < answer.take() && found.size() < MAX_FOLLOWED; i++) {
      Answer.Choice choice = answer.choices().get(i < rotated ? (i + offset) % rotated : i);
      RecordData data = choice.records().getFirst().data();
      if (data instanceof RecordData.Address || data instanceof RecordData.Cname) {
        found.addAll(choice.records());
      }
    }
    return found;
  }
}
