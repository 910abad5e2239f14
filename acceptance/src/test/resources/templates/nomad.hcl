# Nomad renders templates with consul-template. The other fingerprinters would ask the metadata addresses of clouds.
data_dir             = "/srv/nomad/data"
disable_update_check = true
client {
  network_speed     = 1000
  cpu_total_compute = 2000
  options {
    "fingerprint.allowlist" = "arch,consul,cpu,host,memory,network,nomad,signal,storage"
    "driver.allowlist"      = "raw_exec"
  }
  # As the program consul-template runs by default: without a delay and without a second process.
  template {
    disable_file_sandbox = true
    wait {
      min = "0s"
      max = "0s"
    }
  }
}
