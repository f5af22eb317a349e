// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/text_encoding.hpp"

#include <gtest/gtest.h>

#include "base/config_file.hpp"
#include "testing/saved_text.hpp"

namespace hanse {
namespace {

TEST(TextEncoding, IsTheSameHoweverItWasSaved) {
  const std::string text = "[a]\n# Größe, 尺寸, 🚢\nname = Zoë\n\nlast = 1\n";
  for (const Saved& saved : saved_by_all(text)) {
    const auto decoded = decode_text(saved.bytes, "file");
    ASSERT_TRUE(decoded) << saved.way << ": " << decoded.error().text;
    EXPECT_EQ(trimmed(*decoded), trimmed(text)) << saved.way;
  }
}

TEST(TextEncoding, LeavesWhatIsNoEncodingAlone) {
  for (const std::string text : {"", "a",
                                 "# Gr\xf6\xdf"
                                 "e\n",
                                 "a\rb\n"})
    EXPECT_EQ(decode_text(text, "file").value(), text);
  EXPECT_TRUE(is_utf8("Größe 🚢"));
  EXPECT_FALSE(
      is_utf8("Gr\xf6\xdf"
              "e"));
  EXPECT_FALSE(is_utf8("Gr\xc3"));
}

TEST(TextEncoding, RefusesBrokenUtf16ByTheNameOfTheFile) {
  const std::string good = as_utf16("ab", true, true);
  EXPECT_EQ(decode_text(std::string("\xff\xfe\0\0a\0\0\0", 8), "UTF-32").value(), "a");
  for (const std::string& broken : {good + "x", good + "\x01\xd8"}) {
    const auto decoded = decode_text(broken, "node.ini");
    ASSERT_FALSE(decoded);
    EXPECT_EQ(decoded.error().text, "node.ini is not valid UTF-8 or UTF-16: save it as UTF-8");
  }
}

TEST(TextEncoding, PrintsNothingThatSteersATerminal) {
  EXPECT_EQ(printable("Grüße,\t世界 🚢"), "Grüße,\t世界 🚢");
  EXPECT_EQ(printable("a\n\x1b[2Jb\x7f"), "a\\x0a\\x1b[2Jb\\x7f");
  EXPECT_EQ(printable("\xc2\x9b"
                      "2J \xe2\x80\xae \xff"),
            "\\xc2\\x9b2J \\xe2\\x80\\xae \\xff");
}

TEST(ConfigFile, TakesWhatOtherProgramsWrite) {
  auto file = ConfigFile::parse("[a]\nquoted = \"x y\"\nown = say \"x\"\nflag = True\noff = FALSE\n", "node.ini");
  ASSERT_TRUE(file);
  EXPECT_EQ(file->find("a", "quoted"), "x y");
  EXPECT_EQ(file->find("a", "own"), "say \"x\"");
  EXPECT_TRUE(file->flag_or("a", "flag", false).value());
  EXPECT_FALSE(file->flag_or("a", "off", true).value());
}

TEST(ConfigFile, RejectsANulAnywhereInASetting) {
  const std::string comment = "# A file of this length is not taken for UTF-16.\n",
                    settings = "[a]\npath = conf/ca.crt";
  for (std::size_t at = 0; at <= settings.size(); ++at) {
    const auto file = ConfigFile::parse(comment + std::string(settings).insert(at, 1, '\0'), "node.ini");
    ASSERT_FALSE(file) << at;
    EXPECT_TRUE(file.error().text.contains("NUL")) << file.error().text;
  }
}

}  // namespace
}  // namespace hanse
