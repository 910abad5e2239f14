package io.discovery.acceptance.tools;

import io.discovery.acceptance.Agent;
import io.discovery.acceptance.Command;
import io.discovery.acceptance.Dig;
import io.discovery.acceptance.Distribution;
import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.Http;
import io.discovery.acceptance.Page;
import io.discovery.freeports.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.UUID;

/**
 * One server whose ACLs deny by default. Tools get its HTTPS port and a token with a policy of
 * docs/integrate/tools.md; tests use plain HTTP.
 */
public final class SecuredAgent implements AutoCloseable {
  /** Whether HTTPS requires a certificate of the client. */
  public enum ClientCertificate {
    REQUIRED,
    OPTIONAL
  }

  private final Page page = new Page(Path.of("../docs/integrate/tools.md"));
  private final String managementToken = UUID.randomUUID().toString();
  private final int httpsPort = Ports.free();
  private final Path certificates;
  private final Agent agent;
  private final Http management;

  /**
   * Starts the server and lets DNS read nodes and services.
   *
   * @param certificates directory for {@code ca.pem}, {@code client.pem} and {@code client.key}
   */
  public SecuredAgent(String name, Path certificates, ClientCertificate client) throws IOException {
    this.certificates = certificates;
    issue("ca", "-addext", "keyUsage=critical,keyCertSign");
    issueLeaf("server", "subjectAltName=IP:127.0.0.1");
    issueLeaf("client", "extendedKeyUsage=clientAuth");
    String configuration =
        """
        ports { https = %d }
        tls { https {
          ca_file = "%s", cert_file = "%s", key_file = "%s", verify_incoming = %b
        } }
        acl {
          enabled = true, default_policy = "deny"
          tokens { initial_management = "%s" }
        }
        """
            .formatted(
                httpsPort,
                file("ca.pem"),
                file("server.pem"),
                file("server.key"),
                client == ClientCertificate.REQUIRED,
                managementToken);
    agent = Agent.server(Distribution.directory(name), "-hcl=" + configuration);
    management = agent.http().withToken(managementToken);
    try {
      agent.ready();
      Eventually.awaitTrue(
          "the management token exists",
          () -> management.get("/v1/acl/token/self").status() == 200);
      management
          .put("/v1/agent/token/dns", "{\"Token\": \"%s\"}".formatted(token("dns")))
          .requireSuccess();
    } catch (IOException | RuntimeException | AssertionError e) {
      agent.close();
      throw e;
    }
  }

  private void issueLeaf(String name, String extension) throws IOException {
    String leaf = "basicConstraints=CA:FALSE";
    issue(name, "-CA", "ca.pem", "-CAkey", "ca.key", "-addext", leaf, "-addext", extension);
    // Some tools run as another user.
    Files.setPosixFilePermissions(
        Path.of(file(name + ".key")), PosixFilePermissions.fromString("rw-r--r--"));
  }

  private void issue(String name, String... options) {
    String line =
        "openssl req -x509 -nodes -days 9 -newkey ec -pkeyopt ec_paramgen_curve:P-256"
            + " -subj /CN=%1$s -keyout %1$s.key -out %1$s.pem ".formatted(name)
            + String.join(" ", options);
    Command.of(line.split(" ", -1)).in(certificates).check();
  }

  /** Creates the policy {@code NAME.hcl} of the page and returns the secret of a token with it. */
  public String token(String policy) throws IOException {
    String name = policy + "-" + UUID.randomUUID();
    String rules = page.file(policy + ".hcl").replace("\"", "\\\"").replace("\n", "\\n");
    management
        .put("/v1/acl/policy", "{\"Name\": \"%s\", \"Rules\": \"%s\"}".formatted(name, rules))
        .requireSuccess();
    return management
        .put("/v1/acl/token", "{\"Policies\": [{\"Name\": \"%s\"}]}".formatted(name))
        .requireSuccess()
        .json()
        .get("SecretID")
        .text();
  }

  /** Returns the path of a certificate or key. */
  public String file(String name) {
    return certificates.resolve(name).toString();
  }

  /** Returns the port of HTTPS on 127.0.0.1. */
  public int httpsPort() {
    return httpsPort;
  }

  /** Returns the secret of a token that may do everything. */
  public String managementToken() {
    return managementToken;
  }

  /** Returns a client that may do everything. */
  public Http management() {
    return management;
  }

  /** Returns a client with a new token for that policy of the page. */
  public Http client(String policy) throws IOException {
    return agent.http().withToken(token(policy));
  }

  /** Returns the ports in the SRV records of a name. */
  public List<Integer> ports(String name) {
    return dig().brief(name, "SRV").stream()
        .map(record -> Integer.valueOf(record.split(" ", -1)[2]))
        .sorted()
        .toList();
  }

  /** Returns a client of the agent's DNS. */
  public Dig dig() {
    return agent.dig();
  }

  /** Returns the process, whose HTTP client sends no token. */
  public Agent agent() {
    return agent;
  }

  @Override
  public void close() {
    agent.close();
  }
}
