# @summary Converts a command and its arguments to strings.
#
# @api private
#
# @param words
#   Strings and numbers; single ones, or the whole list, may be Sensitive.
#
# @return [Variant[Array[Discovery::Text], Sensitive[Array[Discovery::Text]]]]
#   The words as strings; what is Sensitive or Deferred in `words` stays so.
#
# @example
#   discovery::strings(['-w', 5]) # => ['-w', '5']
function discovery::strings(
  Variant[Discovery::Args, Sensitive[Discovery::Args]] $words,
) >> Variant[Array[Discovery::Text], Sensitive[Array[Discovery::Text]]] {
  $strings = $words.unwrap.map |$word| {
    $word ? {
      Variant[Sensitive, Deferred] => $word,
      default                      => String($word, '%s'),
    }
  }
  $words ? {
    Sensitive => Sensitive($strings),
    default   => $strings,
  }
}
