service {
  name = "escapes"
  meta {
    quote   = "say \"hello\""
    path    = "C:\\temp\tend"
    unicode = "gr\u00fc\xc3\x9f \U0001F600 größe"
    octal   = "\101"
  }
}
