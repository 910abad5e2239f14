# frozen_string_literal: true

# @summary Returns the content of a JSON file, which the node renders if the data contain a Deferred value.
#
# Such a content is always Sensitive, because a Deferred value is taken to be a secret.
#
# @api private
#
# @example
#   discovery::content({ 'token' => Deferred('join', [['a', 'b']]) }) =~ Sensitive[Deferred] # => true
#   discovery::content({ 'port' => 80 }) == discovery::json({ 'port' => 80 }) # => true
Puppet::Functions.create_function(:'discovery::content') do
  # @param data the data to render
  # @return [Variant[String, Sensitive[String], Sensitive[Deferred]]] a value for `content` of a `file` resource
  dispatch :content do
    param 'Any', :data
    return_type 'Variant[String, Sensitive[String], Sensitive[Deferred]]'
  end

  def content(data)
    found = []
    plain = unwrapped(data, found)
    return call_function('discovery::json', data) if found.empty?

    # Without preprocess_deferred, Puppet 7 cannot write a Sensitive result to a file.
    text = deferred.new('unwrap', [deferred.new('discovery::json', [plain])])
    Puppet::Pops::Types::PSensitiveType::Sensitive.new(text)
  end

  def deferred
    Puppet::Pops::Types::TypeFactory.deferred.implementation_class
  end

  def unwrapped(value, found)
    case value
    when Puppet::Pops::Types::PSensitiveType::Sensitive then unwrapped(value.unwrap, found)
    when Hash then value.transform_values { |item| unwrapped(item, found) }
    when Array then value.map { |item| unwrapped(item, found) }
    when deferred then value.tap { found << value }
    else value
    end
  end
end
