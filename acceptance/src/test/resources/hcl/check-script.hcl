check {
  id       = "script"
  name     = "Script"
  args     = ["/bin/sh", "-c", "test -n \"${HOME}\" || exit 0"]
  interval = "1h"
  timeout  = "5s"
}
