package io.discovery.git.part;

/**
 * A Git commit, and how its files became keys.
 *
 * @param commit id in hexadecimal digits; empty for {@link #NONE}
 * @param timeMillis time of the commit, ms since the epoch
 * @param prefix beginning of all its keys
 * @param mapping the settings that decide which keys the files yield; only compared for equality
 */
public record GitRevision(
    String commit, String author, long timeMillis, String subject, String prefix, String mapping) {
  /** The revision of a source before its first commit. */
  public static final GitRevision NONE = new GitRevision("", "", 0, "", "", "");
}
