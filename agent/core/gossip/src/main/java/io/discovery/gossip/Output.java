package io.discovery.gossip;

import io.discovery.gossip.keys.KeyAnswer;
import io.discovery.gossip.keys.Keyring;
import io.discovery.gossip.message.Endpoint;
import io.discovery.gossip.message.Limits;
import io.discovery.gossip.message.Message;
import io.discovery.gossip.message.StreamMessage;
import java.util.List;

/**
 * What the caller has to do after a step.
 *
 * @param packets to send at once, in any order; each may be lost
 * @param calls streams to open; the result of each is {@link Input.Answered} or {@link
 *     Input.Unanswered}
 * @param answers to streams that other members have opened
 * @param events in the order in which they happened
 * @param wakeAt when to send {@link Input.TimePassed} if no other input comes before
 */
public record Output(
    List<Packet> packets, List<Call> calls, List<Answer> answers, List<Event> events, long wakeAt) {

  /**
   * Messages for one packet. They fit into {@link Limits#PACKET_BYTES} when encoded, also when
   * encrypted.
   *
   * @param checksum whether the receiver supports checksums
   */
  public record Packet(Endpoint to, boolean checksum, List<Message> messages) {}

  /**
   * A message to send on a new stream, which is closed after the answer.
   *
   * @param id identifies the call in its result
   * @param message a {@link StreamMessage.OneWay} has no answer, and its result is not reported
   * @param until deadline, by the clock of the steps, ns
   */
  public record Call(long id, Endpoint to, StreamMessage message, long until) {}

  /**
   * The answer on a stream, which is closed after it.
   *
   * @param stream {@link Input.StreamRequest#stream}
   */
  public record Answer(long stream, StreamMessage message) {}

  /** Something that happened in this step. */
  public sealed interface Event {
    /**
     * The status or the data of a member changed.
     *
     * @param change what happened to the member
     * @param member its new state; for {@link Change#REAPED} the last state before the removal
     */
    record Changed(Change change, Member member) implements Event {}

    /** The kinds of changes of a member. */
    enum Change {
      JOINED,
      UPDATED,
      /** The member does not answer probes; its services stay registered. */
      SUSPECTED,
      /** The member was suspected and has refuted it. */
      CLEARED,
      /** The member is leaving; it still answers. */
      LEAVING,
      LEFT,
      FAILED,
      /**
       * The member was removed from the list: its timeout after a failure or leave ended, or an
       * operator removed it.
       */
      REAPED
    }

    /** A user event; each is reported once. */
    record Fired(long time, String name, byte[] payload, boolean coalesce) implements Event {}

    /**
     * A query of an application whose filters match this member. It is acknowledged if the sender
     * asks for that, but not answered.
     */
    record Queried(String name, String from) implements Event {}

    /** The answer of one member to an {@link Input.AskKeys}. */
    record KeysAnswered(long id, String from, KeyAnswer answer) implements Event {}

    /** An {@link Input.AskKeys} has ended; later answers are ignored. */
    record QueryEnded(long id) implements Event {}

    /**
     * An {@link Input.Join} has ended.
     *
     * @param contacted number of addresses that answered
     * @param errors why the other addresses failed, as texts for operators
     */
    record JoinEnded(long id, int contacted, List<String> errors) implements Event {}

    /**
     * An {@link Input.ProbePaths} has ended.
     *
     * @param sent false if the member is unknown, or too many such probes are running
     * @param packet whether it has answered over UDP
     * @param stream whether it has answered over TCP
     */
    record PathsProbed(long id, boolean sent, boolean packet, boolean stream) implements Event {}

    /**
     * A request changed the keys of the pool: the caller has to use and store these from now on.
     */
    record Rekeyed(Keyring keyring) implements Event {}

    /**
     * This member has left, or is about to restart, and the other members have had time to receive
     * the message.
     */
    record Left() implements Event {}

    /**
     * Most members know another machine by this member's name. By Serf's rule this member has to
     * stop.
     */
    record Outvoted(Endpoint other) implements Event {}

    /**
     * A message for the operator. It begins with the name of the affected thing and ends with the
     * remedy.
     */
    record Noticed(boolean warning, String text) implements Event {}
  }
}
