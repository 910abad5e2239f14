package io.discovery.cli.acl;

import io.discovery.api.json.Json;
import io.discovery.api.json.Property;
import io.discovery.command.ApiClient;
import io.discovery.command.Response;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.type.TypeReference;

/** The JSON object of an ACL request. */
final class AclBody {
  private final Map<String, Object> members = new LinkedHashMap<>();
  private Grants present = Grants.NONE;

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

  /** Sets the lists. Empty ones are left out: a role has no roles, an old server no templates. */
  AclBody grants(Grants grants) {
    for (Property list : Property.of(Grants.class)) {
      members.remove(list.name());
      if (list.valueIn(grants) instanceof List<?> items && !items.isEmpty()) {
        members.put(list.name(), items);
      }
    }
    return this;
  }

  /** Sends the object and returns the response. */
  Response put(ApiClient client, String path) {
    return client.put(path, Json.write(members));
  }
}
