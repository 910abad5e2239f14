# frozen_string_literal: true

require 'fileutils'
require 'json'
require 'tmpdir'

module Discovery
  # The declared templates and their due reloads; both outlast this process. `discovery template plan`
  # reads the declarations, and runs only after they have changed.
  class Plans
    COMMAND = ENV.fetch('DISCOVERY_COMMAND', '/usr/bin/discovery')
    Plan = Struct.new(:id, :source, :path, :owner, :group, :mode, :validate, :reload)
    KEYS = %w[ID Source Path Owner Group Mode Validate Reload].freeze

    attr_reader :all

    def initialize(directory, configuration)
      @directory = FileUtils.mkdir_p(directory).first
      File.chmod(0o700, directory)
      @configuration = configuration
      @declares = {}
      stored = load
      @all = stored.fetch('plans', []).map { |values| Plan.new(*values) }
      @version = stored['version']
    end

    # Reads changed declarations, and yields each template that is no longer declared.
    def update
      files = declarations
      version = [version_of(COMMAND), *files]
      return if version == @version

      plans, refused = convert(files.map(&:first))
      return unless plans

      kept, removed = @all.reject { |old| plans.any? { |plan| plan.id == old.id } }.partition { |old| refused.include?(old.source) }
      removed.each do |plan|
        yield plan
        forget_reload(plan)
      end
      @all = plans + kept
      # A refused file is read again next time, because the remedy may concern its directory.
      @version = refused.empty? ? version : nil
      store
    end

    def note_reload(plan)
      File.write(marker(plan), '') unless plan.reload.empty?
    end

    def reload_due?(plan)
      File.exist?(marker(plan))
    end

    def forget_reload(plan)
      FileUtils.rm_f(marker(plan))
    end

    private

    def marker(plan)
      "#{@directory}/#{plan.id}.reload"
    end

    def version_of(path)
      stat = File.stat(path)
      [path, stat.ino, stat.ctime.to_f] if stat.file?
    rescue Errno::ENOENT, Errno::ELOOP
      nil
    end

    # The versions of the files that mention templates.
    def declarations
      paths = @configuration.flat_map { |place| File.directory?(place) ? files_in(place) : place }
      versions = paths.map { |path| version_of(path.dup.force_encoding('UTF-8')) }.compact
      @declares = versions.map { |version| [version, @declares.fetch(version) { File.binread(version.first).match?(/templates/i) }] }.to_h
      versions.select { |version| @declares[version] }
    end

    def files_in(directory)
      names = Dir.children(directory, encoding: 'UTF-8').select(&:valid_encoding?)
      names.grep(/\A[^.].*\.(json|hcl|ya?ml)\z/i).sort.map { |name| "#{directory}/#{name}" }
    end

    # Returns the plans and the refused files, or nil if the command has failed.
    def convert(files)
      return [[], []] if files.empty?

      # In memory, so that a full disk is met where it can be reported.
      Dir.mktmpdir('discovery-templates', '/run') do |work|
        next unless system(COMMAND, 'template', 'plan', "#{work}/plans", *files, in: File::NULL)

        result = JSON.parse(File.read("#{work}/plans", encoding: 'UTF-8'))
        [result.fetch('Plans').map { |plan| Plan.new(*plan.values_at(*KEYS)) }, result.fetch('Refused')]
      end
    end

    def load
      JSON.parse(File.read("#{@directory}/plans.json", encoding: 'UTF-8'))
    rescue Errno::ENOENT
      {}
    rescue JSON::ParserError
      warn "#{@directory}/plans.json is damaged; the declarations are read again"
      {}
    end

    def store
      File.open("#{@directory}/new", 'wb') do |file|
        file.write(JSON.generate('version' => @version, 'plans' => @all.map(&:to_a)))
        file.fsync
      end
      File.rename("#{@directory}/new", "#{@directory}/plans.json")
    rescue SystemCallError => e
      warn "the plans cannot be stored: #{e.message}"
    end
  end
end
