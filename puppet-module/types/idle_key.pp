# @summary Deprecated name of `Discovery::Ignored_key`.
type Discovery::Idle_key = Discovery::Ignored_key
