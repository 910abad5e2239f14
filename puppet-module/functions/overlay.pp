# @summary Merges configurations; later ones override earlier ones.
#
# Nested hashes, such as `ports`, are merged at any depth; lists are replaced.
#
# @api private
#
# @param layers
#   The configurations, in ascending priority.
#
# @return [Hash[String[1], Any]]
#   The merged configuration.
#
# @example
#   discovery::overlay([{ 'ports' => { 'dns' => 8600 } }, { 'ports' => { 'http' => 8500 } }])
function discovery::overlay(Array[Hash[String[1], Any]] $layers) >> Hash[String[1], Any] {
  $layers.reduce({}) |Hash $below, Hash $above| {
    $below + Hash($above.map |$key, $value| {
        if $value =~ Hash and $below[$key] =~ Hash {
          [$key, discovery::overlay([$below[$key], $value])]
        } else {
          [$key, $value]
        }
    })
  }
}
