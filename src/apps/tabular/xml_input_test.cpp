// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/tabular/xml_input.hpp"

#include "apps/tabular/test_files.hpp"

namespace hanse::tabular {
namespace {

class Xml : public FileTest {
 protected:
  // Returns each tag as text[name], or the error's text.
  std::string tags_of(std::string_view content) {
    save(content);
    TextInput input(InputFile::open(path_, "f").value(), Encoding::utf8, std::size_t{1} << 20);
    XmlInput xml(input);
    for (std::string out;;) {
      const auto tags = xml.read_tags();
      if (!tags) return tags.error().text;
      if (tags->empty()) return out;
      for (const XmlTag& tag : *tags) out += fmt::format("{}[{}{}]", tag.text_before, tag.is_end ? "/" : "", tag.name);
    }
  }
};

TEST_F(Xml, ReadsABracketThatCannotStartMarkupAsText) {
  for (const char* text :
       {"Fee < 5 INV-7", "<5", "a <", "<<>>", "1 <= 2 > 0", "<€5", "< it's", "a </ b", "<!!", "<? x", "R&D < 5"}) {
    EXPECT_EQ(tags_of(fmt::format("<a>{}<é>x</a>", text)), fmt::format("[a]{}[é]x[/a]", text));
  }
  EXPECT_EQ(tags_of("<?xml?><!DOCTYPE a><a>&lt;< <!-- < --><![CDATA[<b>]]></a>"), "[a]<< <b>[/a]");
  EXPECT_EQ(tags_of("<a><\uFEFF<b>"), "[a]<\uFEFF[b]");
}

TEST_F(Xml, ReadsBracketsAcrossAnyChunkBoundary) {
  const std::string tail = "< 5<!-- c --></a>";
  for (std::size_t size = kChunkSize - tail.size() - 3; size <= kChunkSize; ++size)
    EXPECT_EQ(tags_of("<a>" + std::string(size, 'x') + tail).substr(size + 3), "< 5[/a]");
}

TEST_F(Xml, NamesTheLineOfABrokenTag) {
  EXPECT_PRED2(contains, tags_of("<a>\n<b>1 < 2\nx<y\n</a>"), "f, line 3: ");
  EXPECT_PRED2(contains, tags_of("<a>" + std::string(kChunkSize - 9, '\n') + "<b>\n\n\n\nx<y\n</a>"),
               fmt::format("f, line {}: ", kChunkSize - 4));
}

}  // namespace
}  // namespace hanse::tabular
