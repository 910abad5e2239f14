package io.discovery.git;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Function;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/** Checks that the sender of a webhook knows its secret. */
final class WebhookSecret {
  /** Contains the secret itself. */
  private static final String TOKEN = "X-Gitlab-Token";

  /** Contain {@code sha256=} and the HMAC of the body. */
  private static final String SIGNATURE = "X-Hub-Signature-256";

  private static final String OTHER_SIGNATURE = "X-Hub-Signature";

  /** All headers that may prove the secret. */
  static final List<String> HEADERS = List.of(TOKEN, SIGNATURE, OTHER_SIGNATURE);

  private static final String HMAC = "HmacSHA256";

  private WebhookSecret() {}

  static boolean isProven(String secret, Function<String, @Nullable String> headers, byte[] body) {
    String signature = "sha256=" + HexFormat.of().formatHex(hmac(secret, body));
    return same(headers.apply(TOKEN), secret)
        || same(headers.apply(SIGNATURE), signature)
        || same(headers.apply(OTHER_SIGNATURE), signature);
  }

  /** In a time that does not depend on the position of the first difference. */
  private static boolean same(@Nullable String sent, String expected) {
    return sent != null
        && MessageDigest.isEqual(
            sent.getBytes(StandardCharsets.UTF_8), expected.getBytes(StandardCharsets.UTF_8));
  }

  private static byte[] hmac(String secret, byte[] body) {
    try {
      Mac mac = Mac.getInstance(HMAC);
      mac.init(new SecretKeySpec(secret.getBytes(StandardCharsets.UTF_8), HMAC));
      return mac.doFinal(body);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java has " + HMAC, e);
    }
  }
}
