# frozen_string_literal: true

# Prints the CPU time in which Puppet applies an unchanged catalog of 1,000 files, with and without a guard.
#
# usage: ruby cost.rb HOME MODULES

require_relative 'machine'

ROUNDS = 31

home, modules = ARGV
Machine.prepare(home, modules)
machine = Machine.new("#{home}/machine")
site = <<~PUPPET
  service { 'app': ensure => running, provider => recorded }
  file { '#{machine.path('puppet.d/service_web.json')}': content => '' }
  Integer[1, 1000].each |$i| { file { "#{machine.path('www')}/${i}": content => "${i}", notify => Service['app'] } }
PUPPET
guard = "discovery_rolling_scope { 'web': manages => [Service['app']] } discovery_rolling_restart { 'web': service_id => 'web', " \
        "definition => '#{machine.path('puppet.d/service_web.json')}', command => '#{machine.path('discovery')}' }"
catalogs = [site, site + guard].map { |code| Machine.compile(code) }
catalogs.each { |catalog| machine.apply(catalog, []) }

journal = []
rounds = Array.new(ROUNDS) do
  catalogs.map do |catalog|
    before = Process.times
    journal += machine.apply(catalog, [])
    Process.times.then { |after| after.cutime + after.cstime - before.cutime - before.cstime }
  end
end
ratios = rounds.map { |plain, guarded| guarded / plain }.sort
puts format('%<plain>.2f s without a guard; with one %<median>.3f times that, quartiles %<low>.3f and %<high>.3f; %<processes>s',
            plain: rounds.map(&:first).sort[ROUNDS / 2], median: ratios[ROUNDS / 2], low: ratios[ROUNDS / 4], high: ratios[ROUNDS * 3 / 4],
            processes: journal.empty? ? 'no process was started' : journal.first)
