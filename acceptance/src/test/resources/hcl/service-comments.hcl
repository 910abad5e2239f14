/* A comment
   of two lines */ service { // after a brace
  name /* between */ = "comments" # at the end
  tags = [
    # before an entry
    "a#b", // after an entry
    "c//d", "e/*f*/",
  ]
}
