# frozen_string_literal: true

require 'spec_helper'

describe 'discovery::reload', :own_environment do
  {
    { 'ports' => { 'http' => 8501 } } => "'/usr/bin/discovery' reload -token=local -http-addr='127.0.0.1:8501'",
    { 'addresses' => { 'http' => 'unix:///run/discovery.sock' } } => "/usr/bin/systemctl reload 'discovery'",
    { 'ports' => { 'http' => -1, 'https' => 8501 } } => "/usr/bin/systemctl reload 'discovery'"
  }.each do |config, command|
    context "with #{config}" do
      let(:pre_condition) { "exec { 'reload': * => discovery::reload('/usr/bin/discovery', 'discovery', #{str_from_value(config)}) }" }

      it('returns the attributes of an exec') { expect(catalogue).to contain_exec('reload').with_command(command) }
    end
  end
end
