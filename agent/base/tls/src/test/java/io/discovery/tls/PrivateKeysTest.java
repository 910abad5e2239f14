package io.discovery.tls;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.interfaces.RSAPrivateCrtKey;
import java.security.spec.RSAPrivateCrtKeySpec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PrivateKeysTest {
  private static final KeyPair RSA = TestAuthority.keys("RSA", 1024);

  @Test
  void aKeyMatchesOnlyItsOwnCertificate() {
    KeyPair curve = TestAuthority.keys("EC", 256);
    assertTrue(PrivateKeys.matches(RSA.getPrivate(), RSA.getPublic()));
    assertTrue(PrivateKeys.matches(curve.getPrivate(), curve.getPublic()));
    assertFalse(PrivateKeys.matches(RSA.getPrivate(), TestAuthority.keys("RSA", 1024).getPublic()));
    assertFalse(PrivateKeys.matches(RSA.getPrivate(), curve.getPublic()));
    assertFalse(PrivateKeys.matches(curve.getPrivate(), RSA.getPublic()));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6})
  void aKeyWithADamagedNumberDoesNotMatch(int damaged) throws GeneralSecurityException {
    RSAPrivateCrtKey key = (RSAPrivateCrtKey) RSA.getPrivate();
    BigInteger[] n = {
      key.getModulus(),
      key.getPublicExponent(),
      key.getPrimeP(),
      key.getPrimeQ(),
      key.getPrimeExponentP(),
      key.getPrimeExponentQ(),
      key.getCrtCoefficient()
    };
    n[damaged] = n[damaged].flipBit(3);
    var spec =
        new RSAPrivateCrtKeySpec(
            n[0], n[1], key.getPrivateExponent(), n[2], n[3], n[4], n[5], n[6]);
    assertFalse(
        PrivateKeys.matches(KeyFactory.getInstance("RSA").generatePrivate(spec), RSA.getPublic()));
  }
}
