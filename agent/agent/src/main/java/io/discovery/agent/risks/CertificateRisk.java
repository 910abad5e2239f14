package io.discovery.agent.risks;

import io.discovery.telemetry.metrics.Metric;
import io.discovery.telemetry.metrics.MetricValues;
import io.discovery.tls.Expiry;
import java.time.Duration;
import java.time.InstantSource;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Certificates and revocation lists that end soon. Any thread. */
public record CertificateRisk(Supplier<List<Expiry>> expiries, InstantSource clock)
    implements Supplier<String>, MetricValues.Source {
  @Override
  public String get() {
    return expiries.get().stream()
        .filter(each -> each.isNear(clock.instant()))
        .map(CertificateRisk::describe)
        .collect(Collectors.joining(" "));
  }

  private static String describe(Expiry expiry) {
    String what =
        switch (expiry.kind()) {
          case CERTIFICATE -> "The certificate of";
          case AUTHORITY -> "The CA certificate";
          case REVOCATION_LIST -> "The revocation list of";
        };
    return "%s \"%s\" is valid only until %s; renew it."
        .formatted(what, expiry.name(), expiry.until());
  }

  @Override
  public void collect(MetricValues values) {
    Map<Expiry.Kind, Long> least = new EnumMap<>(Expiry.Kind.class);
    expiries
        .get()
        .forEach(each ->
            least.merge(
                each.kind(),
                Duration.between(clock.instant(), each.until()).toSeconds(),
                Math::min));
    least.forEach((kind, seconds) ->
        values.add(Metric.TLS_EXPIRY, seconds, kind.name().toLowerCase(Locale.ROOT)));
  }
}
