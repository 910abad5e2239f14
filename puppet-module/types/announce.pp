# @summary When a new service first appears in DNS: at the end of the Puppet run that declares it, or at once.
type Discovery::Announce = Enum['after_run', 'at_once']
