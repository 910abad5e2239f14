package io.discovery.notify.part;

import io.discovery.catalog.wire.SnapshotRecord;
import io.discovery.notify.wire.AlertWire;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Converts incidents and notifications to and from the messages of {@code alerts.proto}. */
final class AlertCodec {
  private AlertCodec() {}

  static AlertWire.Change encode(AlertCommands command) {
    AlertWire.Change.Builder change = AlertWire.Change.newBuilder();
    switch (command) {
      case AlertCommands.Decide c -> {
        AlertWire.Decide.Builder m =
            AlertWire.Decide.newBuilder().setVersion(c.version()).addAllClosed(c.closed());
        c.open().forEach(each -> m.addOpen(encode(each)));
        c.messages().forEach(each -> m.addMessages(encode(each)));
        change.setDecide(m.addAllSettled(c.settled()));
      }
      case AlertCommands.Acknowledge c ->
          change.setAcknowledge(
              AlertWire.Acknowledge.newBuilder()
                  .setName(c.name())
                  .setAcknowledgement(encode(c.acknowledgement())));
      case AlertCommands.Withdraw c -> change.setWithdraw(c.name());
      case AlertCommands.AddSilence c ->
          change.setAddSilence(
              AlertWire.AddSilence.newBuilder()
                  .setSilence(encode(c.silence()))
                  .setNow(c.nowMillis()));
      case AlertCommands.EndSilences c -> change.setEndSilences(encode(c.target()));
      case AlertCommands.Delivery c -> {
        AlertWire.Delivery.Builder m =
            AlertWire.Delivery.newBuilder()
                .setMessage(c.message())
                .setContact(c.contact())
                .setFinished(c.finished());
        AlertState.Failure failure = c.failure();
        change.setDelivery(failure == null ? m : m.setFailure(encode(failure)));
      }
    }
    return change.build();
  }

  static AlertCommands decode(AlertWire.Change m) {
    return switch (m.getCommandCase()) {
      case DECIDE ->
          new AlertCommands.Decide(
              m.getDecide().getVersion(),
              m.getDecide().getOpenList().stream().map(AlertCodec::decode).toList(),
              m.getDecide().getClosedList(),
              m.getDecide().getMessagesList().stream().map(AlertCodec::decode).toList(),
              m.getDecide().getSettledList());
      case ACKNOWLEDGE ->
          new AlertCommands.Acknowledge(
              m.getAcknowledge().getName(), decode(m.getAcknowledge().getAcknowledgement()));
      case WITHDRAW -> new AlertCommands.Withdraw(m.getWithdraw());
      case ADD_SILENCE ->
          new AlertCommands.AddSilence(
              decode(m.getAddSilence().getSilence()), m.getAddSilence().getNow());
      case END_SILENCES -> new AlertCommands.EndSilences(decode(m.getEndSilences()));
      case DELIVERY -> {
        AlertWire.Delivery d = m.getDelivery();
        yield new AlertCommands.Delivery(
            d.getMessage(),
            d.getContact(),
            d.getFinished(),
            d.hasFailure() ? decode(d.getFailure()) : null);
      }
      case COMMAND_NOT_SET ->
          throw new IllegalArgumentException(
              "the change was written by a newer version of discovery");
    };
  }

  static long recordCount(AlertState state) {
    return (state.version() == 0 ? 0L : 1L)
        + state.incidents().size()
        + state.outbox().size()
        + state.failures().size()
        + state.silences().size();
  }

  static Stream<SnapshotRecord> records(AlertState state) {
    Stream<AlertWire.Stored.Builder> version =
        state.version() == 0
            ? Stream.empty()
            : Stream.of(AlertWire.Stored.newBuilder().setVersion(state.version()));
    return Stream.of(
            version,
            state.incidents().values().stream()
                .map(each -> AlertWire.Stored.newBuilder().setIncident(encode(each))),
            state.outbox().stream()
                .map(each -> AlertWire.Stored.newBuilder().setMessage(encode(each))),
            state.failures().values().stream()
                .map(each -> AlertWire.Stored.newBuilder().setFailure(encode(each))),
            state.silences().stream()
                .map(each -> AlertWire.Stored.newBuilder().setSilence(encode(each))))
        .flatMap(part -> part)
        .map(each -> SnapshotRecord.newBuilder().setAlert(each.build().toByteString()).build());
  }

  /** Adds a record of a snapshot. */
  static AlertState plus(AlertState s, AlertWire.Stored m) {
    return switch (m.getContentCase()) {
      case VERSION ->
          new AlertState(m.getVersion(), s.incidents(), s.outbox(), s.failures(), s.silences());
      case INCIDENT ->
          new AlertState(
              s.version(),
              s.incidents().plus(m.getIncident().getId(), decode(m.getIncident())),
              s.outbox(),
              s.failures(),
              s.silences());
      case MESSAGE -> {
        if (s.outbox().size() == AlertState.MAX_OUTBOX) {
          throw new IllegalArgumentException("snapshot has too many notifications");
        }
        List<AlertMessage> outbox = new ArrayList<>(s.outbox());
        outbox.add(decode(m.getMessage()));
        yield new AlertState(
            s.version(), s.incidents(), List.copyOf(outbox), s.failures(), s.silences());
      }
      case FAILURE ->
          new AlertState(
              s.version(),
              s.incidents(),
              s.outbox(),
              s.failures().plus(m.getFailure().getContact(), decode(m.getFailure())),
              s.silences());
      case SILENCE -> {
        if (s.silences().size() == AlertState.MAX_SILENCES) {
          throw new IllegalArgumentException("snapshot has too many silences");
        }
        List<Silence> silences = new ArrayList<>(s.silences());
        silences.add(decode(m.getSilence()));
        yield new AlertState(
            s.version(), s.incidents(), s.outbox(), s.failures(), List.copyOf(silences));
      }
      case CONTENT_NOT_SET ->
          throw new IllegalArgumentException(
              "the snapshot contains data from a newer version of discovery");
    };
  }

  private static AlertWire.Incident.Builder encode(Incident i) {
    AlertWire.Incident.Builder m =
        AlertWire.Incident.newBuilder()
            .setId(i.id())
            .setKind(i.kind().name())
            .addAllMembers(i.members())
            .addAllServices(i.services())
            .addAllContacts(i.contacts())
            .setSince(i.sinceMillis())
            .setSummary(i.last().summary())
            .setUrgent(i.last().urgent())
            .setNotified(i.last().timeMillis())
            .setMessages(i.last().count())
            .addAllLost(i.last().lost());
    Incident.Extent extent = i.last().extent();
    if (extent != null) {
      m.setExtent(
          AlertWire.Extent.newBuilder()
              .setSize(extent.size())
              .addAllUnanswered(extent.unanswered())
              .setOutdated(extent.outdated()));
    }
    Incident.Acknowledgement acknowledgement = i.acknowledgement();
    return acknowledgement == null ? m : m.setAcknowledgement(encode(acknowledgement));
  }

  private static Incident decode(AlertWire.Incident m) {
    return new Incident(
        m.getId(),
        Incident.Kind.valueOf(m.getKind()),
        m.getMembersList(),
        m.getServicesList(),
        m.getContactsList(),
        m.getSince(),
        new Incident.LastMessage(
            m.getSummary(),
            m.getUrgent(),
            m.getNotified(),
            m.getMessages(),
            m.hasExtent() ? decode(m.getExtent()) : null,
            m.getLostList()),
        m.hasAcknowledgement() ? decode(m.getAcknowledgement()) : null);
  }

  private static Incident.Extent decode(AlertWire.Extent m) {
    return new Incident.Extent(m.getSize(), m.getUnansweredList(), m.getOutdated());
  }

  private static AlertWire.Silence.Builder encode(Silence s) {
    return AlertWire.Silence.newBuilder()
        .setTarget(encode(s.target()))
        .setAuthor(s.author())
        .setReason(s.reason())
        .setFrom(s.fromMillis())
        .setUntil(s.untilMillis());
  }

  private static Silence decode(AlertWire.Silence m) {
    return new Silence(
        decode(m.getTarget()), m.getAuthor(), m.getReason(), m.getFrom(), m.getUntil());
  }

  private static AlertWire.SilenceTarget.Builder encode(Silence.Target t) {
    return AlertWire.SilenceTarget.newBuilder().setKind(t.kind().name()).setName(t.name());
  }

  private static Silence.Target decode(AlertWire.SilenceTarget m) {
    return new Silence.Target(Silence.Kind.valueOf(m.getKind()), m.getName());
  }

  private static AlertWire.Acknowledgement.Builder encode(Incident.Acknowledgement a) {
    return AlertWire.Acknowledgement.newBuilder()
        .setAuthor(a.author())
        .setReason(a.reason())
        .setTime(a.timeMillis())
        .setUntil(a.untilMillis());
  }

  private static Incident.Acknowledgement decode(AlertWire.Acknowledgement m) {
    return new Incident.Acknowledgement(m.getAuthor(), m.getReason(), m.getTime(), m.getUntil());
  }

  private static AlertWire.Message.Builder encode(AlertMessage a) {
    return AlertWire.Message.newBuilder()
        .setId(a.id())
        .setIncident(a.incident())
        .setEvent(a.event())
        .setSeverity(a.severity())
        .addAllServices(a.services())
        .setSince(a.sinceMillis())
        .setTime(a.timeMillis())
        .setSubject(a.subject())
        .setText(a.text())
        .addAllContacts(a.contacts());
  }

  private static AlertMessage decode(AlertWire.Message m) {
    return new AlertMessage(
        m.getId(),
        m.getIncident(),
        m.getEvent(),
        m.getSeverity(),
        m.getServicesList(),
        m.getSince(),
        m.getTime(),
        m.getSubject(),
        m.getText(),
        m.getContactsList());
  }

  private static AlertWire.Failure.Builder encode(AlertState.Failure f) {
    return AlertWire.Failure.newBuilder()
        .setContact(f.contact())
        .setText(f.text())
        .setSince(f.sinceMillis());
  }

  private static AlertState.Failure decode(AlertWire.Failure m) {
    return new AlertState.Failure(m.getContact(), m.getText(), m.getSince());
  }
}
