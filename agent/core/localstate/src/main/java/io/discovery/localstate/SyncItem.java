package io.discovery.localstate;

/** An item that is compared with the catalog separately. */
sealed interface SyncItem {
  /** The node's own record. */
  record OfNode() implements SyncItem {}

  /** A service instance, without its checks. */
  record OfService(String id) implements SyncItem {}

  /** A check. */
  record OfCheck(String id) implements SyncItem {}
}
