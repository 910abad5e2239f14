---
role: role::puppetserver
# Takes effect with profile::discovery::puppet_srv.
discovery::puppet_srv::server: true
