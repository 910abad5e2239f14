# @summary Adds rules to those of a policy.
#
# @api private
#
# @param rules
#   The rules of the policy, as HCL or as a hash. In a hash, a rule replaces an added one of the same
#   name.
#
# @param added
#   The rules to add.
#
# @return [Variant[String, Discovery::Rules]]
#   All rules, in the form of `rules`.
#
# @example
#   discovery::add_rules('acl = "read"', { 'operator' => 'read' }) # => "acl = \"read\"\noperator = \"read\""
function discovery::add_rules(
  Variant[String, Discovery::Rules] $rules,
  Discovery::Rules                  $added,
) >> Variant[String, Discovery::Rules] {
  if $rules =~ String {
    $lines = $added.map |$resource, $value| {
      $value ? {
        String  => "${resource} = \"${value}\"",
        default => $value.map |$name, $rule| { "${resource} ${discovery::json($name).strip} { policy = \"${rule['policy']}\" }" },
      }
    }
    $all = [$rules, $lines].flatten.join("\n")
  } else {
    $both = $rules.filter |$resource, $value| { $value =~ Hash and $added[$resource] =~ Hash }
    $all = $added + $rules + Hash($both.map |$resource, $value| { [$resource, $added[$resource] + $value] })
  }
  $all
}
