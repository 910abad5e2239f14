package io.discovery.api.model;

import io.discovery.api.json.Json.NullIfEmpty;
import io.discovery.api.json.Json.OmitEmpty;
import io.discovery.catalog.kv.KvEntry;
import io.discovery.catalog.sessions.Session;
import io.discovery.catalog.values.Versioned;
import java.math.BigInteger;
import java.util.List;

/** Keys, and the sessions that lock them. */
public interface KvJson {
  /** A key with its value. The flags are an unsigned number of 64 bits. */
  @SuppressWarnings("ArrayRecordComponent") // never compared or changed
  record KeyJson(
      long lockIndex,
      String key,
      BigInteger flags,
      @NullIfEmpty byte[] value,
      @OmitEmpty String session,
      long createIndex,
      long modifyIndex) {
    public static KeyJson of(Versioned<KvEntry> stored) {
      KvEntry entry = stored.value();
      BigInteger flags =
          entry.flags() >= 0
              ? BigInteger.valueOf(entry.flags())
              : new BigInteger(Long.toUnsignedString(entry.flags()));
      return new KeyJson(
          entry.lockIndex(),
          entry.key(),
          flags,
          entry.value(),
          entry.session(),
          stored.createIndex(),
          stored.modifyIndex());
    }
  }

  /** A session; its lock delay is in nanoseconds. */
  record SessionJson(
      String id,
      String name,
      String node,
      long lockDelay,
      String behavior,
      String ttl,
      List<String> nodeChecks,
      @NullIfEmpty List<ServiceCheck> serviceChecks,
      @OmitEmpty List<String> checks,
      long createIndex,
      long modifyIndex) {
    public static SessionJson of(Versioned<Session> stored) {
      Session session = stored.value();
      return new SessionJson(
          session.id(),
          session.name(),
          session.node(),
          session.lockDelay().toNanos(),
          session.behavior().wireName(),
          session.ttlText(),
          session.nodeChecks(),
          session.serviceChecks().stream().map(id -> new ServiceCheck(id, "")).toList(),
          session.checks(),
          stored.createIndex(),
          stored.modifyIndex());
    }
  }

  /** A check of a service that a session is bound to. */
  record ServiceCheck(String id, String namespace) {}

  /** The answer to the creation of a session or a prepared query. */
  record Created(String id) {}
}
