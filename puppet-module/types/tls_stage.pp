# @summary The values of the deprecated parameter `tls_stage`.
type Discovery::Tls_stage = Enum['certificates_only', 'outgoing', 'required']
