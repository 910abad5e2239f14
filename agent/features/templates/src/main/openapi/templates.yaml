operations:
  GET /v1/template/data:
    description: Used by agents and by `discovery template render`. Needs the permission to read each source.
    uses: [blocking, consistency]
    query:
      request!: 'string; The sources as JSON, such as `{"Sources": {"pool": {"Kind": "service", "Name": "web"}}}`.'
      changes: string; The `Cluster` of the answer with that `index`. Services that have not changed since then are left out.
    200: templates.Source.Answer
  GET /v1/agent/templates:
    200: list<templates.Follower.State>
  GET /v1/agent/templates/pools:
    description: Used by the agent of a drained instance. Files that also list unhealthy instances do not count.
    query:
      in: string; The datacenter of the instances, by default this one.
      of!: string; The node of the instances.
      id!: string; The id of an instance. It may be repeated.
    200: list<string>; The paths of the files.
  GET /v1/template/in-use:
    description: Used by the agent of a drained instance in another datacenter. Needs the permission to read all nodes and services.
    query:
      node: string; The node with the templates, by default the server that answers.
      in: string; The datacenter of the instances, by default this one.
      of!: string; The node of the instances.
      id!: string; The id of an instance. It may be repeated.
    200: boolean; Whether the consumer of a file may still use one of the instances.
