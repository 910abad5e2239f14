service {
  name = "interpolation"
  tags = ["${attr.hostname}", "rule=Host(`${lower("WEB")}`)", "$${x}"]
}
