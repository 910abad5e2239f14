service {
  id                  = "meta-1"
  name                = "meta"
  port                = 0x1F90
  enable_tag_override = true
  tags                = []
  meta = {
    version  = "4.0"
    checks   = "a key that is named like a list"
  }
}
