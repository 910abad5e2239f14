operations:
  GET /v1/reservations:
    description: With `service`, the parameters describe a planned reservation, which is used instead of the policies. All but the last two may be repeated.
    query:
      service: string; A name to reserve, in which `*` matches any text.
      certname: string; A certname that may register it, in which `*` matches any text.
      pp-role: string; A value of `pp_role` that may register it.
      pp-auth-role: string; A value of `pp_auth_role` that may register it.
      own-address: present; An instance must have its machine's own address.
      local: present; Used by servers. Lists only the instances whose agents are connected to this server.
    200: reservations.Survey.Result
