watches = [
  {
    type = "key"
    key  = "motd"
    args = ["/bin/true"]
  },
  { type = "services", args = ["/bin/true", "services"] },
]
