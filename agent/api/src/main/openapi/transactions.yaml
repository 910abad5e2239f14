operations:
  PUT /v1/txn:
    uses: [leader, visibility]
    body: list<Operation>; Up to 128 operations, each with one member.
    200: TransactionEndpoint.Outcome or TransactionEndpoint.ReadOutcome; Each result has one member, `KV`, `Node`, `Service` or `Check`.
    409: TransactionEndpoint.Outcome or TransactionEndpoint.ReadOutcome; Nothing was changed. `Errors` has the operations that failed.

schemas:
  Operation:
    KV: KeyOperation
    Node: NodeOperation
    Service: ServiceOperation
    Check: CheckOperation
  KeyOperation:
    Verb!: enum<set cas lock unlock get get-or-empty get-tree check-index check-session check-not-exists delete delete-cas delete-tree>
    Key!: string
    Value: base64
    Flags: unsigned
    Index: unsigned; The expected `ModifyIndex`.
    Session: string
  NodeOperation:
    Verb!: enum<set cas get delete delete-cas>
    Node!: NodeRequest
  ServiceOperation:
    Verb!: enum<set cas get delete delete-cas>
    Node!: string
    Service!: ServiceRequest
  CheckOperation:
    Verb!: enum<set cas get delete delete-cas>
    Check!: CheckRequest
  NodeRequest:
    Node: string; Required, except for `get` by `ID`.
    ID: string
    Address: string
    TaggedAddresses: map<string>
    Meta: map<string>
    ModifyIndex: unsigned; For `cas` and `delete-cas`.
