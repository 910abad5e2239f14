# frozen_string_literal: true

# Saves each Puppet run half a second of CPU time. As a program, this compiles the installed Ruby
# libraries; as a library, it makes Ruby load the result. Bootsnap would also install msgpack, which
# changes the features of Puppet.

# Ruby asks load_iseq for each file that it loads, and parses the file if the answer is nil.
module Bytecode
  LIBRARIES = '/usr/{lib/ruby,share/rubygems-integration}/**/*.rb'

  # A changed source has another name.
  def self.file_of(source)
    "/var/cache/bytecode/#{source.tr('/', '%')}-#{File.mtime(source).to_i}"
  end

  def self.compile(source)
    File.binwrite(file_of(source), RubyVM::InstructionSequence.compile_file(source).to_binary)
  rescue SyntaxError, Errno::ENOENT
    nil # a template, or a dangling link
  end

  def load_iseq(source)
    file = Bytecode.file_of(source)
    load_from_binary(File.binread(file)) if File.exist?(file)
  end
end

if $PROGRAM_NAME == __FILE__
  Dir.glob(Bytecode::LIBRARIES) { |source| Bytecode.compile(source) }
elsif RUBY_ENGINE == 'ruby'
  # Ruby undefines load_iseq in this class, which would hide the method of an included module.
  RubyVM::InstructionSequence.singleton_class.prepend(Bytecode)
end
