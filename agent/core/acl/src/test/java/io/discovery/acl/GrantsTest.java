package io.discovery.acl;

import static io.discovery.acl.SampleState.after;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.Command;
import io.discovery.catalog.acl.AclGrants;
import io.discovery.catalog.acl.AclRule.Resource;
import io.discovery.catalog.acl.AclState;
import io.discovery.catalog.acl.AclToken;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

  @ParameterizedTest
  @CsvSource({"true", "false"})
  void everyLocalUserReadsServicesButOnlyAPrivilegedOneUsesKeys(boolean privileged) {
    Caller user = new Caller.LocalUser("kim", privileged);
    Permissions permitted = Objects.requireNonNull(Grants.identity(user, CERTNAMES)).withoutAcls();
    assertTrue(permitted.readsRegistry());
    assertTrue(permitted.allows(new Requirement.Diagnostics("web")));
    assertEquals(privileged, permitted.allows(Requirement.read(Resource.KEY, "a")));
    assertEquals(privileged, permitted.allows(WRITE_KEY));
    assertEquals(
        privileged, resolve(CERTNAMES, new Credential.Agent(user, "n", List.of())).isKnown());
  }

  @ParameterizedTest
  @CsvSource({"false,false,true", "true,false,false", "false,true,false", "true,true,false"})
  void anyCertificateIsTrustedOnlyWithoutCertnamesAndAcls(
      boolean certnames, boolean acls, boolean trusted) {
    AccessSettings settings = new AccessSettings(true, certnames, acls, true);
    assertEquals(
        trusted ? Identity.TRUSTED : null,
        Grants.identity(new Caller.Certificate("web", "", ""), settings));
  }

  @Test
  void withAclsATrustedAgentMayBootstrapButNeedsATokenToWrite() {
    AccessSettings acls = new AccessSettings(true, true, true, false);
    assertTrue(Grants.ofAgent(CERTNAMES, Identity.TRUSTED).effective().allows(WRITE_KEY));
    assertFalse(Grants.ofAgent(acls, Identity.TRUSTED).effective().allows(WRITE_KEY));
    assertTrue(Grants.ofAgent(acls, Identity.TRUSTED).mayBootstrap());
    assertFalse(Grants.ofAgent(acls, certificate("web.example.test")).mayBootstrap());
  }

  @Test
  void aPermissiveClusterToleratesWhatItDoesNotPermit() {
    Grant grant = Grants.ofAgent(CERTNAMES.withEnforcing(false), certificate("web.example.test"));
    assertTrue(grant.effective().allows(WRITE_KEY));
    assertFalse(grant.permitted().allows(WRITE_KEY));
  }

  @Test
  void theDefaultPolicyAllowOpensNothingForAnAgentWithACertname() {
    Credential web = new Credential.Agent(new Caller.Certificate("web", "", ""), "web", List.of());
    Permissions permitted = resolve(new AccessSettings(true, true, true, true), web).withAcls();
    assertFalse(permitted.allows(WRITE_KEY));
    assertTrue(permitted.allows(Requirement.write(Resource.NODE, "web")));
  }

  @Test
  void anAgentTokenAdmitsOnlyItsNodeAndOnlyUntilItExpires() {
    Identity admitted = agentWithTokenOfWeb("web", 99);
    assertTrue(admitted.withAcls().allows(Requirement.write(Resource.NODE, "web")));
    assertEquals("t", admitted.accessor());
    assertEquals(100, admitted.expiresAt());
    assertFalse(agentWithTokenOfWeb("web", 100).isKnown());
    assertFalse(agentWithTokenOfWeb("db", 99).isKnown());
  }

  private static Identity agentWithTokenOfWeb(String node, long now) {
    AclGrants grants =
        new AclGrants(
            List.of(),
            List.of(),
            List.of(),
            List.of(new AclGrants.NodeIdentity("web", "dc1")),
            List.of());
    AclToken token = new AclToken("t", AclToken.hash("secret"), "", grants, false, 0, 100);
    Credential agent =
        new Credential.Agent(
            new Caller.Host("192.0.2.7", false), node, List.of("deleted", "secret"));
    return new IdentityResolver("dc1", Set.of(), new AccessSettings(true, false, true, false))
        .resolve(agent, after(SampleState.STATE, new Command.TokenCreate(token)).acl(), now);
  }
}
