# frozen_string_literal: true

# Saves most of the time in which Puppet loads its types and providers. The tests load this file first, with `ruby -r`.
#
# Puppet appends each plugin to $LOADED_FEATURES. After any such change, the next `require` of Ruby 3.1 resolves the real
# paths of all loaded files again. It does not after its own changes, so here `require` appends the file, and gets empty
# code for it. Puppet then loads the file as usual.
module LoadedFeatures
  def <<(file)
    Thread.current[:feature_without_code] = file
    require file
    include?(file) ? self : super
  ensure
    Thread.current[:feature_without_code] = nil
  end

  # Ruby asks `load_iseq` for each file that it loads, and parses the file if the answer is nil.
  module WithoutCode
    def load_iseq(file)
      pending = Thread.current[:feature_without_code]
      return compile('') if pending && File.identical?(pending, file)

      super if defined?(super)
    end
  end
end

$LOADED_FEATURES.extend(LoadedFeatures)
RubyVM::InstructionSequence.singleton_class.prepend(LoadedFeatures::WithoutCode)
