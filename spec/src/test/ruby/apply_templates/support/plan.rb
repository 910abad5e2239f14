# frozen_string_literal: true

# Takes the place of `discovery template plan`, which needs the built distribution; TemplateHelperTest of the acceptance
# tests has the real one. The file `answer` in the current directory replaces the result, and `failure` makes it fail.
#
# usage: ruby plan.rb template plan FORMAT_OPTION OUTPUT FILE...

require 'json'

# `template render` prints the file `catalog`.
if ARGV[1] == 'render'
  print File.exist?('catalog') ? File.read('catalog') : abort('no leader')
  exit
end

_, _, format, output, *files = ARGV.map { |word| word.dup.force_encoding('UTF-8') }
File.write('calls', "#{[format, *files.map { |file| File.basename(file) }].join(' ')}\n", mode: 'a')
exit 1 if File.exist?('failure')

defaults = { 'Owner' => Process.uid.to_s, 'Group' => Process.gid.to_s, 'Mode' => '0644', 'Validate' => [], 'Reload' => [] }
result = { 'Plans' => [], 'Refused' => [] }
files.each do |file|
  templates = JSON.parse(File.read(file, encoding: 'UTF-8')).fetch('templates', [])
  result['Plans'] += templates.map { |keys| defaults.merge(keys, 'Source' => file) }
rescue JSON::ParserError
  result['Refused'] << file
end
File.binwrite(output, File.exist?('answer') ? File.binread('answer') : JSON.generate(result))
