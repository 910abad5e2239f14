package io.discovery.cli.acl;

import io.discovery.api.model.AclJson.Link;
import io.discovery.command.ApiClient;
import io.discovery.command.Response;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options that select a policy or a role. */
final class AclSelection {
  @Option(names = "-id", description = "The ID, or a unique prefix of the ID.")
  private String id = "";

  @Option(
      names = "-name",
      description =
          "Name of the policy or role. To rename one, run \"update\" with its -id and the new"
              + " -name.")
  private @Nullable String name;

  String id(AclKind kind, ApiClient client) {
    return kind.id(client, id, name);
  }

  Response read(AclKind kind, ApiClient client) {
    return kind.read(client, id(kind, client));
  }

  /**
   * Reads the selected object, changes it, writes it back and returns the result.
   *
   * @param merge whether to keep its properties; the name is always kept unless another is given
   */
  Response update(AclKind kind, ApiClient client, boolean merge, Consumer<AclBody> change) {
    Response old = read(kind, client);
    Link named = old.as(Link.class);
    AclBody body = merge ? AclBody.copyOf(old) : new AclBody().set("Name", named.name());
    change.accept(body.set("Name", name));
    return body.put(client, kind.path(named.id()));
  }
}
