# @summary The way in which a resolver forwards. systemd-resolved has two ways, depending on its version.
type Discovery::Forwarding_kind = Enum['bind', 'dnsmasq', 'networkmanager', 'resolved-delegate', 'resolved-link', 'unbound']
