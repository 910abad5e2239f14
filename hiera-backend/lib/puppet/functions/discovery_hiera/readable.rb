# frozen_string_literal: true

# @summary Returns the value of a key, unless it contains cipher text or bytes that are not UTF-8.
#
# Only the lookups of that key fail, so the other keys of its document stay usable.
#
# @api private
Puppet::Functions.create_function(:'discovery_hiera::readable') do
  # @param uri the document, for messages
  # @param key the Hiera key, for messages
  # @param value its value before interpolation
  # @return [Any] the value
  dispatch :readable do
    param 'String[1]', :uri
    param 'String[1]', :key
    param 'Any', :value
  end

  def readable(uri, key, value)
    texts(value).each do |text|
      refuse(uri, key, 'is not valid UTF-8', 'store it in that encoding') unless text.valid_encoding?
      # As eyaml and SOPS write it. eyaml also accepts it without the name of the method.
      next unless text.match?(%r{ENC\[(?:\w+,[^\[\]]+|[A-Za-z0-9+/=\s]{32,})\]})

      refuse(uri, key, 'is encrypted (ENC[...]), and this level does not decrypt',
             "move the key to a level with eyaml_lookup_key, or write 'ENC%{}[' to get the cipher text")
    end
    value
  end

  def texts(value)
    case value
    when String then [value]
    when Array, Hash then value.flat_map { |part| texts(part) }
    else []
    end
  end

  def refuse(uri, key, why, remedy)
    raise Puppet::DataBinding::LookupError, "discovery_hiera: the value of '#{key}' in #{uri} #{why}: #{remedy}"
  end
end
