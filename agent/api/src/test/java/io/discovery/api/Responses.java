package io.discovery.api;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.http.HttpResponse;

/** Assertions on the responses of a {@link RunningApi}. */
public final class Responses {
  private Responses() {}

  /** Requires the status, and each of the parts in the body. Returns the body. */
  public static String assertStatus(int status, HttpResponse<String> response, String... parts) {
    assertEquals(status, response.statusCode(), () -> response + ": " + response.body());
    assertContains(response.body(), parts);
    return response.body();
  }
}
