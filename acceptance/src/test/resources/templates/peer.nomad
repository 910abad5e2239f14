job "peer" {
  task "peer" {
    driver = "raw_exec"
    config {
      command = "/usr/bin/tail"
      args    = ["-f", "/dev/null"]
    }
    template {
      data        = "state {{ range service \"peer\" }}up{{ end }}"
      destination = "local/peer"
      change_mode = "noop"
    }
  }
}
