# frozen_string_literal: true

require 'digest/sha2'
require 'fileutils'
require 'json'
require 'tmpdir'
require_relative 'helper_process'

# The examples take the parts of Puppet, which declares templates, and of the agent, which renders them. A template has
# the name of its file in the directory `out`.
RSpec.shared_context 'a host with the helper' do
  let(:home) { File.realpath(Dir.mktmpdir('templates')) }
  let(:configuration) { %w[agent.json puppet.d conf.d] }
  let(:helper) { HelperProcess.new(home, configuration.map { |name| path(name) }) }

  before { FileUtils.mkdir(%w[puppet.d conf.d rendered state out].map { |name| path(name) }) }

  after do
    helper.close
    FileUtils.remove_entry(home)
  end

  def path(name)
    File.join(home, name)
  end

  def read(name)
    File.read(path(name), encoding: 'UTF-8') if File.file?(path(name))
  end

  def write(name, text)
    File.write(path(name), text)
  end

  def target(name)
    path("out/#{name}")
  end

  def id(name)
    Digest::SHA256.hexdigest(target(name))[0, 16]
  end

  def declaration(name)
    "puppet.d/#{File.basename(name)}.json"
  end

  # @param keys those of a plan, in lower case
  def declare(name, content = 'new', file: declaration(name), **keys)
    plan = keys.transform_keys(&:capitalize).merge(ID: id(name), Path: target(name))
    write(file, JSON.generate(templates: [plan]))
    render(name, content) if content
  end

  def withdraw(name)
    File.delete(path(declaration(name)))
  end

  def rendered(name)
    path("rendered/#{id(name)}")
  end

  def render(name, content)
    File.binwrite(rendered(name), content)
  end

  def round(&sleeping)
    helper.round(&sleeping)
  end

  def content(name)
    read("out/#{name}")
  end

  # The names in `out`, with hidden ones.
  def files
    Dir.children(path('out'), encoding: 'UTF-8').sort
  end

  def status(name)
    read("state/#{id(name)}.status")
  end

  # What the agent learns about a template; empty after a success.
  def problem(name)
    status(name).lines.drop(1).join.chomp
  end

  def log
    read('log')
  end

  # A command that runs in the directory of the example; further words are $1 and so on.
  def shell(script, *words)
    ['sh', '-c', "cd \"$0\" && #{script}", home, *words]
  end

  def reload(name = 'reload')
    shell("echo #{name} >>reloads")
  end

  def reloads
    read('reloads').to_s.split
  end
end
