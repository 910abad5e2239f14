# frozen_string_literal: true

# @summary Turns the entries of a folder into hashes, with a level for each slash in their keys.
#
# @api private
Puppet::Functions.create_function(:'discovery_hiera::nested') do
  # @param uri the folder, for messages
  # @param entries the values by their keys below the folder
  # @return [Hash] the values by Hiera key
  dispatch :nested do
    param 'String[1]', :uri
    param 'Hash', :entries
  end

  def nested(uri, entries)
    entries.each_with_object({}) do |(key, value), top|
      # A key that ends with a slash only marks a folder, as web pages create them.
      *folders, name = key.split('/', -1)
      # Hiera interpolates and merges by recursion, so the depth has a limit.
      refuse(uri, "has the key '#{key}', which is more than 32 folders deep", 'move it') if folders.size > 32
      parent = folders.each_index.reduce(top) do |hash, depth|
        hash[folders[depth]] ||= {}
        hash[folders[depth]].is_a?(Hash) ? hash[folders[depth]] : ambiguous(uri, folders[0..depth].join('/'))
      end
      next if name.to_s.empty?

      parent.key?(name) ? ambiguous(uri, key) : parent[name] = value
    end
  end

  def ambiguous(uri, key)
    refuse(uri, "has '#{key}' both as a key and as a folder", 'delete or rename one of them')
  end

  def refuse(uri, why, remedy)
    raise Puppet::DataBinding::LookupError, "discovery_hiera: the folder #{uri} #{why}: #{remedy}"
  end
end
