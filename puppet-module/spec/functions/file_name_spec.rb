# frozen_string_literal: true

require 'spec_helper'

describe 'discovery::file_name' do
  # File systems allow 255 bytes, of which service_ and .json need 13.
  longest = 165

  { 'puppetmaster' => 'puppetmaster', 'web-1.example_lan' => 'web-1.example_lan', 'a/b' => 'a%2Fb', 'a_b' => 'a_b', 'a%2Fb' => 'a%252Fb',
    'a b' => 'a%20b', '~' => '%7E', 'ü' => '%C3%BC', '..' => '..', 'Web' => 'Web' }.each do |id, name|
    it { is_expected.to run.with_params(id).and_return(name) }
  end

  it 'cuts a long name and ends it with a digest of the whole id' do
    names = ['x' * longest, 'x' * (longest + 1), 'x' * (longest + 2), 'ü' * 255].map { |id| subject.execute(id) }
    expect(names).to match ['x' * longest, /\Ax{100}~[0-9a-f]{64}\z/, /\Ax{100}~[0-9a-f]{64}\z/, /\A[%0-9A-F]{100}~[0-9a-f]{64}\z/]
    expect(names.uniq).to eq names
  end

  it 'gives different ids different names' do
    # Escaped characters, the escape character and parts of escape sequences, so that an ambiguous escaping causes a collision.
    pieces = ['a', 'A', '/', '%', '2F', '%2F', '_', '~', '.', '-', ' x', 'é', '25', '7E']
    random = Random.new(20_260_101)
    ids = Set.new
    while ids.size < 3000
      id = Array.new(random.rand(1...90)) { pieces.sample(random: random) }.join
      ids << id unless id.start_with?(' ') || id.size > 255
    end
    names = ids.map { |each| subject.execute(each) }
    expect(names.uniq.size).to eq ids.size
    expect(names.grep_v(/\A[A-Za-z0-9._%~-]{1,#{longest}}\z/)).to be_empty
  end
end
