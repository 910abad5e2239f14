package io.discovery.api;

import io.discovery.acl.Emptied;
import io.discovery.acl.Permissions;
import io.discovery.acl.Requirement;
import io.discovery.api.http.CatalogRead;
import io.discovery.api.http.HttpDate;
import io.discovery.api.http.ReadOptions;
import io.discovery.api.http.Request;
import io.discovery.api.http.Response;
import io.discovery.api.http.ResponseContent;
import io.discovery.api.http.ResponseWriter;
import io.discovery.backend.PublishedState;
import io.discovery.catalog.FilteredState;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.os.vertx.VertxInternals;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The encoded answer to a read, which is valid while the data that it was made from is unchanged.
 * Belongs to one event loop.
 */
final class EncodedAnswer {
  /** Lets a reader of keys notice that the servers were rebuilt, which the index may not show. */
  private static final String CLUSTER = "X-Discovery-Cluster";

  private final ResponseContent content;
  private final String index;

  /** Empty unless keys are read. */
  private final String cluster;

  private final ReadOptions.Consistency consistency;
  private final List<Topic> topics;
  private final CatalogRead.Part part;

  /** Weak, because a cached answer must not keep all keys of a replaced state in memory. */
  private final WeakReference<Object> source;

  private final Buffer plain;
  private final List<Requirement> unfiltered;
  private final boolean filtered;
  private final @Nullable Emptied emptied;
  private final SharedHeaders headers = new SharedHeaders();
  private @Nullable Buffer gzipped;

  /** The permissions that {@link #isVisibleTo} has checked last, and the result. */
  private @Nullable Permissions checked;

  private boolean visibleToChecked;

  /**
   * Encodes what a client with these permissions gets of a read.
   *
   * @param unfiltered see {@link CatalogRead#unfiltered}
   */
  EncodedAnswer(
      CatalogRead read,
      ReadOptions options,
      Snapshot state,
      Permissions permissions,
      List<Requirement> unfiltered,
      Supplier<String> cluster) {
    this.unfiltered = unfiltered;
    FilteredState visible =
        permissions.allowsAll(unfiltered)
            ? new FilteredState(state, false)
            : read.visible(state, permissions);
    content = read.content(visible.snapshot(), options.pretty());
    plain = VertxInternals.wrapped(content.bytes());
    index = Long.toString(read.index(state, permissions));
    consistency = options.consistency();
    topics = read.topics();
    part = read.part();
    this.cluster = part == CatalogRead.Part.KEYS ? cluster.get() : "";
    source = new WeakReference<>(part.in(state));
    filtered = visible.filtered();
    emptied = filtered ? Emptied.of(state, topics.getFirst(), permissions) : null;
  }

  ResponseContent content() {
    return content;
  }

  /** Null unless everything was left out for lack of permissions. */
  @Nullable Emptied emptied() {
    return emptied;
  }

  /** Whether something was left out for lack of permissions. */
  boolean isFiltered() {
    return filtered;
  }

  /** Whether nothing of the read can be hidden from a client with these permissions. */
  @SuppressWarnings("ReferenceEquality") // comparing the rules would take longer than the check
  boolean isVisibleTo(Permissions permissions) {
    if (permissions != checked) {
      visibleToChecked = permissions.allowsAll(unfiltered);
      checked = permissions;
    }
    return visibleToChecked;
  }

  ReadOptions.Consistency consistency() {
    return consistency;
  }

  /** The topics of the read. */
  List<Topic> topics() {
    return topics;
  }

  /** Whether the snapshot still has the object that this answer was made from. */
  boolean isValidFor(Snapshot snapshot) {
    return source.refersTo(part.in(snapshot));
  }

  /** The compressed bytes; compressed on the first request for them. */
  private Buffer gzipped() {
    Buffer known = gzipped;
    if (known == null) {
      known = VertxInternals.wrapped(ResponseWriter.compressed(content.bytes()));
      gzipped = known;
    }
    return known;
  }

  /**
   * Sends it with the headers of the state that it was made from. Completes once the client has
   * received it or disconnected.
   */
  Future<Void> send(Request request, PublishedState published, long lastContactMillis) {
    Response response = request.response();
    if (response.isOver()) {
      return Future.succeededFuture();
    }
    if (content.rest() != null) {
      describe(response, published, lastContactMillis);
      return ResponseWriter.stream(request, content);
    }
    boolean gzip = content.bytes().length > 0 && ResponseWriter.mustCompress(request);
    Buffer body = gzip ? gzipped() : plain;
    var inputs =
        new SharedHeaders.Inputs(HttpDate.now(), published.knownLeader(), lastContactMillis, gzip);
    MultiMap empty = response.emptyHeaders();
    if (empty != null && headers.copyTo(empty, inputs)) {
      response.setStatusCode(content.status());
      return response.end(body);
    }
    describe(response, published, lastContactMillis);
    if (gzip) {
      response.putHeader(HttpHeaders.CONTENT_ENCODING, ResponseWriter.GZIP);
    }
    if (empty != null) {
      headers.sent(empty, inputs, body.length());
    }
    return response.end(body);
  }

  private void describe(Response response, PublishedState published, long lastContactMillis) {
    response.putHeader(ResponseWriter.INDEX, index);
    ResponseWriter.describe(response, published, lastContactMillis);
    if (part == CatalogRead.Part.REGISTRY || part == CatalogRead.Part.INSTANCES) {
      response.putHeader(ResponseWriter.CONSISTENCY, consistency.text());
    }
    if (!cluster.isEmpty()) {
      response.putHeader(CLUSTER, cluster);
    }
    ResponseWriter.describe(response, content);
  }

  /** Upper bound of the memory that the answer uses, bytes. */
  int size() {
    // the plain bytes, and at most as many compressed bytes
    return 2 * content.bytes().length + SharedHeaders.BYTES;
  }
}
