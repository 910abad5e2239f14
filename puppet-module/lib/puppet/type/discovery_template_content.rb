# frozen_string_literal: true

Puppet::Type.newtype(:discovery_template_content) do
  @doc = <<-TEXT
    @summary Gives the file of a new or changed template its content within the run. `discovery::template` declares it.

    @api private
  TEXT

  newparam(:name, namevar: true) { desc 'The path of the file.' }
  newparam(:installer) { desc 'The program `install-template` with its options. The package of an older agent lacks it.' }
  newparam(:initial_content) { desc 'The content while the catalog gives none.' }

  newproperty(:declaration) do
    desc 'The declaration that the content follows.'

    # Puppet stores the value of a property on the disk, even a Sensitive one.
    munge do |text|
      @text = text.respond_to?(:unwrap) ? text.unwrap : text
      Digest::SHA256.hexdigest(@text)
    end

    def retrieve
      :unknown
    end

    def insync?(_present)
      resource.content.follows?(@text)
    end

    def sync
      resource.content.install
    end

    def should_to_s(_value)
      'rendered from the catalog'
    end

    def change_to_s(_present, value)
      should_to_s(value)
    end
  end

  # A Puppet server creates no instance, and so does not load the library.
  def initialize(*)
    require_relative '../../puppet_x/discovery/template_content'
    require_relative '../../puppet_x/discovery/template_hooks'
    super
  end

  def content
    @content ||= PuppetX::Discovery::TemplateContent.new(self[:name], Array(self[:installer]), self[:initial_content].to_s)
  end
end
