# For TerraformTest. The provider gets address, token and certificates from the environment.
terraform {
  required_providers {
    consul = { source = "hashicorp/consul" }
  }
}

variable "port" { type = number }

resource "consul_node" "printer" {
  name    = "printer"
  address = "127.0.0.9"
  meta    = { external-node = "true" }
}

resource "consul_service" "ipp" {
  name    = "ipp"
  node    = consul_node.printer.name
  port    = var.port
  tags    = ["color"]
  meta    = { floor = "2" }
  weights = { passing = 5 }

  check {
    check_id = "page"
    name     = "status page"
    status   = "passing"
    http     = "http://127.0.0.9:${var.port}/?full"
    interval = "1m30s"
    timeout  = "1s"

    header {
      name  = "X-Key"
      value = ["a", "b"]
    }
  }
}

resource "consul_keys" "port" {
  key {
    path   = "print/port"
    value  = var.port
    flags  = 7
    delete = true
  }
}

resource "consul_key_prefix" "queues" {
  path_prefix = "queues/"
  subkeys     = { "empty" = "", "q${var.port}/name" = "laser" }
}

resource "consul_prepared_query" "print" {
  name         = "print-"
  service      = consul_service.ipp.name
  tags         = ["$${name.suffix}"]
  only_passing = true
  near         = "_agent"

  template {
    type   = "name_prefix_match"
    regexp = ""
  }
  failover {
    targets { datacenter = "west" }
  }
  dns { ttl = "${var.port}s" }
}

resource "consul_acl_policy" "print" {
  name        = "print"
  datacenters = ["home"]
  rules       = <<-RULES
    # ${var.port}
    key_prefix "print/" { policy = "read" }
  RULES
}

resource "consul_acl_role" "print" {
  name        = "print"
  description = var.port
  policies    = [consul_acl_policy.print.name]

  service_identities { service_name = "ipp" }
}

resource "consul_acl_token" "print" {
  description = var.port
  roles       = [consul_acl_role.print.name]

  node_identities {
    node_name  = "printer"
    datacenter = "home"
  }
  templated_policies {
    template_name = "builtin/service"
    template_variables { name = "spooler" }
  }
}

resource "consul_acl_token_policy_attachment" "anonymous" {
  token_id = "00000000-0000-0000-0000-000000000002"
  policy   = consul_acl_policy.print.name
}

resource "consul_autopilot_config" "servers" {
  max_trailing_logs = var.port
}

data "consul_agent_config" "agent" {}
data "consul_datacenters" "all" {}
data "consul_nodes" "all" { depends_on = [consul_node.printer] }
data "consul_services" "all" { depends_on = [consul_service.ipp] }

data "consul_service_health" "ipp" {
  name       = "ipp"
  filter     = "Service.Meta.floor == 2"
  depends_on = [consul_service.ipp]
}

output "found" {
  value = join(" ", flatten([
    data.consul_agent_config.agent.node_name,
    data.consul_datacenters.all.datacenters,
    data.consul_nodes.all.node_names,
    data.consul_services.all.services["ipp"],
    data.consul_service_health.ipp.results[*].service[0].port,
  ]))
}

output "paths" {
  value = [
    "query/${consul_prepared_query.print.id}",
    "acl/token/${consul_acl_token.print.id}",
    "acl/role/${consul_acl_role.print.id}",
    "acl/policy/${consul_acl_policy.print.id}",
  ]
}
