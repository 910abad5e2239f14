package io.discovery.acl;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.acl.AclRule.Resource;
import io.discovery.catalog.acl.AclState;
import io.discovery.catalog.acl.AclToken;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What certificates, users and agents may do. */
class GrantsTest {
  private static final AccessSettings CERTNAMES = new AccessSettings(true, true, false, true);
  private static final Requirement WRITE_KEY = Requirement.write(Resource.KEY, "a");

  private static Identity resolve(AccessSettings settings, Credential credential) {
    return new IdentityResolver("dc1", Set.of("a.example.test"), settings)
        .resolve(credential, AclState.EMPTY, 0);
  }

  private static Identity certificate(String certname) {
    return resolve(CERTNAMES, new Credential.Certificate(new Caller.Certificate(certname, "", "")));
  }

  @Test
  void aHostNameBelongsOnlyToTheCertnameInTheDomainOfTheServers() {
    Requirement web = Requirement.write(Resource.NODE, "WEB");
    assertTrue(certificate("web.example.test").withoutAcls().allows(web));
    assertFalse(certificate("web.dmz.example.test").withoutAcls().allows(web));
    assertFalse(certificate("web2.example.test").withoutAcls().allows(web));
  }

  @Test
  void anAgentGainsNothingByNamingAServerAsItsClient() {
    for (boolean acls : List.of(false, true)) {
      AccessSettings settings = new AccessSettings(true, true, acls, false);
      Identity anonymous = resolve(settings, new Credential.Token(AclToken.ANONYMOUS_SECRET));
      Identity server = certificate("a.example.test");
      assertTrue(
          Grants.ofRequest(settings, server, Identity.SERVER, anonymous)
              .effective()
              .allows(WRITE_KEY));
      assertFalse(
          Grants.ofRequest(settings, server, certificate("web.example.test"), anonymous)
              .effective()
              .allows(WRITE_KEY));
    }
  }

  @Test
  void theDefaultPolicyAllowOpensNothingForOtherHosts() {
    AccessSettings settings = new AccessSettings(true, false, true, true);
    Caller host = new Caller.Host("192.0.2.7", false);
    Identity anonymous = resolve(settings, new Credential.Token(AclToken.ANONYMOUS_SECRET));
    Grant grant =
        Grants.ofRequest(
            settings,
            Objects.requireNonNull(Grants.identity(host, settings)),
            Identity.SERVER,
            anonymous);
    assertFalse(grant.effective().allows(WRITE_KEY));
    assertFalse(grant.mayBootstrap());
    assertFalse(
        resolve(settings, new Credential.Agent(host, "web", List.of(AclToken.ANONYMOUS_SECRET)))
            .isKnown());
  }
}
