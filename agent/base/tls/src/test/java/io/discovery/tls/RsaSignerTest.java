package io.discovery.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.Signature;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PSSParameterSpec;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RsaSignerTest {
  static final KeyPair KEYS = TestAuthority.keys("RSA", 2048);
  static final KeyPair RENEWED = TestAuthority.keys("RSA", 1536);
  private static final byte[] MESSAGE = {1, 2, 3};

  private final RsaSigner signer = new RsaSigner(Libcrypto.NAMES);

  private static PSSParameterSpec parameters(int bits) {
    String digest = "SHA-" + bits;
    return new PSSParameterSpec(digest, "MGF1", new MGF1ParameterSpec(digest), bits / 8, 1);
  }

  private static void assertSigns(RsaSigner signer, KeyPair keys, int bits)
      throws GeneralSecurityException {
    Signature check = Signature.getInstance(RsaSigner.ALGORITHM);
    check.setParameter(parameters(bits));
    check.initVerify(keys.getPublic());
    check.update(MESSAGE);
    assertTrue(check.verify(signer.sign(keys, parameters(bits), MESSAGE)));
  }

  @Tag("tools")
  @ParameterizedTest
  @ValueSource(ints = {256, 384, 512})
  void openSslSignsWithEachDigestAndWithAChangedKey(int bits) throws GeneralSecurityException {
    for (KeyPair keys : List.of(KEYS, KEYS, RENEWED, KEYS)) {
      assertSigns(signer, keys, bits);
    }
    assertTrue(signer.usesLibrary());
  }

  @ParameterizedTest
  @ValueSource(strings = {"libabsent.so", "libc.so.6"})
  void theJdkSignsIfTheLibraryOrAFunctionIsMissing(String name) throws GeneralSecurityException {
    RsaSigner without = new RsaSigner(List.of(name));
    assertSigns(without, KEYS, 256);
    assertFalse(without.usesLibrary());
  }

  @Test
  void theJdkTakesOverAfterAnInvalidSignature() throws GeneralSecurityException {
    var _ =
        signer.sign(new KeyPair(RENEWED.getPublic(), KEYS.getPrivate()), parameters(256), MESSAGE);
    assertSigns(signer, KEYS, 256);
    assertFalse(signer.usesLibrary());
  }

  @Test
  void otherSignaturesOfTheProcessKeepTheirProvider() throws GeneralSecurityException {
    var _ = SignerProvider.handle(KEYS, signer);
    Signature other = Signature.getInstance(RsaSigner.ALGORITHM);
    other.initSign(KEYS.getPrivate());
    assertEquals("SunRsaSign", other.getProvider().getName());
  }
}
