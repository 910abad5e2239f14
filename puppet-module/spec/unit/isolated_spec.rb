# frozen_string_literal: true

require 'spec_helper'
require 'fileutils'
require 'tmpdir'
require_relative '../../lib/puppet_x/discovery/isolated'

describe PuppetX::Discovery::Isolated do
  it 'gives each caller the version that was deployed when it was loaded' do
    Dir.mktmpdir do |lib|
      FileUtils.mkdir_p("#{lib}/puppet_x/discovery")
      loaded = [1, 2].map do |version|
        File.write("#{lib}/puppet_x/discovery/sample.rb", "module PuppetX; module Discovery; SAMPLE = #{version}; end; end")
        described_class.load(lib, 'sample')
      end
      expect(loaded.map { |library| library::SAMPLE }).to eq [1, 2]
      expect(PuppetX::Discovery.constants).not_to include :SAMPLE
    end
  end
end
