"""Character offsets as UTF-8 byte offsets."""

from hypothesis import given, strategies

from parley.text.sentences import ByteOffsets


@given(strategies.text(strategies.characters(exclude_categories=())))
def test_each_offset_is_the_length_of_the_bytes_before_it(text: str) -> None:
    offsets = ByteOffsets(text)
    for position in range(len(text) + 1):
        assert offsets[position] == len(text[:position].encode(errors="surrogatepass"))
