# frozen_string_literal: true

module PuppetX
  module Discovery
    class Guard
      # A guarded instance, as the catalog declares it or as an earlier run has left it.
      #
      # @!attribute declared
      #   whether this catalog asks for its guard
      # @!attribute registered
      #   whether its definition file existed when the run began
      # @!attribute ensure
      #   what the catalog says about that file: `:present`, `:absent`, or nil
      # @!attribute manages
      #   references of resources and containers
      # @!attribute containers
      #   references of the containers of its declaration, the nearest first
      # @!attribute place
      #   the path of its declaration
      # @!attribute validate
      #   the command that validates the configuration; empty for none, nil for the built-in one
      #
      # @api private
      Instance = Struct.new(:id, :definition, :declared, :registered, :ensure, :manages, :containers, :place, :whole_run, :port, :old_port,
                            :command, :options, :validate, :earlier_validate, :restart_first, keyword_init: true) do
        # What a later run needs to recognize the instance under another name, or to guard it without a declaration.
        def to_stored(finished: false)
          { 'definition' => definition, 'manages' => manages, 'class' => place, 'options' => options,
            'validate' => finished ? validate : validation }
        end

        # A commit that loses the command is still judged by it.
        def validation
          validate || earlier_validate
        end

        def shares_resource?(other)
          !(manages & other.manages).empty?
        end

        # Whether this is the new name of an instance that the catalog no longer has.
        def replaces?(other)
          declared && !registered && !other.declared && other.ensure != :present && (shares_resource?(other) || place == other.place)
        end
      end
    end
  end
end
