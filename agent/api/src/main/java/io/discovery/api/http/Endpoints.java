package io.discovery.api.http;

/** A group of routes with their handlers. */
public interface Endpoints {
  /** Adds its rows to the table of the API. */
  void addTo(Routes routes);
}
