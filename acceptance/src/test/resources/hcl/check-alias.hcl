check {
  id            = "follows-minimal"
  name          = "Follows minimal"
  alias_service = "minimal"
}
