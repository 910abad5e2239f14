package io.discovery.migration.verbs;

import io.discovery.api.parts.Feature;
import io.discovery.queries.QueriesFeature;
import io.discovery.web.WebFeature;
import java.util.List;

/** The routes of other features that the verbs need on discovery's side. */
final class ImportTarget implements Feature {
  @Override
  public Running open(Host host) {
    List<Running> features = List.of(new QueriesFeature().open(host), new WebFeature().open(host));
    return routes -> features.forEach(each -> each.addTo(routes));
  }
}
