package io.discovery.rpc;

import io.discovery.raft.Message;
import io.discovery.raft.RaftCore;
import io.discovery.rpc.wire.Purpose;

/** The purpose of a connection. */
public enum ConnectionPurpose {
  /** Entries, heartbeats and votes. */
  RAFT(Purpose.PURPOSE_RAFT, 2 * RaftCore.MAX_PAYLOAD_BYTES, 200),
  /** Parts of a leader's snapshot, so that heartbeats do not wait behind them. */
  SNAPSHOT(Purpose.PURPOSE_SNAPSHOT, 1 << 20, 1_000),
  /** Calls and their replies. */
  CALLS(Purpose.PURPOSE_CALLS, 2 * RaftCore.MAX_PAYLOAD_BYTES, 1_000);

  final Purpose code;

  /** Maximum size of a frame, bytes. */
  final int maxFrameBytes;

  /**
   * Maximum pause between two attempts to connect, ms. A restarted server takes no part in the
   * consensus until its leader has connected to it.
   */
  final int maxPauseMillis;

  ConnectionPurpose(Purpose code, int maxFrameBytes, int maxPauseMillis) {
    this.code = code;
    this.maxFrameBytes = maxFrameBytes;
    this.maxPauseMillis = maxPauseMillis;
  }

  static ConnectionPurpose of(Purpose code) {
    for (ConnectionPurpose each : values()) {
      if (each.code == code) {
        return each;
      }
    }
    throw new IllegalArgumentException("the connection has an unknown purpose");
  }

  /** Returns the purpose of the connection for a consensus message. */
  static ConnectionPurpose of(Message message) {
    return message instanceof Message.InstallSnapshot ? SNAPSHOT : RAFT;
  }
}
