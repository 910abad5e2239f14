# frozen_string_literal: true

require 'digest'
require 'fileutils'
require 'json'
require 'rbconfig'

module PuppetX
  module Discovery
    # The content of one template's file in a Puppet run. It talks to the agent's program `install-template`, and
    # remembers the declaration whose content was accepted, so that a run without a change starts no process.
    #
    # @api private
    class TemplateContent
      # Whether the run has waited for the servers in vain. It does not wait again for each template.
      attr_accessor :offline

      def initialize(path, installer, initial)
        @path = path
        @installer = installer
        @initial = initial
        @record = File.join(Puppet[:statedir], 'discovery_templates', digest(path)[0, 16])
      end

      # Whether the file needs no change for this declaration, or no content is known.
      def follows?(declaration)
        # Puppet asks again to tell a corrective change.
        @follows = !File.file?(@installer.first) || compare(declaration) if @follows.nil?
        @follows
      end

      def install
        @state = ask('install')
      end

      # Whether the content waits for the configuration that uses it.
      def provisional?
        @state == 'provisional'
      end

      def installed?
        !@state.nil?
      end

      # Has the content validated. Returns why the file has its old one again, or nil.
      def conclude
        return unless @pipe

        @pipe.close_write
        @state = read if %w[valid provisional].include?(@state)
        remember if @state == 'kept'
        @state.delete_prefix('failed ') if @state&.start_with?('failed ')
      ensure
        # The program goes on until the agent has rendered the same content.
        Thread.new(@pipe, &:close) if @pipe
        @pipe = nil
      end

      private

      def compare(declaration)
        @declared = digest(declaration)
        accepted, placeholder = File.file?(@record) ? File.read(@record).split : []
        # Puppet has created a deleted file again, with its initial content.
        recreated = present == digest(@initial) && present != placeholder
        return true if accepted == @declared && !recreated

        @pipe = IO.popen([RbConfig.ruby, *@installer], 'r+', err: File::NULL)
        request = { path: @path, declaration: declaration, offline: offline, fallback: (@initial if present == placeholder) }
        verdict, reason = ask(JSON.generate(request)).split(' ', 2)
        self.offline ||= verdict == 'offline'
        @declared = '-' unless %w[current differs].include?(verdict)
        return false if %w[differs fallback].include?(verdict)

        Puppet.public_send(verdict == 'failed' ? :warning : :notice, "#{@path} gets its content later: #{reason}") if reason
        remember
        true
      end

      def remember
        return if Puppet[:noop]

        FileUtils.mkdir_p(File.dirname(@record), mode: 0o700)
        File.write(@record, "#{@declared} #{present if present == digest(@initial)}\n")
      rescue SystemCallError => e
        Puppet.warning("The next run renders #{@path} again, because this run could not save its state: #{e.message}")
      end

      def ask(line)
        @pipe.puts(line)
        read
      rescue Errno::EPIPE
        read
      end

      def read
        @pipe.gets(chomp: true)&.force_encoding('UTF-8')&.scrub || "failed #{@installer.first} has ended without an answer"
      end

      def present
        File.file?(@path) ? Digest::SHA256.file(@path).hexdigest : ''
      end

      def digest(text)
        Digest::SHA256.hexdigest(text)
      end
    end
  end
end
