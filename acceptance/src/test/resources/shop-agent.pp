# The agent of each machine of a Shop. The first machine is the server.
$server = $facts['networking']['hostname'].regsubst('\d$', '1')
$first = $facts['networking']['hostname'] == $server
class { 'discovery':
  server                     => $first,
  bootstrap_expect           => if $first { 1 },
  retry_join                 => ["${server}.example.test"],
  client_addr                => '0.0.0.0',
  config_hash                => { encrypt => 'Y29tbWl0cy10ZXN0LW9ubHktbm8tc2VjcmV0LWtleSE=' },
  enable_local_script_checks => true,
  announce                   => 'at_once',
}
