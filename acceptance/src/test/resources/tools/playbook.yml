# For AnsibleTest, which sets the variables.
- hosts: localhost
  gather_facts: false
  module_defaults:
    group/community.general.consul: &agent
      host: 127.0.0.1
      port: "{{ https_port }}"
      scheme: https
      token: "{{ token }}"
    community.general.consul_kv: *agent
  environment:
    SSL_CERT_FILE: ca.pem
    REQUESTS_CA_BUNDLE: ca.pem
  tasks:
    - name: policy
      community.general.consul_policy:
        token: "{{ management_token }}"
        name: shop
        rules: 'key "shop/{{ port }}" { policy = "read" }'
        state: "{{ state }}"

    - name: role
      community.general.consul_role:
        token: "{{ management_token }}"
        name: shop
        description: "port {{ port }}"
        service_identities: [{service_name: shop}]
        state: "{{ state }}"

    - name: token
      community.general.consul_token:
        token: "{{ management_token }}"
        accessor_id: "{{ accessor }}"
        description: "port {{ port }}"
        policies: [{name: shop}]
        roles: [{name: shop}]
        node_identities: [{node_name: web1, datacenter: home}]
        state: "{{ state }}"

    - name: service
      community.general.consul_agent_service:
        name: shop
        address: 127.0.0.1
        service_port: "{{ port }}"
        tags: [v1]
        meta: {team: sales}
        state: "{{ state }}"

    - name: check
      community.general.consul_agent_check:
        name: heartbeat
        notes: "port {{ port }}"
        service_id: shop
        ttl: 1h
        state: "{{ state }}"

    - name: key
      community.general.consul_kv:
        key: shop/port
        value: "{{ port }}"
        state: "{{ state }}"

    - when: lock | default(false)
      block:
        - name: session
          community.general.consul_session: {name: deploy, ttl: 600, behavior: delete}
          register: session

        - name: lock
          community.general.consul_kv: {key: shop/lock, value: held, state: acquire, session: "{{ session.session_id }}"}

        - name: unlock
          community.general.consul_session: {id: "{{ session.session_id }}", state: absent}
