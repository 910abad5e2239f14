package io.discovery.localstate;

/** An item that is compared with the catalog separately. */
sealed interface SyncItem {
  /** The node's own record. */
  record OfNode() implements SyncItem {
    @Override
    public String toString() {
      return "this node";
    }
  }

  /** A service instance, without its checks. */
  record OfService(String id) implements SyncItem {
    @Override
    public String toString() {
      return "service " + id;
    }
  }

  /** A check. */
  record OfCheck(String id) implements SyncItem {
    @Override
    public String toString() {
      return "check " + id;
    }
  }
}
