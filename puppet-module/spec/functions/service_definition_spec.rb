# frozen_string_literal: true

require 'spec_helper'

describe 'discovery::service_definition' do
  copied = { 'id' => 'a', 'name' => 'b', 'address' => 'c', 'weights' => {}, 'protect_threshold' => '0', 'max_unavailable' => '5%',
             'contact' => [], 'tags' => ['d'], 'announce' => 'after_run', 'enable_tag_override' => true }
  left_out = { 'tags' => [], 'announce' => 'at_once', 'enable_tag_override' => false, 'checks' => [], 'token' => 't', 'proxy' => nil }

  it { is_expected.to run.with_params(copied, 'x').and_return(copied) }
  it { is_expected.to run.with_params(left_out, 'x').and_return({}) }
  it { is_expected.to run.with_params({ 'proxy' => {}, 'kind' => false }, 'x').and_raise_error(/x has kind, .*: remove kind/) }

  # The catalog shows this order if the service has a Deferred value.
  it 'puts all checks first, and keeps the order of the other keys' do
    given = { 'port' => '0', 'checks' => [{ 'ttl' => 2 }], 'id' => 'a', 'check' => { 'ttl' => 1 } }
    expect(subject.execute(given, 'x').to_a).to eq [['checks', [{ 'ttl' => '1s' }, { 'ttl' => '2s' }]], ['port', 0], %w[id a]]
  end
end
