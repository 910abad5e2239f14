package io.discovery.doctor;

import io.discovery.api.parts.Feature;
import java.util.Map;

/** The verbs {@code doctor} and {@code debug}, and the route with which they ask the servers. */
public final class DoctorFeature implements Feature {
  @Override
  public Map<String, Class<?>> verbs() {
    return Map.of("doctor", DoctorCommand.class, "debug", DebugCommand.class);
  }

  @Override
  public Running open(Host host) {
    return new ProbeEndpoint(host);
  }
}
