package io.discovery.templates;

import io.discovery.api.http.PercentEncoding;
import io.discovery.api.json.Json;
import io.discovery.backend.forwarding.ForwardedResponse;
import io.discovery.backend.forwarding.QueryFollower;
import io.discovery.catalog.refusal.RefusalCode;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** One blocking query of a template. Belongs to the {@link TemplateLoop}. */
final class Feed {
  private static final Duration RETRY = Duration.ofSeconds(2);
  private static final int MAX_BYTES = 32 << 20;

  /** The servers log each denial, and this one is no fault. */
  private static final Duration RETRY_DENIED = Duration.ofMinutes(10);

  /** The servers have answered with status 403. */
  private static final class Denied extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Denied(String why) {
      super(why);
    }
  }

  private final String target;
  private final boolean mayBeDenied;
  private boolean denied;
  private final QueryFollower<Source.Answer> query =
      new QueryFollower<>(RETRY, MAX_BYTES, Feed::parse, Source.Answer::index);
  private Source.@Nullable Answer answer;
  private Source.@Nullable Answer lastAnswer;
  private boolean tried;
  private String problem = "no answer has arrived yet";

  /**
   * @param mayBeDenied whether the template can do without the permission for this request
   */
  Feed(String target, boolean mayBeDenied) {
    this.target = target;
    this.mayBeDenied = mayBeDenied;
  }

  /** Whether it may be denied, and was never permitted. A lost permission must not empty a file. */
  boolean isDenied() {
    return denied && lastAnswer == null;
  }

  /** The newest answer; null if the last request has failed. */
  Source.@Nullable Answer answer() {
    return answer;
  }

  /** The newest answer, even if later requests have failed. */
  Source.@Nullable Answer lastAnswer() {
    return lastAnswer;
  }

  /** Whether a request has ended. */
  boolean wasTried() {
    return tried;
  }

  /** Why there is no answer. */
  String problem() {
    return problem;
  }

  /** Takes the result that has arrived; returns whether there was one. */
  boolean receive(long now) {
    QueryFollower.Result<Source.Answer> result = query.receive(now);
    if (result instanceof QueryFollower.Answered<Source.Answer> next) {
      answer = answer == null ? next.value() : next.value().completedBy(answer);
      lastAnswer = answer;
    } else if (result instanceof QueryFollower.Failed<Source.Answer> failed) {
      answer = null;
      problem = failed.why();
      denied |= mayBeDenied && failed.cause() instanceof Denied;
      if (isDenied()) {
        query.restartAfter(now, RETRY_DENIED);
      }
    }
    tried |= result != null;
    return result != null;
  }

  /** Asks for the next change, unless a request is in progress. */
  void follow(long now, QueryFollower.Owner owner) {
    String changes =
        answer == null || answer.cluster().isEmpty()
            ? ""
            : "&changes=" + PercentEncoding.encode(answer.cluster());
    query.follow(now, owner, target + changes, "1m");
  }

  private static Source.Answer parse(ForwardedResponse response, byte[] body) {
    int status = response.status();
    if (status == 404) {
      throw new Rendering.Stuck(
          "a server runs a version of discovery that does not support templates; upgrade that"
              + " server");
    }
    if (status != 200) {
      String why = new String(body, StandardCharsets.UTF_8).strip();
      if (status == 403) {
        throw new Denied(why);
      }
      throw new Rendering.Stuck(
          response.code() == RefusalCode.UNSUPPORTED
              ? "a server runs a version of discovery that does not support this kind of source;"
                  + " upgrade that server"
              : why);
    }
    return Json.read(body, Source.Answer.class);
  }

  void cancel() {
    query.cancel();
  }
}
