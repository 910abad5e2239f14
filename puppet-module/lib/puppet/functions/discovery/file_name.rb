# frozen_string_literal: true

# After Puppet has loaded a plugin, even a needless require makes Ruby 3.1 resolve the paths of all loaded files.
require 'digest' unless defined?(Digest)

# @summary Returns the part of a file name for an id; different ids have different names.
#
# Every byte other than a letter, a digit, `.`, `_` and `-` is written as `%` and two hexadecimal
# digits, so the name shows the id, and `a/b`, `a_b` and `a%2Fb` have different names. File systems
# allow 255 bytes, and tools that write a temporary file beside the final one need some of them. A
# longer name is therefore cut and ends with `~` and the SHA-256 digest of the id; no short name
# contains a `~`.
#
# @api private
#
# @example
#   discovery::file_name('web/eu') # => 'web%2Feu'
Puppet::Functions.create_function(:'discovery::file_name') do
  # @param id the id of a service or check, or the title of a watch
  # @return [String[1]] at most 165 bytes of letters, digits and `%._-~`
  dispatch :of do
    param 'Discovery::Id', :id
    return_type 'String[1]'
  end

  def of(id)
    longest = 165
    bytes = id.encode(Encoding::UTF_8).b
    name = bytes.gsub(/[^A-Za-z0-9._-]/n) { |byte| format('%%%02X', byte.ord) }.encode(Encoding::UTF_8)
    return name if name.length <= longest

    digest = Digest::SHA256.hexdigest(bytes)
    "#{name[0, longest - digest.length - 1]}~#{digest}"
  end
end
