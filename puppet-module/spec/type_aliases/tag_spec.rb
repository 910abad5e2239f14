# frozen_string_literal: true

require 'spec_helper'

describe 'Discovery::Tag' do
  it { is_expected.to allow_value('a') }
  it { is_expected.to allow_value('traefik.http.rule=Host(`a.b`)') }

  it { is_expected.not_to allow_value('') }
  it { is_expected.not_to allow_value('  ') }
  it { is_expected.not_to allow_value("a\n") }
  it { is_expected.not_to allow_value(1) }
end
