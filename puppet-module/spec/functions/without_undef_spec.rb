# frozen_string_literal: true

require 'spec_helper'

describe 'discovery::without_undef' do
  it { is_expected.to run.with_params({ 'a' => nil, 'b' => :undef }).and_return({}) }

  it 'keeps false, empty and nested values in their order' do
    given = { 'z' => false, 'y' => '', 'x' => [], 'w' => 'undef', 'v' => { 'a' => nil } }
    expect(subject.execute(given).to_a).to eq given.to_a
  end
end
