package io.discovery.templates;

import io.discovery.api.json.Json;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The last answers of the datacenters without which a template is still rendered. They outlast a
 * restart of the agent, which would otherwise remove the instances of a silent datacenter.
 */
final class RemoteAnswers {
  /** An answer, and when it arrived, s since the epoch. */
  record Last(long arrived, Source.Answer answer) {
    Instant time() {
      return Instant.ofEpochSecond(arrived);
    }
  }

  /** The content of the file: the answers by their requests. */
  record Stored(Map<String, Last> answers) {}

  private final Template template;
  private final Helper helper;
  private final LongSupplier millis;
  private final Map<String, Last> answers = new HashMap<>();
  private boolean changed;

  RemoteAnswers(Template template, Helper helper, LongSupplier millis) {
    this.template = template;
    this.helper = helper;
    this.millis = millis;
    try {
      answers.putAll(Json.read(helper.remoteAnswers(template), Stored.class).answers());
    } catch (IOException | IllegalArgumentException e) {
      // The datacenters are asked anyway.
    }
  }

  /** Takes the current answer to a request, if there is one, and returns the last. */
  @SuppressWarnings("ReferenceEquality") // an equal answer that has just arrived is newer
  @Nullable Last update(String target, Source.@Nullable Answer current) {
    Last last = answers.get(target);
    if (current != null && (last == null || last.answer() != current)) {
      last = new Last(TimeUnit.MILLISECONDS.toSeconds(millis.getAsLong()), current);
      answers.put(target, last);
      changed = true;
    }
    return last;
  }

  /** Forgets the answers to all other requests, and stores the rest. */
  void keepOnly(Set<String> targets) {
    changed |= answers.keySet().retainAll(targets);
    try {
      if (changed) {
        helper.storeRemoteAnswers(template, Json.text(new Stored(answers)));
      }
      changed = false;
    } catch (IOException e) {
      // The next call tries again. Contents go to the same directory, and their failure is
      // reported.
    }
  }
}
