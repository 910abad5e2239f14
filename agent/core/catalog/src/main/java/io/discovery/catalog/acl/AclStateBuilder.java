package io.discovery.catalog.acl;

import com.google.protobuf.MessageLite;
import io.discovery.catalog.values.Versioned;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.pcollections.PSortedMap;

/**
 * Derives an {@link AclState} from another, and maintains its size and its index of hashes. A null
 * entry removes.
 */
public final class AclStateBuilder {
  /** Approximate cost of an entry's objects and tree nodes, bytes. */
  private static final int ENTRY_BYTES = 384;

  /** Approximate memory for each encoded byte: entries consist of many short strings. */
  private static final int MEMORY_FACTOR = 2;

  private PSortedMap<String, Versioned<AclPolicy>> policies;
  private PSortedMap<String, Versioned<AclRole>> roles;
  private PSortedMap<String, Versioned<AclToken>> tokens;
  private PSortedMap<String, String> accessors;
  private PSortedMap<String, Versioned<List<AclPolicy>>> declarations;
  private long bytes;

  public AclStateBuilder(AclState from) {
    policies = from.policies();
    roles = from.roles();
    tokens = from.tokens();
    accessors = from.accessors();
    declarations = from.declarations();
    bytes = from.bytes();
  }

  public void policy(String id, @Nullable Versioned<AclPolicy> entry) {
    policies = set(policies, id, entry, AclModelCodec::encode);
  }

  public void role(String id, @Nullable Versioned<AclRole> entry) {
    roles = set(roles, id, entry, AclModelCodec::encode);
  }

  public void token(String accessorId, @Nullable Versioned<AclToken> entry) {
    Versioned<AclToken> old = tokens.get(accessorId);
    if (old != null) {
      accessors = accessors.minus(old.value().secretHash());
    }
    if (entry != null) {
      accessors = accessors.plus(entry.value().secretHash(), accessorId);
    }
    tokens = set(tokens, accessorId, entry, AclModelCodec::encode);
  }

  public void declaration(String server, @Nullable Versioned<List<AclPolicy>> entry) {
    declarations = set(declarations, server, entry, all -> AclModelCodec.encode(server, all));
  }

  public boolean hasAccessor(String accessorId) {
    return tokens.containsKey(accessorId);
  }

  public boolean hasSecret(String hash) {
    return accessors.containsKey(hash);
  }

  public AclState build(long index, long bootstrapIndex) {
    return new AclState(
        index, bootstrapIndex, policies, roles, tokens, accessors, declarations, bytes);
  }

  private <T> PSortedMap<String, Versioned<T>> set(
      PSortedMap<String, Versioned<T>> table,
      String id,
      @Nullable Versioned<T> entry,
      Function<T, MessageLite> encoder) {
    bytes += size(entry, encoder) - size(table.get(id), encoder);
    return entry == null ? table.minus(id) : table.plus(id, entry);
  }

  private static <T> long size(@Nullable Versioned<T> entry, Function<T, MessageLite> encoder) {
    return entry == null
        ? 0
        : ENTRY_BYTES + (long) MEMORY_FACTOR * encoder.apply(entry.value()).getSerializedSize();
  }
}
