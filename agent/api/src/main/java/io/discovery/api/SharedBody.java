package io.discovery.api;

import io.discovery.api.http.ResponseWriter;
import org.jspecify.annotations.Nullable;

/** Bytes that many responses send, so they are compressed only once. Any thread. */
final class SharedBody {
  private final byte[] plain;
  private byte @Nullable [] gzipped;

  SharedBody(byte[] plain) {
    this.plain = plain;
  }

  byte[] plain() {
    return plain;
  }

  synchronized byte[] encoded(boolean gzip) {
    if (!gzip) {
      return plain;
    }
    if (gzipped == null) {
      gzipped = ResponseWriter.compressed(plain);
    }
    return gzipped;
  }
}
