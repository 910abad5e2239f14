# frozen_string_literal: true

# After Puppet has loaded a plugin, even a needless require makes Ruby 3.1 resolve the paths of all loaded files.
require 'fileutils' unless defined?(FileUtils.rm_f)
require 'json' unless defined?(JSON.parse)

Puppet::Type.newtype(:discovery_template_successors) do
  @doc = <<-TEXT
    @summary Stops the template helper from changing a file that a `file` resource takes over. The class `discovery` declares it.

    The helper cannot tell this from the file, whose content may be the same. So a marker beside the directory of the
    declarations tells it. The helper removes the marker together with its template.

    @api private
  TEXT

  newparam(:name, namevar: true) { desc 'The directory of the declarations.' }

  # Puppet calls this before it applies any resource, and after resources such as concat_file have generated their files.
  # A relationship to those files could close a cycle.
  def pre_run_check
    return if noop?

    marked = Dir.glob('.template_*.json.succeeded', base: File.dirname(self[:name])).map { |name| File.basename(name[1..], '.succeeded') }
    (Dir.glob('template_*.json', base: self[:name]) | marked).each do |name|
      update(File.join(self[:name], name), File.join(File.dirname(self[:name]), ".#{name}.succeeded"))
    rescue SystemCallError => e
      warning("could not tell the template helper whether a file resource replaces #{name}: #{e.message}")
    end
  end

  private

  # The marker of a declaration that an earlier run has purged stays: the helper may not have run since.
  def update(declaration, marker)
    return unless declared?(declaration) || File.file?(declaration)
    return FileUtils.rm_f(marker) unless succeeded?(declaration)

    File.open(marker, File::WRONLY | File::CREAT | File::NOFOLLOW, 0o644).close
  end

  def succeeded?(declaration)
    return false if declared?(declaration) || !catalog.resource(:file, self[:name])&.purge?

    path = JSON.parse(File.read(declaration, encoding: 'UTF-8')).dig('templates', 0, 'path')
    path.is_a?(String) && declared?(path)
  rescue JSON::ParserError, TypeError, NoMethodError
    # Not a file of discovery::template.
    false
  end

  def declared?(path)
    file = catalog.resource(:file, path)
    !file.nil? && file.should(:ensure) != :absent
  end
end
