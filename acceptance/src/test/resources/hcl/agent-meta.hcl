node_meta = {
  rack          = "r1"
  "os-release"  = "12"
  puppet_role   = "role::web"
}
