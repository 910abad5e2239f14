operations:
  GET /v1/template/data:
    description: Used by agents and by `discovery template render`. Needs the permission to read each source.
    uses: [blocking, consistency]
    query:
      request!: 'string; The sources as JSON, such as `{"Sources": {"pool": {"Kind": "service", "Name": "web"}}}`.'
    200: templates.Source.Answer
  GET /v1/agent/templates:
    200: list<templates.Follower.State>
