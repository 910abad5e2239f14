# frozen_string_literal: true

require_relative 'support/host'

RSpec.describe 'apply-templates, when it reads declarations' do
  include_context 'a host with the helper'

  # The option and the files of each `discovery template plan`.
  def calls
    read('calls').to_s.lines(chomp: true)
  end

  it 'ends without starting the command if no file mentions templates' do
    write('agent.json', '{"server": true}')
    round
    expect([helper.running?, calls, log]).to eq [false, [], '']
  end

  it 'passes the files that the agent reads, in its order' do
    %w[conf.d/a.hcl puppet.d/c.YML puppet.d/b.json agent.json puppet.d/.hidden.json puppet.d/d.json~ conf.d/e.txt].each do |file|
      declare('pool', file: file)
    end
    File.write("#{home}/conf.d/\xFF.json".b, '{"templates": []}')
    round
    expect(calls).to eq ['-config-format= agent.json b.json c.YML a.hcl']
  end

  it "passes files of any name if the agent's options have -config-format" do
    write('defaults', "DISCOVERY_OPTS=-config-format=hcl\nDISCOVERY_OPTS=\"-ui \\\n  --config-format 'json'\"\n")
    %w[conf.d/a conf.d/a~ conf.d/.a].each { |file| declare('pool', file: file) }
    round
    expect(calls).to eq ['-config-format=json a']
  end

  it 'starts the command again only after a declaration or the command has changed' do
    declare('pool')
    round
    write('conf.d/service.json', '{"service": {}}')
    round
    helper.kill
    round
    expect(calls.size).to eq 1
    declare('pool', mode: '0600')
    round
    FileUtils.cp(path('discovery'), path('upgraded'), preserve: true)
    File.rename(path('upgraded'), path('discovery'))
    round
    expect(calls.size).to eq 3
  end

  it 'has a refused file read again in each round, and writes the files of the others' do
    write('conf.d/bad.json', '{"templates": ')
    declare('pool')
    2.times { round }
    expect([calls.size, content('pool')]).to eq [2, 'new']
  end

  it 'logs a missing directory of contents, and works once it is back' do
    declare('pool')
    round
    File.rename(path('rendered'), path('away'))
    round
    File.rename(path('away'), path('rendered'))
    render('pool', 'newer')
    round
    expect([log.lines.size, content('pool')]).to eq [1, 'newer']
  end

  it 'follows the last plans while the command fails, and then asks again' do
    %w[kept removed].each { |name| declare(name) }
    round
    write('failure', '')
    withdraw('removed')
    render('kept', 'newer')
    round
    expect([files, content('kept')]).to eq [%w[kept removed], 'newer']
    File.delete(path('failure'))
    round
    expect(files).to eq ['kept']
  end

  ['', '{"Plans": [', '[]', 'null', '{"Plans": []}', '{"Plans": [7], "Refused": []}', '{"Plans": [{}], "Refused": []}',
   '{"Plans": [], "Refused": 7}', '{"Plans": [{"Reload": ["s3cr3t"'].each do |answer|
    it "follows the last plans, and logs one line, if the command answers #{answer.inspect}" do
      declare('pool')
      round
      write('answer', answer)
      declare('pool', 'newer', mode: '0600')
      round
      expect(content('pool')).to eq 'newer'
      expect(log).to eq "#{path('discovery')} template plan has written no valid plans; the last ones stay in effect\n"
    end
  end

  ['', '{"plans": [', "\0\0\0\0", '[]', 'null', '{"plans": 7}', '{"plans": [[]]}', '{"plans": [[1,2,3,4,5,6,7,8,9]]}'].each do |stored|
    it "reads the declarations again if its stored plans are #{stored.inspect}" do
      Dir.mkdir(path('state/plans'))
      write('state/plans/plans.json', stored)
      declare('pool')
      round
      expect(content('pool')).to eq 'new'
      expect(log).to eq "#{path('state/plans/plans.json')} is damaged; the declarations are read again\n"
    end
  end

  context 'with names that are not ASCII' do
    let(:configuration) { ['dépôt'] }

    it 'writes, validates, reports and removes, although it has no locale' do
      FileUtils.mkdir([path('dépôt'), target('süd')])
      declare('süd/grün', 'böse', file: 'dépôt/grün.json', validate: shell('grep gut "$1" || ! cat "$1"', '%'))
      round
      expect(problem('süd/grün')).to eq 'validate_cmd has failed with status 1: böse'
      render('süd/grün', 'gut')
      round
      expect([content('süd/grün'), calls.size]).to eq ['gut', 1]
      File.delete(path('dépôt/grün.json'))
      round
      expect(content('süd/grün')).to be_nil
    end
  end
end
