operations:
  GET /v1/timeline/stored:
    query:
      span: string; One of the listed spans, or a part of it. Without it, the answer lists the spans.
    200: ExchangeEndpoint.StoredTimelineJson
