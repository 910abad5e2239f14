package io.discovery.gossip.wire;

import io.discovery.freeports.Ports;
import io.discovery.gossip.keys.Keyring;
import io.discovery.gossip.message.Endpoint;
import io.discovery.gossip.message.Message;
import io.discovery.gossip.message.StreamMessage;
import java.io.EOFException;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** A real Serf agent with the name "real", and a client for it. */
final class SerfAgent implements AutoCloseable {
  /** Time limit for the start and for each answer, ms. */
  private static final int TIMEOUT_MILLIS = 10_000;

  private final Keyring keyring;
  private final Process process;
  private final Endpoint endpoint;

  /** Address for the commands of Serf. */
  private final Endpoint commands;

  private final DatagramSocket packets;
  private byte nonce;

  private SerfAgent(Keyring keyring, Process process, Endpoint endpoint, Endpoint commands)
      throws IOException {
    this.keyring = keyring;
    this.process = process;
    this.endpoint = endpoint;
    this.commands = commands;
    packets = new DatagramSocket(0, InetAddress.getLoopbackAddress());
    packets.setSoTimeout(TIMEOUT_MILLIS);
  }

  /** Starts an agent and waits until it answers. */
  static SerfAgent start(Keyring keyring, Path log) throws IOException {
    InetAddress here = InetAddress.getLoopbackAddress();
    int port = Ports.free();
    int commands = Ports.free();
    List<String> command =
        new ArrayList<>(List.of("serf", "agent", "-node=real", "-tag", "role=web"));
    command.add("-bind=" + here.getHostAddress() + ":" + port);
    command.add("-rpc-addr=" + here.getHostAddress() + ":" + commands);
    if (keyring.encrypts()) {
      command.add("-encrypt=" + keyring.keys().getFirst().base64());
    }
    Process process =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    SerfAgent agent =
        new SerfAgent(keyring, process, new Endpoint(here, port), new Endpoint(here, commands));
    long end = System.nanoTime() + TIMEOUT_MILLIS * 1_000_000L;
    while (!agent.answers()) {
      if (!process.isAlive() || System.nanoTime() > end) {
        agent.close();
        throw new IOException("serf does not start: " + Files.readString(log));
      }
      LockSupport.parkNanos(2_000_000);
    }
    return agent;
  }

  /** Returns the address on which the test receives packets. */
  Endpoint here() {
    return new Endpoint(packets.getLocalAddress(), packets.getLocalPort());
  }

  void send(boolean checksum, List<Message> messages) throws IOException {
    byte[] packet = Packets.pack(messages, checksum, keyring, nonce());
    packets.send(new DatagramPacket(packet, packet.length, endpoint.address(), endpoint.port()));
  }

  /** Returns the next message of that kind and skips others. */
  <T extends Message> T receive(Class<T> kind) throws IOException, MalformedMessage {
    while (true) {
      DatagramPacket packet = new DatagramPacket(new byte[1 << 16], 1 << 16);
      packets.receive(packet);
      byte[] bytes = Arrays.copyOf(packet.getData(), packet.getLength());
      for (Message message : Packets.unpack(bytes, keyring, true)) {
        if (kind.isInstance(message)) {
          return kind.cast(message);
        }
      }
    }
  }

  /** Sends a message without an answer, and waits until the agent has read it. */
  void send(StreamMessage.OneWay message) throws IOException {
    try (Socket stream = new Socket(endpoint.address(), endpoint.port())) {
      stream.setSoTimeout(TIMEOUT_MILLIS);
      stream.getOutputStream().write(StreamMessageWriter.encode(message, keyring, nonce()));
      stream.getInputStream().readAllBytes();
    }
  }

  /** Returns the answer to a message on a stream. */
  StreamMessage request(StreamMessage message) throws IOException, MalformedMessage {
    return request(StreamMessageWriter.encode(message, keyring, nonce()));
  }

  StreamMessage request(byte[] bytes) throws IOException, MalformedMessage {
    try (Socket stream = new Socket(endpoint.address(), endpoint.port())) {
      stream.setSoTimeout(TIMEOUT_MILLIS);
      stream.getOutputStream().write(bytes);
      StreamMessageReader reader = new StreamMessageReader(keyring, true);
      byte[] buffer = new byte[100];
      while (true) {
        int length = stream.getInputStream().read(buffer);
        if (length < 0) {
          throw new EOFException("the agent closed the stream");
        }
        StreamMessage message = reader.read(ByteBuffer.wrap(buffer, 0, length));
        if (message != null) {
          return message;
        }
      }
    }
  }

  @Override
  public void close() {
    process.destroyForcibly();
    packets.close();
  }

  /** The agent opens this port last. Before that it receives packets but drops some. */
  private boolean answers() {
    try (Socket stream = new Socket(commands.address(), commands.port())) {
      return stream.isConnected();
    } catch (IOException e) {
      return false;
    }
  }

  /** Returns a different nonce each time. */
  private byte[] nonce() {
    byte[] all = new byte[Packets.NONCE_BYTES];
    all[0] = nonce++;
    return all;
  }
}
