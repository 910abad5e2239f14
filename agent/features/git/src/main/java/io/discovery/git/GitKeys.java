package io.discovery.git;

import io.discovery.config.schema.ConfigSection;
import io.discovery.config.schema.Entries;
import io.discovery.config.schema.FollowedKey;
import io.discovery.document.Fields;
import io.discovery.document.SecretFields;
import io.discovery.document.Value;
import io.discovery.document.secret.Secret;
import io.discovery.git.part.GitState;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The key {@code git_sync}. */
public final class GitKeys {
  public static final ConfigSection SECTION = new ConfigSection();

  public static final FollowedKey<Entries<GitSettings>> SOURCES =
      SECTION.entries(
          "git_sync",
          "Git branches that servers write to the KV store. See docs/integrate/git.md.",
          GitState.MAX_SOURCES,
          GitKeys::read,
          GitKeys::conflict);

  private static final Duration INTERVAL = Duration.ofMinutes(1);
  private static final Duration MIN_INTERVAL = Duration.ofSeconds(1);
  private static final int MAX_DELETE_PERCENT = 20;

  /** The webhook does not limit guesses. */
  private static final int MIN_SECRET_LENGTH = 16;

  /** Where OpenSSH, and Puppet's resource {@code sshkey}, keep the host keys for all users. */
  private static final String KNOWN_HOSTS = "/etc/ssh/ssh_known_hosts";

  /** The expressions are compiled when they are needed: most agents have no such entry. */
  private static final String NAME = "[A-Za-z0-9][A-Za-z0-9_.-]{0,63}";

  private static final String OVER_SSH = "ssh://\\S+|([^/@:\\s]+@)?[^/@:\\s]+:(?!//)\\S+";
  private static final String OTHER_URL = "(https?|git)://\\S+|(file://)?/[^\\p{Cntrl}]+";

  /** In the last form, a slash in the password has turned its beginning into a port. */
  private static final String WITH_PASSWORD =
      "(?s)https?://[^/]*@.*|\\w+://[^/@]*:[^/]*@.*|\\w+://[^/@:\\[]*:(?![0-9]*/)[^/]*/.*@.*";

  /** The characters that git-check-ref-format(1) refuses. */
  private static final String BRANCH = "[^\\p{Cntrl} ~^:?*\\[\\\\]*";

  private GitKeys() {}

  private static GitSettings read(Fields fields) {
    String name = fields.text("name", "");
    if (!Pattern.matches(NAME, name)) {
      fields.refuse(
          "name",
          name.isEmpty() ? "is missing" : "is not a valid name for a Git source",
          "write at most 64 letters, digits, \"-\", \"_\" and \".\", with a letter or digit first");
    }
    Duration interval = fields.duration("interval", INTERVAL);
    if (interval.compareTo(MIN_INTERVAL) < 0) {
      fields.refuse("interval", "is shorter than a second", "write a duration such as 60s");
    }
    String edits = fields.text("edits", "report");
    if (!edits.equalsIgnoreCase("report") && !edits.equalsIgnoreCase("revert")) {
      fields.refuse("edits", "is neither \"report\" nor \"revert\"", "write one of the two");
    }
    Secret secret = SecretFields.text(fields, "webhook_secret");
    if (!secret.isEmpty() && secret.reveal().length() < MIN_SECRET_LENGTH) {
      fields.refuse(
          "webhook_secret",
          "has fewer than " + MIN_SECRET_LENGTH + " characters",
          "use the output of \"discovery keygen\"");
    }
    return new GitSettings(
        name,
        remote(fields),
        mapping(fields, name),
        interval,
        edits.equalsIgnoreCase("revert"),
        Math.toIntExact(fields.integer("max_delete_percent", MAX_DELETE_PERCENT, 0, 100)),
        secret);
  }

  private static GitSettings.Remote remote(Fields fields) {
    String url = SecretFields.text(fields, "source").reveal();
    Path key = file(fields, "ssh_key_file", "");
    if (Pattern.matches(WITH_PASSWORD, url)) {
      fields.refuse(
          "source",
          "contains credentials",
          "move the credentials to \"username\" and \"password\"");
    } else if (Pattern.matches(OVER_SSH, url)) {
      if (key == null) {
        fields.refuse(
            "source",
            "uses SSH, and ssh_key_file is missing",
            "set ssh_key_file to the path of a private key");
      }
    } else if (!Pattern.matches(OTHER_URL, url)) {
      fields.refuse(
          "source",
          url.isEmpty() ? "is missing" : "is not the URL of a Git repository",
          "write ssh://HOST/PATH, USER@HOST:PATH, https://HOST/PATH or file:///PATH");
    }
    String branch = fields.text("branch", "");
    if (!Pattern.matches(BRANCH, branch)) {
      fields.refuse(
          "branch", "is not the name of a branch", "write a branch name such as \"main\"");
    }
    String username = fields.text("username", "");
    Secret password = SecretFields.text(fields, "password");
    if (username.isEmpty() != password.isEmpty()) {
      fields.refuse(
          "username",
          "must be set together with \"password\", but only one of the two is set",
          "set both, or neither");
    }
    Path knownHosts = file(fields, "known_hosts_file", KNOWN_HOSTS);
    return new GitSettings.Remote(
        url,
        branch,
        key,
        knownHosts == null ? Path.of(KNOWN_HOSTS) : knownHosts,
        username,
        password);
  }

  private static @Nullable Path file(Fields fields, String key, String fallback) {
    // Users write the content of a private key here by mistake.
    String path = fields.has(key) ? SecretFields.text(fields, key).reveal() : fallback;
    if (path.startsWith("/") && path.indexOf('\0') < 0) {
      return Path.of(path);
    }
    if (!path.isEmpty()) {
      fields.refuse(key, "is not an absolute path", "write the full path of the file");
    }
    return null;
  }

  private static GitSettings.Mapping mapping(Fields fields, String name) {
    String prefix = folder(fields, "prefix", name);
    List<String> exclude =
        fields.raw("exclude") instanceof Value.Text one
            ? List.of(one.text())
            : fields.textList("exclude");
    if (exclude.stream().anyMatch(each -> each.isBlank() || hasControl(each))) {
      fields.refuse(
          "exclude",
          "has an empty pattern, or one with a line break",
          "write a list such as [\"*.md\"]");
    }
    boolean validate = fields.bool("validate", true);
    // Sources for other programs may have lists and dates.
    boolean forHiera = (name + " " + prefix).toLowerCase(Locale.ROOT).contains("hiera");
    return new GitSettings.Mapping(
        // With the slash, "application" does not cover "application-dev".
        prefix.isEmpty() ? "" : prefix + "/",
        folder(fields, "path", ""),
        exclude,
        fields.bool("expand", false),
        validate,
        fields.bool("hiera", validate && forHiera));
  }

  /** A path without empty parts, and so without a slash at either end. */
  private static String folder(Fields fields, String key, String fallback) {
    String text = fields.text(key, fallback);
    List<String> parts =
        Arrays.stream(text.split("/", -1))
            .filter(part -> !part.isEmpty() && !part.equals("."))
            .toList();
    if (parts.contains("..") || hasControl(text)) {
      fields.refuse(
          key, "contains \"..\" or a control character", "write a path such as hiera/production");
    }
    return String.join("/", parts);
  }

  private static boolean hasControl(String text) {
    return text.chars().anyMatch(Character::isISOControl);
  }

  private static String conflict(GitSettings entry, GitSettings other) {
    String one = entry.mapping().prefix();
    String two = other.mapping().prefix();
    if (entry.name().equalsIgnoreCase(other.name())) {
      return "the name " + entry.name() + " is already used by";
    }
    return one.startsWith(two) || two.startsWith(one)
        ? "the prefix \"" + one + "\" overlaps the prefix of"
        : "";
  }
}
