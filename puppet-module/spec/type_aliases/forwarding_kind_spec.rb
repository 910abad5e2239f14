# frozen_string_literal: true

require 'spec_helper'

describe 'Discovery::Forwarding_kind' do
  it { is_expected.to allow_value('resolved-link') }

  it { is_expected.not_to allow_value('systemd-resolved') }
end
