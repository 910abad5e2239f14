package io.discovery.git;

import io.discovery.document.secret.Redactor;
import io.discovery.document.secret.Secret;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One entry of {@code git_sync}.
 *
 * @param interval time between two polls
 * @param revertEdits whether edits by hand are undone; otherwise they are only reported
 * @param maxDeletePercent a commit that deletes a larger share of the keys needs consent
 * @param webhookSecret empty: the webhook is off
 */
public record GitSettings(
    String name,
    Remote remote,
    Mapping mapping,
    Duration interval,
    boolean revertEdits,
    int maxDeletePercent,
    Secret webhookSecret) {

  /**
   * The branch and the access to it.
   *
   * @param url may contain a token, or a password that looks like a path; messages show {@link
   *     #toString}
   * @param branch empty: the default branch of the repository
   * @param sshKeyFile private key for SSH; null: none
   * @param username for HTTP; empty: none
   */
  public record Remote(
      String url,
      String branch,
      @Nullable Path sshKeyFile,
      Path knownHostsFile,
      String username,
      Secret password) {
    /** Removes the credentials from what the repository's server answers. */
    public Redactor redactor() {
      Redactor all = Redactor.NONE.with(password).with(Secret.of(url.substring(queryStart())));
      String login = url.substring(loginStart(), loginEnd());
      // Messages of the network name only what the library takes for the host.
      for (String part : List.of(login, login.replaceFirst("[:/?#].*", ""))) {
        all = all.with(Secret.of(part));
      }
      return all;
    }

    private int queryStart() {
      int mark = url.startsWith("http") ? url.replace('#', '?').indexOf('?') : -1;
      return mark < 0 ? url.length() : mark + 1;
    }

    private int loginStart() {
      return url.matches("(?s)\\w+://.*") ? url.indexOf("://") + "://".length() : 0;
    }

    /**
     * The last {@code @}, if it follows a colon or a slash. It is a part of the path then, or else
     * the end of a password such as {@code 12/ab}. Without one, where a login would begin.
     */
    private int loginEnd() {
      int start = loginStart();
      boolean isLocal = url.startsWith("/") || url.startsWith("file://");
      return !isLocal && url.substring(start).matches("(?s).*[:/].*@.*")
          ? url.lastIndexOf('@')
          : start;
    }

    /** The URL without its query, which may hold a token, and without what may be a login. */
    @Override
    public String toString() {
      int start = loginStart();
      int end = loginEnd();
      int query = queryStart();
      return url.substring(0, start)
          + (end > start ? "…" : "")
          + (end < query ? url.substring(end, query) + (query < url.length() ? "…" : "") : "");
    }
  }

  /**
   * Which files become which keys.
   *
   * @param prefix empty, or ends with a slash
   * @param path directory in the repository, without a slash at either end; empty: its root
   * @param exclude patterns as in {@code .gitignore}, relative to {@code path}
   * @param expand whether documents become one key for each value
   * @param validate whether documents that are not expanded must be well-formed, too
   * @param hiera whether Hiera must be able to read such documents
   */
  public record Mapping(
      String prefix,
      String path,
      List<String> exclude,
      boolean expand,
      boolean validate,
      boolean hiera) {
    /** Must rise when the same files and settings yield other keys, so that all are read again. */
    private static final int RULES_VERSION = 2;

    public Mapping {
      exclude = List.copyOf(exclude);
    }

    /**
     * Equal for mappings that differ at most in {@code hiera}, which accepts whatever is in effect.
     * No part contains a line break.
     */
    String fingerprint() {
      return String.join(
          "\n",
          RULES_VERSION + " " + expand + " " + validate,
          prefix,
          path,
          String.join("\n", exclude));
    }
  }
}
