package io.discovery.catalog.acl;

import io.discovery.catalog.wire.AclWire;
import java.util.List;

/** Converts policies, roles and tokens to and from the messages of {@code acl.proto}. */
public final class AclModelCodec {
  private AclModelCodec() {}

  public static AclWire.Policy encode(AclPolicy p) {
    var m =
        AclWire.Policy.newBuilder()
            .setId(p.id())
            .setName(p.name())
            .setDescription(p.description())
            .setText(p.text())
            .addAllDatacenters(p.datacenters())
            .addAllCertnames(p.certificates().certnames())
            .addAllRoles(p.certificates().roles())
            .addAllAuthRoles(p.certificates().authRoles())
            .setFile(p.file())
            .addAllReservedServices(p.reservation().services())
            .setOwnAddress(p.reservation().ownAddress());
    for (AclRule r : p.rules()) {
      m.addRules(
          AclWire.Rule.newBuilder()
              .setResource(r.resource().name())
              .setName(r.name())
              .setPrefix(r.prefix())
              .setLevel(r.level().name()));
    }
    return m.build();
  }

  public static AclWire.Role encode(AclRole r) {
    return AclWire.Role.newBuilder()
        .setId(r.id())
        .setName(r.name())
        .setDescription(r.description())
        .setGrants(encode(r.grants()))
        .build();
  }

  public static AclWire.Token encode(AclToken t) {
    return AclWire.Token.newBuilder()
        .setAccessorId(t.accessorId())
        .setSecretHash(t.secretHash())
        .setDescription(t.description())
        .setGrants(encode(t.grants()))
        .setLocal(t.local())
        .setCreatedAt(t.createdAt())
        .setExpiresAt(t.expiresAt())
        .build();
  }

  public static AclWire.Grants encode(AclGrants g) {
    var m = AclWire.Grants.newBuilder().addAllPolicies(g.policies()).addAllRoles(g.roles());
    for (AclGrants.ServiceIdentity s : g.services()) {
      m.addServices(
          AclWire.ServiceIdentity.newBuilder()
              .setName(s.name())
              .addAllDatacenters(s.datacenters()));
    }
    for (AclGrants.NodeIdentity n : g.nodes()) {
      m.addNodes(AclWire.NodeIdentity.newBuilder().setName(n.name()).setDatacenter(n.datacenter()));
    }
    for (AclGrants.TemplatedPolicy t : g.templates()) {
      m.addTemplates(
          AclWire.TemplatedPolicy.newBuilder()
              .setTemplate(t.template().name())
              .setName(t.name())
              .addAllDatacenters(t.datacenters()));
    }
    return m.build();
  }

  public static AclWire.Declaration encode(String server, List<AclPolicy> policies) {
    var m = AclWire.Declaration.newBuilder().setServer(server);
    policies.forEach(each -> m.addPolicies(encode(each)));
    return m.build();
  }

  public static AclPolicy decode(AclWire.Policy m) {
    return new AclPolicy(
        m.getId(),
        m.getName(),
        m.getDescription(),
        m.getText(),
        m.getRulesList().stream().map(AclModelCodec::decode).toList(),
        m.getDatacentersList(),
        new CertificateSelector(m.getCertnamesList(), m.getRolesList(), m.getAuthRolesList()),
        m.getFile(),
        new Reservation(m.getReservedServicesList(), m.getOwnAddress()));
  }

  private static AclRule decode(AclWire.Rule m) {
    return new AclRule(
        AclRule.Resource.valueOf(m.getResource()),
        m.getName(),
        m.getPrefix(),
        AclRule.Level.valueOf(m.getLevel()));
  }

  public static AclRole decode(AclWire.Role m) {
    return new AclRole(m.getId(), m.getName(), m.getDescription(), decode(m.getGrants()));
  }

  public static AclToken decode(AclWire.Token m) {
    return new AclToken(
        m.getAccessorId(),
        m.getSecretHash(),
        m.getDescription(),
        decode(m.getGrants()),
        m.getLocal(),
        m.getCreatedAt(),
        m.getExpiresAt());
  }

  public static AclGrants decode(AclWire.Grants m) {
    return new AclGrants(
        m.getPoliciesList(),
        m.getRolesList(),
        m.getServicesList().stream()
            .map(s -> new AclGrants.ServiceIdentity(s.getName(), s.getDatacentersList()))
            .toList(),
        m.getNodesList().stream()
            .map(n -> new AclGrants.NodeIdentity(n.getName(), n.getDatacenter()))
            .toList(),
        m.getTemplatesList().stream().map(AclModelCodec::decode).toList());
  }

  private static AclGrants.TemplatedPolicy decode(AclWire.TemplatedPolicy m) {
    return new AclGrants.TemplatedPolicy(
        AclTemplate.valueOf(m.getTemplate()), m.getName(), m.getDatacentersList());
  }

  public static List<AclPolicy> decode(AclWire.Declaration m) {
    return m.getPoliciesList().stream().map(AclModelCodec::decode).toList();
  }
}
