# frozen_string_literal: true

# @summary Renames keys from the other spellings that Consul accepts, such as `TLSSkipVerify`.
#
# @api private
#
# @example
#   discovery::respell({ 'CheckID' => 'a' }, Discovery::Check_definition) # => { 'id' => 'a' }
Puppet::Functions.create_function(:'discovery::respell') do
  # @param given a definition with Consul's keys
  # @param known a Struct type with the keys of this module
  # @return [Hash] the definition with the keys of the type; an unknown key is unchanged
  dispatch :respell do
    param 'Hash', :given
    param 'Type', :known
    return_type 'Hash'
  end

  def respell(given, known)
    known = known.resolved_type if known.respond_to?(:resolved_type)
    names = known.elements.to_h { |element| [fold(element.name), element.name] }
    names.merge!('checkid' => 'id', 'scriptargs' => 'args')
    given.transform_keys { |key| names.fetch(fold(key), key) }
  end

  def fold(key)
    key.to_s.downcase.delete('_')
  end
end
