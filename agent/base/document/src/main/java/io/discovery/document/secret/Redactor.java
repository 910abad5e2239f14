package io.discovery.document.secret;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Removes secrets from the output of a program or the answer of a server that was given them: error
 * pages quote the request, and sudo quotes the command. It finds copies in any case, also with the
 * escapes of URLs, JSON and HTML, but no other encoding. Immutable.
 */
public final class Redactor {
  public static final Redactor NONE = new Redactor(List.of());

  /** Shorter values, such as {@code true} or {@code /ping}, occur in answers by chance. */
  private static final int MIN_LENGTH = 6;

  /** A shorter part of a value is more likely an ordinary word than a token. */
  private static final int MIN_PART_LENGTH = 12;

  /** Limits the time that a large request body costs. */
  private static final int MAX_PARTS = 64;

  /** Headers that describe a request; answers contain their values for good reasons. */
  private static final Set<String> PUBLIC_HEADERS =
      Set.of("accept", "accept-encoding", "connection", "content-type", "host", "user-agent");

  /** Ends the note before the last bytes of a program's long output. */
  private static final String TAIL_BEGINS = "\n...\n";

  /** Fewer characters at a cut match a secret by chance, and tell little of it. */
  private static final int MIN_CUT_LENGTH = 3;

  /** In lower case. */
  private final List<String> secrets;

  private Redactor(List<String> secrets) {
    this.secrets = secrets;
  }

  /**
   * Also removes this text, the values in it such as those of {@code a=b} and {@code "a": "b"}, and
   * each other part that is long enough to be a token.
   */
  public Redactor with(Secret secret) {
    String text = secret.reveal();
    List<String> found = new ArrayList<>(List.of(text));
    int from = 0;
    boolean isValue = false;
    for (int i = 0; i <= text.length() && found.size() <= MAX_PARTS; i++) {
      char c = i == text.length() ? ' ' : text.charAt(i);
      if (isSeparator(c)) {
        if (i - from >= (isValue ? MIN_LENGTH : MIN_PART_LENGTH)) {
          found.add(text.substring(from, i));
        }
        isValue = c == '=' || c == ':' || (isValue && i == from && c != '/');
        from = i + 1;
      }
    }
    return with(found);
  }

  /** Also removes the values of these headers, with and without a scheme such as Bearer. */
  public Redactor with(Headers headers) {
    Redactor all = this;
    for (var header : headers.reveal().entrySet()) {
      if (!PUBLIC_HEADERS.contains(header.getKey().toLowerCase(Locale.ROOT))) {
        for (String value : header.getValue()) {
          all = all.with(Secret.of(value)).with(List.of(value.substring(value.indexOf(' ') + 1)));
        }
      }
    }
    return all;
  }

  /** Also removes copies of the arguments of this command. */
  public Redactor with(CommandLine command) {
    return with(command.echoes());
  }

  private Redactor with(List<String> texts) {
    Set<String> all = new LinkedHashSet<>(secrets);
    for (String text : texts) {
      if (text.length() >= MIN_LENGTH) {
        spellings(text).forEach(each -> all.add(lowerCase(each)));
      }
    }
    return new Redactor(List.copyOf(all));
  }

  private static List<String> spellings(String text) {
    String form = URLEncoder.encode(text, StandardCharsets.UTF_8);
    String json = text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
    String html = text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    return List.of(
        text,
        form,
        form.replace("+", "%20"),
        json,
        json.replace("/", "\\/"),
        html,
        html.replace("\"", "&quot;"));
  }

  /** Unlike {@link String#toLowerCase}, it keeps every position. */
  private static String lowerCase(String text) {
    char[] all = text.toCharArray();
    for (int i = 0; i < all.length; i++) {
      all[i] = Character.toLowerCase(all[i]);
    }
    return new String(all);
  }

  private static boolean isSeparator(char c) {
    return c <= ' ' || "\"'&,/:;=?@[]{}<>".indexOf(c) >= 0;
  }

  /**
   * The text with {@link Secret#HIDDEN} in place of each secret. Call it before a text is cut; only
   * the cut of a program's output, which has a note, is recognized.
   */
  public String apply(String text) {
    return apply(text, false);
  }

  /** The same for the beginning of a longer text, which may end within a secret. */
  public String applyToHead(String text) {
    return apply(text, true);
  }

  private String apply(String text, boolean isHead) {
    if (secrets.isEmpty()) {
      return text;
    }
    String folded = lowerCase(text);
    int note = folded.indexOf(TAIL_BEGINS);
    int tail = note + TAIL_BEGINS.length();
    BitSet hidden = new BitSet();
    for (String secret : secrets) {
      for (int at = folded.indexOf(secret); at >= 0; at = folded.indexOf(secret, at + 1)) {
        hidden.set(at, at + secret.length());
      }
      for (int n = MIN_CUT_LENGTH; n < Math.min(secret.length(), text.length() + 1); n++) {
        if (isHead && folded.regionMatches(text.length() - n, secret, 0, n)) {
          hidden.set(text.length() - n, text.length());
        }
        if (note >= 0 && folded.regionMatches(tail, secret, secret.length() - n, n)) {
          hidden.set(tail, tail + n);
        }
      }
    }
    StringBuilder shown = new StringBuilder(text.length());
    int from = 0;
    for (int at = hidden.nextSetBit(0); at >= 0; at = hidden.nextSetBit(from)) {
      shown.append(text, from, at).append(Secret.HIDDEN);
      from = hidden.nextClearBit(at);
    }
    return shown.append(text, from, text.length()).toString();
  }
}
