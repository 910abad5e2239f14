package io.discovery.rpc;

import com.google.protobuf.InvalidProtocolBufferException;
import io.discovery.rpc.wire.Frame;
import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import java.util.function.Consumer;

/**
 * Decodes frames from the received bytes. It stores only received bytes, whatever length a frame
 * claims to have. Used by one connection.
 */
final class FrameReader implements Handler<Buffer> {
  /** Never appended to: the next bytes replace it. */
  private static final Buffer EMPTY = Buffer.buffer(0);

  private final Consumer<Frame> frames;
  private final Consumer<String> invalid;
  private int maxBytes;
  private Buffer pending = EMPTY;
  private boolean ended;
  private long complete;

  /**
   * @param maxBytes maximum size of a frame, bytes, until {@link #allow} is called
   * @param invalid called once with the reason if the data is invalid; nothing more is read then
   */
  FrameReader(int maxBytes, Consumer<Frame> frames, Consumer<String> invalid) {
    this.maxBytes = maxBytes;
    this.frames = frames;
    this.invalid = invalid;
  }

  /** Changes the maximum size, from the next frame on. */
  void allow(int bytes) {
    maxBytes = bytes;
  }

  /** Returns the received size of an incomplete frame, bytes. */
  int held() {
    return pending.length();
  }

  /** Returns the number of complete frames. */
  long complete() {
    return complete;
  }

  /** Stops reading and releases the received bytes. */
  void end() {
    ended = true;
    pending = EMPTY;
  }

  @Override
  public void handle(Buffer more) {
    if (ended) {
      return;
    }
    pending = pending.length() == 0 ? more : pending.appendBuffer(more);
    int at = 0;
    while (!ended && pending.length() - at >= Integer.BYTES) {
      int length = pending.getInt(at);
      if (length < 0 || length > maxBytes) {
        stop(
            "a frame has the length %d, which is not between 0 and %d bytes"
                .formatted(length, maxBytes));
        return;
      }
      if (pending.length() - at - Integer.BYTES < length) {
        break;
      }
      at += Integer.BYTES;
      frame(pending.getBytes(at, at + length));
      at += length;
    }
    if (!ended && at > 0) {
      // This copies the bytes, because a slice would keep everything that was read before.
      pending = at == pending.length() ? EMPTY : pending.getBuffer(at, pending.length());
    }
  }

  private void frame(byte[] bytes) {
    complete++;
    try {
      frames.accept(Frame.parseFrom(bytes));
    } catch (InvalidProtocolBufferException | RuntimeException | StackOverflowError e) {
      stop("an RPC message is invalid: " + e.getMessage());
    }
  }

  private void stop(String why) {
    end();
    invalid.accept(why);
  }

  /** Appends a frame, preceded by its length. */
  static void append(Buffer to, Frame frame) {
    byte[] bytes = frame.toByteArray();
    to.appendInt(bytes.length).appendBytes(bytes);
  }

  static Buffer buffer(Frame frame) {
    Buffer buffer = Buffer.buffer();
    append(buffer, frame);
    return buffer;
  }
}
