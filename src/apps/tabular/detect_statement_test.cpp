// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <gtest/gtest.h>

#include "apps/tabular/detect.hpp"

namespace hanse::tabular {
namespace {

TEST(DetectStatement, RecognisesVariants) {
  const std::pair<std::string_view, Format> cases[] = {
      {":20:A\n:25:1\n", Format::mt940},
      {":25:1\n:28C:1/1\n:60F:C260105EUR0,\n", Format::mt940},
      {"BANKNL2A\r\n940\r\nBANKNL2A\r\n:25:1\r\n:28:1\r\n:60M:D260105EUR1,00\r\n", Format::mt940},
      {"01,BANK,CLIENT,260105,2300,1,,,2/\n", Format::bai2},
      {"01,BANK,CLIENT,260105,2300,1,,,3/\n", Format::bai2},
      {"01,BANK,CLIENT,260105,2300,1,80,,3\n", Format::bai2},
      {"<?xml version=\"1.0\"?><OFX >", Format::ofx},
      {"<OFX\r\n>", Format::ofx},
      {"<OFX xmlns=\"http://ofx.net/types/2003/04\">", Format::ofx},
  };
  for (const auto& [text, format] : cases) EXPECT_EQ(detect_statement(text), format) << text;
}

TEST(DetectStatement, LeavesCsvAlone) {
  for (const char* text :
       {"time,text\n12:25:37,see :25: and :60F:C260105\n", "id,raw\n1,\"\n:25:1\n:60F:C260105EUR0,\"\n",
        ":25:,account\n:60F:,opening balance\n", "01,Doe,Jo,260105,3\n", "01,Doe,Jo,260105,3/4\n",
        "01,Doe,Jo,260105,a,b,c,d,3\n", "<OFX fee>,amount\n", "<OFXID>,amount\n"}) {
    EXPECT_EQ(detect_statement(text), std::nullopt) << text;
  }
}

}  // namespace
}  // namespace hanse::tabular
