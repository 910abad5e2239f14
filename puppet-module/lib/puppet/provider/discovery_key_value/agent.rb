# frozen_string_literal: true

Puppet::Type.type(:discovery_key_value).provide(:agent) do
  desc 'Uses the HTTP API of an agent.'

  def self.instances
    raise Puppet::Error, "discovery_key_value cannot list the whole store: to read keys, run 'discovery kv get'; " \
                         'to delete undeclared keys, set purge => true on their folder'
  end

  def exists?
    resource.folder? || !entry.nil?
  end

  def create
    write
  end

  def destroy
    store.delete(entry)
  end

  # There is no prefetch: it would run before Deferred tokens have a value.
  def entry
    return @entry if defined?(@entry)

    @entry = (store.entry(resource[:name], run.folder_of(resource[:name])) unless run.not_started?(resource))
  end

  # Value and flags are one write; the one that the resource does not manage stays.
  def write
    return if @written

    bytes = resource.parameter(:value)&.bytes || entry&.bytes || ''.b
    store.write(resource[:name], entry, bytes, resource.should(:flags) || entry&.flags || '0')
    @written = true
  end

  def undeclared
    @undeclared ||= run.not_started?(resource) ? [] : store.purgeable(resource[:name]) { |key| !run.keeps?(resource[:name], key) }
  end

  def delete_undeclared
    store.delete_all(undeclared)
  end

  private

  def run
    PuppetX::Discovery::Run.of(resource.catalog)
  end

  def store
    run.store(resource)
  end
end
