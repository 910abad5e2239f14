package io.discovery.gossip;

import com.google.re2j.PatternSyntaxException;
import io.discovery.gossip.message.Limits;
import io.discovery.gossip.message.Message;
import io.discovery.gossip.message.SerfMessage.Filter;
import java.util.List;

/** Evaluates the filters of a query. */
final class QueryFilters {
  private QueryFilters() {}

  /**
   * Whether the filters select a member. Filters that are longer in total than a query may be
   * select none, because evaluating them costs time on every member.
   */
  static boolean match(List<Filter> filters, Message.Alive member) {
    int length = 0;
    for (Filter filter : filters) {
      length += filter instanceof Filter.Tag tag ? tag.expression().length() : 0;
    }
    return length <= Limits.QUERY_BYTES && filters.stream().allMatch(each -> matches(each, member));
  }

  private static boolean matches(Filter filter, Message.Alive member) {
    return switch (filter) {
      case Filter.Nodes nodes -> nodes.names().contains(member.node());
      case Filter.Tag tag -> matchesTag(tag, member);
    };
  }

  /** Returns false if the expression is invalid or too complex. */
  private static boolean matchesTag(Filter.Tag tag, Message.Alive member) {
    try {
      return FilterExpression.compile(tag.expression())
          .matcher(MemberStatuses.tags(member).getOrDefault(tag.tag(), ""))
          .find();
    } catch (PatternSyntaxException | StackOverflowError e) {
      return false;
    }
  }
}
