# @summary A directory that `./run --package` has published: its address, and the text of its public key.
type Discovery::Package_repository = Struct[
  {
    'url' => Pattern[/\A(https?:\/\/|file:\/\/\/)[\]\[A-Za-z0-9._~:\/%+-]+\z/],
    'key' => Pattern[/\A-----BEGIN PGP PUBLIC KEY BLOCK-----\n[[:print:]\n]+\n-----END PGP PUBLIC KEY BLOCK-----\n*\z/],
  }
]
