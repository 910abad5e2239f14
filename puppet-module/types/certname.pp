# @summary The name of a Puppet certificate: no pattern, no port.
type Discovery::Certname = Pattern[/\A[\w-][\w.-]*\z/]
