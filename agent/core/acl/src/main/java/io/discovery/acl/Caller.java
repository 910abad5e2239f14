package io.discovery.acl;

/**
 * What a connection proves about its client, without any token. {@code toString} names the client
 * for messages and logs.
 */
public sealed interface Caller {
  /** This agent itself, or a server of the cluster. */
  record Agent(String node) implements Caller {
    @Override
    public String toString() {
      return "agent " + node;
    }
  }

  /**
   * A process on the agent's machine.
   *
   * @param name of its user; empty if that is unknown
   * @param privileged whether the user may act as the agent: root, the agent's user and group, and
   *     {@code access.trusted_users}
   * @param reader whether the user may read what the machine may: a client of the page's port,
   *     which has limits of its own, or of an agent of 0.6.0, which does not say who reads
   */
  record LocalUser(String name, boolean privileged, boolean reader) implements Caller {
    /** A local process whose user was not looked up, or not found. */
    public static final LocalUser UNKNOWN = new LocalUser("", false);

    public LocalUser(String name, boolean privileged) {
      this(name, privileged, false);
    }

    @Override
    public String toString() {
      return name.isEmpty() ? "local process" : "local user " + name;
    }
  }

  /**
   * The holder of a verified certificate.
   *
   * @param role Puppet's extension {@code pp_role}, or empty
   * @param authRole Puppet's extension {@code pp_auth_role}, or empty
   * @param address from which the holder connects; empty if another agent has the connection
   */
  record Certificate(String certname, String role, String authRole, String address)
      implements Caller {
    public Certificate(String certname, String role, String authRole) {
      this(certname, role, authRole, "");
    }

    @Override
    public String toString() {
      return "certificate " + certname;
    }
  }

  /**
   * Another machine that has sent no certificate.
   *
   * @param trusted whether an operator has named its address
   */
  record Host(String address, boolean trusted) implements Caller {
    @Override
    public String toString() {
      return "host " + address;
    }
  }

  /**
   * A client in another datacenter. Its certificate and its user mean nothing here, where a node of
   * the same name is another machine.
   *
   * @param client how that datacenter names it
   * @param permissions what it may do everywhere in that datacenter, and no more than that
   *     datacenter may do here
   */
  record Remote(String datacenter, String client, Permissions.BuiltIn permissions)
      implements Caller {
    @Override
    public String toString() {
      return client + " in datacenter " + datacenter;
    }
  }
}
