operations:
  GET /v1/timeline/stored:
    query:
      span: string; One of the listed spans, or a part of it. Without it, the answer lists the spans.
    200: ExchangeEndpoint.StoredTimelineJson
  GET /v1/timeline:
    description: Lists only the events that the client may see. It needs read permission on a service, node or key that it names.
    uses: [period]
    query:
      service: string; Only this service, with the events of its machines.
      node: string; Only this machine.
      key: string; Keys that begin with this text.
      by: string; Only events whose actor contains this text, in any case.
      kind: string; Kinds such as `puppet`, or `puppet.failed`, separated by commas.
      limit: integer; Most events in the answer, up to 1000. The default is 100.
      cursor: string; `Next` of the previous answer.
      repeats: boolean; Lists every repetition of an event.
    200: TimelineJson.PageJson
  GET /v1/timeline/availability/{service}:
    description: Also needs `node:read` on all names.
    path: string; Name of the service.
    uses: [period]
    query:
      steps: integer; Most steps in the answer, up to 500. The default is 288.
    200: TimelineJson.AvailabilityJson
  GET /v1/timeline/last-change:
    query:
      node!: string; Name of the machine.
      id: string; Id of an instance on it. Without it, the failure is that of the machine.
    200: LastChangeJson

groups:
  period:
    query:
      since: string; The beginning, such as `2h`, `3d`, `03:00`, `yesterday`, a date or RFC 3339. The default is a day before the end, or 30 days with `key`.
      until: string; The end, in the same forms. The default is now.
      around: string; Instead of both, 30 minutes to each side of this time, or this day.
      zone: string; The zone of these times, such as `Europe/Paris`. The default is UTC.
