# frozen_string_literal: true

require 'spec_helper'

describe 'Discovery::Template_format' do
  it { is_expected.to allow_value('nginx_upstream') }

  it { is_expected.not_to allow_value('nginx') }
end
