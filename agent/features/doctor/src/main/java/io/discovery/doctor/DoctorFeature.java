package io.discovery.doctor;

import io.discovery.api.parts.Feature;
import java.util.Map;

/** The verb {@code doctor}, and the route with which it asks the servers. */
public final class DoctorFeature implements Feature {
  @Override
  public Map<String, Class<?>> verbs() {
    return Map.of("doctor", DoctorCommand.class);
  }

  @Override
  public Running open(Host host) {
    return new ProbeEndpoint(host.parts());
  }
}
