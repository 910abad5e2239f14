# frozen_string_literal: true

module PuppetX
  module Discovery
    # Loads library files for code that runs in a Puppet server. `require` would ignore a deployed version of a file, and
    # would load the files of all environments into the same classes.
    #
    # This file itself is loaded by `require`, so its code must not change after a release.
    #
    # @api private
    module Isolated
      # @param lib the directory `lib` of the caller's version of the module
      # @param names files in `puppet_x/discovery`, which must not require each other
      # @return [Module] a new namespace in place of `PuppetX::Discovery`, with the classes of these files
      def self.load(lib, *names)
        root = Module.new
        names.each do |name|
          path = File.expand_path("puppet_x/discovery/#{name}.rb", lib)
          root.module_eval(File.read(path, encoding: 'UTF-8'), path, 1)
        end
        root::PuppetX::Discovery
      end
    end
  end
end
