# @summary Removes the copies of Puppet's certificate and key that were made for the agent.
#
# The file `certname` shows that they are copies. Other files stay, and so does their directory then. The package
# would fill it again, unless it has the file `no-copies`.
#
# @api private
class discovery::certificates_removal {
  $script = @(SHELL)
    cd "$1" && rm -f ca.pem cert.pem crl.pem key.pem protect-key .copies .identity .next &&
    echo "While this file exists, Puppet's certificate and key are not copied here." >no-copies &&
    rm certname && if [ "$(ls -A)" = no-copies ]; then rm no-copies && rmdir "$1"; fi
    |-SHELL
  # The agent may have to return to a configuration with these files. Its user can put anything at that path, so
  # dd follows no link, waits for no writer, and reads at most 16 MiB.
  $search = 'dd if="$1" iflag=nofollow,nonblock bs=1M count=16 2>/dev/null | grep -qF -- "$2"'
  $needed = ['sh', '-c', $search, 'sh', '/var/lib/discovery/last-good-configuration.jsonl', "${discovery::certificates}/"]
  exec { 'discovery: the copies of the certificates are removed':
    command => ['sh', '-c', $script, 'sh', $discovery::certificates],
    onlyif  => [['test', '-e', "${discovery::certificates}/certname"]],
    unless  => if $discovery::ensure == 'present' { [$needed] },
    path    => ['/usr/bin', '/bin'],
  }
}
