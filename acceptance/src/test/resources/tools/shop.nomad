# For NomadTest. The task serves the file that its template renders.
variable "port" { type = number }
variable "tag" { type = string }

job "shop" {
  group "web" {
    update { min_healthy_time = "1s" }
    network {
      port "http" { static = var.port }
    }
    task "web" {
      driver = "raw_exec"
      config {
        command = "/usr/bin/python3"
        args    = ["-m", "http.server", "-b", "127.0.0.1", "-d", "local", "${var.port}"]
      }
      template {
        destination = "local/index.html"
        change_mode = "noop"
        data        = "{{ key `shop/greeting` }}{{ range service `shop` }} {{ .Port }}{{ end }}"
        wait {
          min = "10ms"
          max = "1s"
        }
      }
      service {
        name = "shop"
        port = "http"
        tags = [var.tag]
        meta { version = var.tag }
        weights { passing = 7 }
        check {
          name     = "http"
          type     = "http"
          path     = "/"
          interval = "1s"
          timeout  = "10s"
          header { Accept = ["text/html"] }
        }
        check {
          name     = "tcp"
          type     = "tcp"
          interval = "1s"
          timeout  = "10s"
        }
        check {
          name     = "script"
          type     = "script"
          command  = "/bin/true"
          interval = "1s"
          timeout  = "10s"
        }
      }
    }
  }
}
