job "many" {
  task "many" {
    driver = "raw_exec"
    config {
      command = "/usr/bin/tail"
      args    = ["-f", "/dev/null"]
    }
    template {
      data        = <<-EOT
        {{ range services }}{{ if in .Tags "many-peer" }}backend {{ .Name }}
        {{ range service .Name }}  server {{ .Address }}:{{ .Port }} {{ .ServiceMeta.state }}
        {{ end }}{{ end }}{{ end }}
      EOT
      destination = "local/many"
      change_mode = "noop"
    }
  }
}
