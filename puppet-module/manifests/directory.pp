# @summary Creates the directory named by the title, without declaring a `file` resource.
#
# Other modules, such as puppet/systemd, declare these directories with their own attributes. A second
# `file` resource would fail the catalog.
#
# @api private
define discovery::directory () {
  exec { "discovery: ${title} exists":
    command => ['mkdir', '-p', '-m', '0755', $title],
    creates => $title,
    path    => ['/usr/bin', '/bin'],
  }
}
