package io.discovery.rpc;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.UnsafeByteOperations;
import com.google.protobuf.WireFormat;
import io.discovery.rpc.wire.Frame;
import io.discovery.rpc.wire.Response;
import io.netty.buffer.Unpooled;
import io.vertx.core.Context;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.buffer.BufferInternal;
import io.vertx.core.net.NetSocket;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Writes frames to a connection. All frames of one turn of the event loop are written together,
 * because each write is a system call. Used by that loop.
 */
final class FrameWriter {
  /** Maximum size of the data that waits for a slow receiver, bytes. */
  private static final int MAX_WAITING_BYTES = 16 << 20;

  /**
   * Bodies of at least this size are written without a copy, bytes. The same body may be sent to a
   * thousand agents.
   */
  private static final int MIN_UNCOPIED_BYTES = 32 << 10;

  private final NetSocket socket;
  private final Context loop;
  private Buffer buffered = Buffer.buffer();

  FrameWriter(NetSocket socket, Context loop) {
    this.socket = socket;
    this.loop = loop;
    socket.setWriteQueueMaxSize(MAX_WAITING_BYTES);
  }

  /** Writes a frame. Returns false if too much data is waiting. */
  boolean write(Frame frame) {
    if (socket.writeQueueFull() || buffered.length() > MAX_WAITING_BYTES) {
      return false;
    }
    boolean first = buffered.length() == 0;
    FrameReader.append(buffered, frame);
    if (first) {
      loop.runOnContext(_ -> flush());
    }
    return true;
  }

  /** Writes a reply. Returns false if too much data is waiting. */
  boolean write(long id, Reply reply) {
    byte[] body = reply.body();
    if (body.length < MIN_UNCOPIED_BYTES) {
      Response response =
          Response.newBuilder()
              .setId(id)
              .setStatus(reply.status().code)
              .setBody(UnsafeByteOperations.unsafeWrap(body))
              .build();
      return write(Frame.newBuilder().setResponse(response).build());
    }
    if (socket.writeQueueFull() || buffered.length() > MAX_WAITING_BYTES) {
      return false;
    }
    buffered.appendBytes(before(id, reply, body.length));
    flush();
    // Not public API of Vert.x, whose public buffers copy the array.
    var _ = socket.write(BufferInternal.buffer(Unpooled.wrappedBuffer(body)));
    return true;
  }

  /**
   * Returns everything before the body in the frame of a reply, including the length of the frame.
   */
  private static byte[] before(long id, Reply reply, int body) {
    int fields =
        CodedOutputStream.computeUInt64Size(Response.ID_FIELD_NUMBER, id)
            + CodedOutputStream.computeUInt32Size(Response.STATUS_FIELD_NUMBER, reply.status().code)
            + CodedOutputStream.computeTagSize(Response.BODY_FIELD_NUMBER)
            + CodedOutputStream.computeUInt32SizeNoTag(body);
    int response = fields + body;
    int frame =
        CodedOutputStream.computeTagSize(Frame.RESPONSE_FIELD_NUMBER)
            + CodedOutputStream.computeUInt32SizeNoTag(response)
            + response;
    byte[] before = new byte[Integer.BYTES + frame - body];
    ByteBuffer out = ByteBuffer.wrap(before).putInt(frame);
    CodedOutputStream coded = CodedOutputStream.newInstance(out.slice());
    try {
      coded.writeTag(Frame.RESPONSE_FIELD_NUMBER, WireFormat.WIRETYPE_LENGTH_DELIMITED);
      coded.writeUInt32NoTag(response);
      coded.writeUInt64(Response.ID_FIELD_NUMBER, id);
      coded.writeUInt32(Response.STATUS_FIELD_NUMBER, reply.status().code);
      coded.writeTag(Response.BODY_FIELD_NUMBER, WireFormat.WIRETYPE_LENGTH_DELIMITED);
      coded.writeUInt32NoTag(body);
      coded.flush();
    } catch (IOException e) {
      throw new IllegalStateException("writing to memory failed", e);
    }
    return before;
  }

  private void flush() {
    Buffer all = buffered;
    buffered = Buffer.buffer();
    if (all.length() > 0) {
      var _ = socket.write(all);
    }
  }
}
