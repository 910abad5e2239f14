# frozen_string_literal: true

require 'spec_helper'

describe 'the specs of the data types' do
  let(:specs) do
    Dir[File.expand_path('../type_aliases/*_spec.rb', __dir__)].to_h do |file|
      [File.basename(file, '_spec.rb'), File.read(file)]
    end
  end

  it 'have valid and invalid values for every type' do
    types = Dir[File.expand_path('../../types/*.pp', __dir__)].map { |file| File.basename(file, '.pp') }
    expect(specs.keys).to match_array(types)
    expect(specs.values).to all(include('.to allow_value', '.not_to allow_value'))
  end
end
