# Packages install a file like this one, in which every key is a comment.
#server = true
// data_dir = "/opt/consul"
/*
ports {
  http = 1
}
*/
