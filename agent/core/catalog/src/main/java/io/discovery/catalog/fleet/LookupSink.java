package io.discovery.catalog.fleet;

/** Takes the lookups that an agent answers. Any thread; no method blocks. */
public interface LookupSink {
  /** Discards them. */
  LookupSink NONE = _ -> {};

  /** Notes a lookup. Allocates nothing for one that it has seen. */
  void note(ServiceLookup lookup);

  /** Changes whenever the lookups are collected. Until then, a lookup need not be noted again. */
  default int round() {
    return 0;
  }
}
