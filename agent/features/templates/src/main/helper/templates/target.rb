# frozen_string_literal: true

require 'digest/sha2'
require 'etc'
require_relative 'command'
require_relative 'validations'

module Discovery
  # The file of a template. Its directory may belong to another user, so no path is resolved twice: all
  # steps work in the current directory, and owner and mode are set through the descriptor.
  class Target
    MAX_BYTES = 16 << 20

    def self.delete(path)
      File.unlink(path)
    rescue Errno::ENOENT
      nil
    end

    # The content of a regular file, or nil.
    def self.read(path)
      File.open(path, File::RDONLY | File::NOFOLLOW | File::NONBLOCK) { |file| file.read(MAX_BYTES).to_s if file.stat.file? }
    rescue Errno::ENOENT, Errno::ELOOP
      nil
    end

    # The paths whose files had no SELinux label, so that a host without labels starts no process for them again.
    def self.unlabeled
      @unlabeled ||= {}
    end

    # Replaces those files that differ, all or none; several must have the same validate_cmd without %. Yields the plan
    # of each before that, so that a reload is not lost if this process ends after the rename.
    #
    # @param contents by plan
    def self.replace(contents, validate:)
      staged = []
      contents.each do |plan, content|
        target = new(plan)
        (staged << target).last.stage(content) unless target.current?(content)
      end
      staged.first&.validate(staged) if validate
      staged.each { |target| target.commit { yield target.plan } }
    ensure
      staged.each(&:discard)
    end

    attr_reader :plan

    def initialize(plan)
      @plan = plan
      @name = "./#{File.basename(plan.path)}"
      # A validator may choose its parser by the suffix. Otherwise there is none, which no pattern of a consumer matches.
      @new = "./.discovery-#{plan.id}#{File.extname(plan.path) if plan.validate.include?('%')}"
    end

    def current?(content)
      enter do
        open_present do |file|
          stat = file.stat
          same = [stat.uid, stat.gid, stat.mode & 0o7777, stat.size] == [*owner, mode, content.bytesize]
          stat.file? && same && file.read(stat.size) == content
        end
      end
    end

    def stage(content)
      enter do
        create(@new, content) { |file| copy_label(file) }
        # Only an existing file can be covered.
        @placeholder = @plan.validates_in_place? && !File.exist?(@name)
        create(@name, '') if @placeholder
      end
    end

    def validate(staged)
      return if @plan.validate.empty?

      words = @plan.validate.map { |word| word == '%' ? new_path : word }
      words = in_place(staged) if @plan.validates_in_place?
      problem = Validations.await(@plan.path) { Command.failure('validate_cmd', words, chdir: File.dirname(@plan.path)) }
      raise Rejection, problem if problem
    end

    def commit
      yield
      enter { File.rename(@new, @name) }
      @placeholder = false
    end

    def discard
      enter do
        Target.delete(@new)
        Target.delete(@name) if @placeholder && File.zero?(@name)
      end
    end

    def new_path
      File.expand_path(@new, File.dirname(@plan.path))
    end

    # Removes the file if its content has that SHA-256; returns whether there was a file.
    def remove(digest)
      enter do
        File.open(@name, File::RDONLY | File::NOFOLLOW | File::NONBLOCK) do |file|
          own = file.stat.file? && file.size <= MAX_BYTES && Digest::SHA256.hexdigest(file.read) == digest
          raise Problem, 'its content is not from the template; delete it if nothing needs it' unless own
        end
        Target.delete(@name)
      end
    rescue Errno::ENOENT
      false
    end

    private

    def enter
      directory = File.dirname(@plan.path)
      raise Problem, "the directory #{directory} does not exist; create it" unless File.directory?(directory)

      Dir.chdir(directory) do
        raise Problem, "#{@plan.path} has a symbolic link; write the real path" if Dir.pwd.b != directory.b || File.symlink?(@name)

        yield
      end
    end

    def owner
      @owner ||= [number(@plan.owner) { |name| Etc.getpwnam(name).uid }, number(@plan.group) { |name| Etc.getgrnam(name).gid }]
    rescue ArgumentError => e
      raise Problem, "#{e.message}; create it, or correct owner and group"
    end

    def number(name)
      name.match?(/\A\d+\z/) ? name.to_i : yield(name)
    end

    def mode
      @plan.mode.to_i(8)
    end

    def open_present(&block)
      File.open(@name, File::RDONLY | File::NOFOLLOW | File::NONBLOCK, &block)
    rescue Errno::ENOENT
      nil
    end

    def create(name, content)
      Target.delete(name)
      File.open(name, File::WRONLY | File::CREAT | File::EXCL, 0o600, binmode: true) do |file|
        file.write(content)
        file.chown(*owner)
        file.chmod(mode)
        yield file if block_given?
        file.fsync
      end
    end

    # The policy labels files such as /etc/hosts by their names, but not at a rename.
    def copy_label(file)
      return if Target.unlabeled[@plan.path]

      open_present do |old|
        copied = system('chcon', '--reference=/proc/self/fd/3', '/proc/self/fd/4', 3 => old, 4 => file, err: File::NULL)
        Target.unlabeled[@plan.path] = !copied && !File.exist?('/sys/fs/selinux/enforce')
      end
    end

    # The command reads the whole configuration. It runs in a mount namespace of its own, in which the new
    # files cover the old ones, so that no other process sees a file that may be bad.
    def in_place(staged)
      script = 'while [ "$1" != -- ]; do mount --bind "$1" "$2" || exit; shift 2; done; shift; exec "$@"'
      mounts = staged.flat_map { |target| [target.new_path, target.plan.path] }
      ['unshare', '--mount', 'sh', '-c', script, 'sh', *mounts, '--', *@plan.validate]
    end
  end
end
