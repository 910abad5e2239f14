# frozen_string_literal: true

require_relative 'guarded_machine'

RSpec.describe 'the guard, when a commit changes only a namevar' do
  include_context 'with a guarded machine'

  let(:guarded) { instance(manages: "Service['app'], Class['extra']") }
  let(:tuned) { 'sync Exec[tune]' }

  # Applies a guarded exec that runs every time.
  def tune(command, grants)
    skip 'Puppet 7 computes a Deferred command before the run' if command.start_with?('Deferred') && Puppet.version.to_i < 8
    run(1, grants, guarded, "class extra { exec { 'tune': command => #{command} } } include extra")
  end

  def reported(journal)
    JSON.parse(journal.grep(/"Outcome"/).first).fetch('Result')
  end

  { 'a string' => ["'/bin/true 1'", "'/bin/true 2'"],
    'an array' => ["['/bin/true', '1']", "['/bin/true', '2']"],
    'Sensitive' => ["Sensitive('/bin/true 1')", "Sensitive('/bin/true 2')"] }.each do |form, (old, new)|
    it "holds the command of an exec until the turn if it is #{form}, and no later run of it" do
      tune(old, no_turn)
      expect(tune(old, no_turn)).to eq [tuned]
      expect(tune(new, no_turn)).to eq %w[started refused]
      expect(tune(new, turn)).to include('drain', tuned)
      expect(tune(new, no_turn)).to eq [tuned]
    end
  end

  it 'does not report two commands as the same change' do
    tune("'/bin/true'", no_turn)
    first, second, again = [1, 2, 1].map { |number| reported(tune("'/bin/true #{number}'", turn)).fetch('Digest') }
    expect(first).to eq(again).and(satisfy { |digest| digest != second })
  end

  it 'needs a turn for each run of a Deferred command' do
    deferred = "Deferred('join', [['/bin/true', 'later'], ' '])"
    tune(deferred, no_turn)
    expect(tune(deferred, no_turn)).to eq %w[started refused]
  end

  { 'Sensitive' => "Sensitive('/bin/true hunter2')",
    'Deferred' => "Deferred('join', [['/bin/true', 'hunter2'], ' '])" }.each do |form, command|
    it "neither stores nor reports a #{form} command" do
      tune("'/bin/true'", no_turn)
      held = tune(command, no_turn) << machine.read('warnings') << machine.read('arguments')
      applied = tune(command, turn)
      stored = Dir[machine.path('state/discovery_guard.*')].map { |path| File.read(path) }
      expect([held, applied, stored]).to match [include(/Changes are held/), include(tuned), include(/Exec\[tune\]/)]
      expect((held + applied + stored).join).not_to include 'hunter2'
    end
  end

  { 'its command' => "'apply': command => '/bin/true reload',", 'its title' => "'/bin/true reload':" }.each do |place, exec|
    it "holds the drift of a file whose exec reloads the program by #{place}" do
      profile = <<~PUPPET
        class extra { file { '#{machine.path('etc/pool')}': content => 'declared' } ~> exec { #{exec} refreshonly => true } }
        include extra
      PUPPET
      run(1, no_turn, guarded, profile)
      machine.write('etc/pool', 'edited')
      expect(run(1, no_turn, guarded, profile)).to eq %w[started refused]
    end
  end

  context 'with the resources that version 0.6.0 has applied' do
    before do
      tune("'/bin/true gently'", no_turn)
      restore_state('0.6.0', 'resources')
    end

    it 'runs an unchanged exec without a turn, and then sees each change of its command' do
      expect(tune("'/bin/true gently'", no_turn)).to eq [tuned]
      expect(tune("'/bin/true gently 2'", no_turn)).to eq %w[started refused]
    end

    it 'holds a command that changes in the first run' do
      2.times { expect(tune("'/bin/true roughly'", no_turn)).to eq %w[started refused] }
    end
  end

  context 'with other types' do
    # Each is always out of sync, so only the catalog tells a commit from drift.
    before(:context) do
      GuardedMachine.home
      patterns = [[/\A(\w+):(\w+)\z/, [[:section], [:entry]]], [/\A(.*)\z/, [[:section]]]]
      { plain_entry: %i[entry], titled_entry: %i[entry], composite_entry: %i[section entry] }.each do |type, keys|
        Puppet::Type.newtype(type) do
          keys.each { |key| newparam(key, namevar: true) }
          define_singleton_method(:title_patterns) { patterns } if keys.size > 1
          define_method(:name) { title } if type == :titled_entry
          newproperty(:value) do
            define_method(:retrieve) { 'none' }
            define_method(:sync) { nil }
          end
        end
      end
    end

    { 'a namevar' => "plain_entry { 'one': entry => '%s'",
      'the namevar of a type whose name is its title' => "titled_entry { 'one': entry => '%s'",
      'a part of a composite namevar' => "composite_entry { 'one': entry => '%s'",
      'a part that a title pattern gives' => "composite_entry { 'one:%s': tag => 'entry'" }.each do |what, declaration|
      it "holds a change of #{what}, but not drift" do
        old, new = %w[a b].map { |entry| "class extra { #{format(declaration, entry)}, value => 'set' } } include extra" }
        run(1, no_turn, guarded, old)
        expect(run(1, no_turn, guarded, old)).to match [/\Async \w+_entry/]
        expect(run(1, no_turn, guarded, new)).to eq %w[started refused]
      end
    end
  end
end
