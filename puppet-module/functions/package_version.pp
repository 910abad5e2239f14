# @summary Returns the version to install from a package file.
#
# @api private
#
# @param source
#   The location of the file, which is named `NAME_VERSION_ARCH.deb` or `NAME-VERSION-RELEASE.ARCH.rpm`.
#
# @param wanted
#   The value of `package_ensure`, if it is set.
#
# @return [Discovery::Package_version]
#   The value of `wanted`, or else the version in the file name.
#
# @example
#   discovery::package_version('puppet:///modules/profile/discovery_0.4.0_amd64.deb') # => '0.4.0'
#   discovery::package_version('https://example.lan/discovery_1.0%7Erc1_arm64.deb') # => '1.0~rc1'
#   discovery::package_version('/srv/discovery-0.4.0-1.x86_64.rpm') # => '0.4.0-1'
function discovery::package_version(
  Discovery::Package_source $source,
  Optional[Discovery::Package_version] $wanted = undef,
) >> Discovery::Package_version {
  if $wanted == 'latest' {
    fail("discovery: package_ensure is 'latest', but a package file has only one version: remove package_ensure")
  }
  if $wanted =~ NotUndef {
    $version = $wanted
  } else {
    $name = $source.regsubst(/[?#].*/, '').split('/')[-1]
    # A URL may contain these characters of a version in their percent-encoded form.
    $plain = $name.regsubst(/%7[Ee]/, '~', 'G').regsubst(/%2[Bb]/, '+', 'G')
    $version = $plain ? {
      /\A[^_]+_(\d[A-Za-z0-9.+~-]*)_[a-z0-9-]+\.deb\z/            => $1,
      /\A.+-(\d[A-Za-z0-9.+~]*-[A-Za-z0-9.]+)\.[a-z0-9_]+\.rpm\z/ => $1,
      default                                                     => fail(
        "discovery: the file name ${name} has no version: keep the package's original file name, or set package_ensure to the version"
      ),
    }
  }
  $version
}
