package io.discovery.cli.acl;

import com.fasterxml.jackson.core.type.TypeReference;
import io.discovery.api.json.Json;
import io.discovery.api.model.AclJson.Link;
import io.discovery.api.model.AclJson.NodeIdentity;
import io.discovery.api.model.AclJson.ServiceIdentity;
import io.discovery.command.ApiClient;
import io.discovery.command.Response;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The JSON object of an ACL request. */
final class AclBody {
  private final Map<String, Object> members = new LinkedHashMap<>();
  private Grants present = new Grants(List.of(), List.of(), List.of(), List.of());

  record Grants(
      List<Link> policies,
      List<Link> roles,
      List<ServiceIdentity> serviceIdentities,
      List<NodeIdentity> nodeIdentities) {}

  /** Begins with all members of an object that was read from the agent. */
  static AclBody copyOf(Response existing) {
    AclBody body = new AclBody();
    body.members.putAll(existing.as(new TypeReference<Map<String, Object>>() {}));
    body.present = existing.as(Grants.class);
    return body;
  }

  /** Sets a member; null, the value of an option that is not given, changes nothing. */
  AclBody set(String key, @Nullable Object value) {
    if (value != null) {
      members.put(key, value);
    }
    return this;
  }

  /** The links and identities that it began with. */
  Grants present() {
    return present;
  }

  /** Sets a list; with {@code merge}, the given entries follow the kept ones. */
  <T> void list(String key, boolean merge, List<T> kept, List<T> given) {
    set(key, merge ? Stream.concat(kept.stream(), given.stream()).toList() : given);
  }

  /** Sends the object and returns the response. */
  Response put(ApiClient client, String path) {
    return client.put(path, Json.write(members));
  }
}
