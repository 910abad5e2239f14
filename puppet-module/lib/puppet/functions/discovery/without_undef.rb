# frozen_string_literal: true

# @summary Returns the entries of a hash whose values are not undef.
#
# `filter` gives the same result, but creates a scope for each entry, which is slow in a catalog with many definitions.
#
# @api private
#
# @example
#   discovery::without_undef({ 'port' => 80, 'address' => undef }) # => { 'port' => 80 }
Puppet::Functions.create_function(:'discovery::without_undef') do
  # @param given any hash
  # @return [Hash] the other entries in their order; nested values are unchanged
  dispatch :without_undef do
    param 'Hash', :given
    return_type 'Hash'
  end

  # Functions of Puppet's legacy API represent undef by a symbol.
  def without_undef(given)
    given.reject { |_key, value| value.nil? || value.equal?(:undef) }
  end
end
