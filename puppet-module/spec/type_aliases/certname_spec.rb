# frozen_string_literal: true

require 'spec_helper'

describe 'Discovery::Certname' do
  it { is_expected.to allow_values('a.example.lan', 'web_1') }

  ['', '*.lan', 'a.lan:8301', '.lan', "a\n"].each do |value|
    it { is_expected.not_to allow_value(value) }
  end
end
