package io.discovery.timeline;

import io.discovery.api.parts.Feature;

/** The timeline of events, which the servers keep on their disks. */
public final class TimelineFeature implements Feature {
  @Override
  public Running open(Host host) {
    return _ -> {};
  }
}
