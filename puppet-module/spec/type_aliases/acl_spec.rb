# frozen_string_literal: true

require 'spec_helper'

describe 'Discovery::Acl' do
  it do
    is_expected.to allow_value({ 'enabled' => true, 'default_policy' => 'deny',
                                 'tokens' => { 'agent' => sensitive('x'), 'master' => 'y' } })
  end

  it { is_expected.not_to allow_value({ 'default_policy' => 'read' }) }
  it { is_expected.not_to allow_value({ 'tokens' => { 'agents' => 'x' } }) }
end
