# frozen_string_literal: true

require 'spec_helper'

describe 'discovery::json' do
  it 'sorts the keys at every depth, in the same layout on every Ruby' do
    is_expected.to run.with_params({ 'b' => [1, 2.5, true, nil], 'a' => { 'z' => 'ü/"\\', 'B' => {} }, 'aa' => [] }).and_return(<<~'JSON')
      {
        "a": {
          "B": {},
          "z": "ü/\"\\"
        },
        "aa": [],
        "b": [
          1,
          2.5,
          true,
          null
        ]
      }
    JSON
  end

  it 'does not depend on the order of the keys' do
    expect(subject.execute({ 'a' => { 'c' => 1, 'b' => 2 }, 'd' => 3 })).to eq subject.execute({ 'd' => 3, 'a' => { 'b' => 2, 'c' => 1 } })
  end

  {
    { 'a' => [{ 'b' => sensitive('s3cr3t') }] } => %({\n  "a": [\n    {\n      "b": "s3cr3t"\n    }\n  ]\n}\n),
    sensitive({}) => "{}\n"
  }.each do |data, text|
    it "makes the whole text of #{data.inspect} sensitive" do
      expect(subject.execute(data)).to be_a(Puppet::Pops::Types::PSensitiveType::Sensitive).and have_attributes(unwrap: text)
    end
  end

  {
    'the key 1, which is not a string' => { 1 => 'a' },
    'a value of the type Regexp' => { 'a' => /b/ },
    'a value of the type Type[Integer]' => { 'a' => Puppet::Pops::Types::PIntegerType::DEFAULT },
    'a value of the type Default' => { 'a' => :default },
    'a value of the type Binary' => { 'a' => Puppet::Pops::Types::PBinaryType::Binary.from_base64('AAAA') }
  }.each do |what, data|
    it "refuses #{what}" do
      is_expected.to run.with_params(data).and_raise_error(containing("discovery::json cannot write #{what}", 'use strings, numbers'))
    end
  end
end
