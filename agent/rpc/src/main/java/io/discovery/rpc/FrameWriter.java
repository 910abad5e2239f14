package io.discovery.rpc;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.UnsafeByteOperations;
import com.google.protobuf.WireFormat;
import io.discovery.os.vertx.NettyChannels;
import io.discovery.rpc.wire.Frame;
import io.discovery.rpc.wire.Response;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.vertx.core.net.NetSocket;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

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

  private final Channel channel;
  private @Nullable ByteBuf buffered;

  FrameWriter(NetSocket socket) {
    channel = NettyChannels.of(socket);
    socket.setWriteQueueMaxSize(MAX_WAITING_BYTES);
  }

  /** Writes the last frame, and runs a task when it has left or has failed. */
  void writeLast(Frame frame, Runnable then) {
    append(frame);
    flush();
    channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(_ -> then.run());
  }

  /** Writes a frame. Returns false if too much data is waiting. */
  boolean write(Frame frame) {
    if (isFull()) {
      return false;
    }
    append(frame);
    return true;
  }

  /** Writes a reply. Returns false if too much data is waiting. */
  boolean write(long id, Reply reply) {
    byte[] body = reply.body();
    if (body.length < MIN_UNCOPIED_BYTES || !reply.isDone()) {
      Response response =
          Response.newBuilder()
              .setId(id)
              .setStatus(reply.status().code)
              .setRefusalCode(reply.isDone() ? "" : reply.code().label())
              .setBody(UnsafeByteOperations.unsafeWrap(body))
              .build();
      return write(Frame.newBuilder().setResponse(response).build());
    }
    if (isFull()) {
      return false;
    }
    flush();
    var _ = channel.writeAndFlush(Unpooled.wrappedBuffer(before(id, reply, body.length), body));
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

  /** A closed channel drops the frames; its listeners report that. */
  private boolean isFull() {
    return (!channel.isWritable() && channel.isActive())
        || (buffered != null && buffered.readableBytes() > MAX_WAITING_BYTES);
  }

  private void append(Frame frame) {
    byte[] bytes = frame.toByteArray();
    if (buffered == null) {
      buffered = channel.alloc().ioBuffer(Integer.BYTES + bytes.length);
      channel.eventLoop().execute(this::flush);
    }
    buffered.writeInt(bytes.length).writeBytes(bytes);
  }

  /** Writes the frames now, not at the end of this turn. */
  void flush() {
    ByteBuf all = buffered;
    buffered = null;
    if (all != null) {
      var _ = channel.writeAndFlush(all);
    }
  }
}
