// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/lifecycle/package.hpp"

#include <gtest/gtest.h>
#include <sys/resource.h>

#include "fabric/lifecycle/test_archives.hpp"

namespace hanse::fabric {
namespace {

std::string tar_entry(const std::string& name, char type, const std::string& content = "") {
  std::string header(512, 0);
  header.replace(0, name.size(), name).replace(124, 11, fmt::format("{:011o}", content.size()))[156] = type;
  if (type == '1' || type == '2') header[157] = 'b';  // The link's target.
  header.replace(257, 8, std::string("ustar") + '\0' + "00").replace(148, 8, 8, ' ');
  unsigned checksum = 0;
  for (const char byte : header) checksum += static_cast<unsigned char>(byte);
  header.replace(148, 7, fmt::format("{:07o}", checksum));
  return header + content + std::string(-content.size() % 512, 0);
}

// The record must have between 10 and 99 bytes.
std::string pax_record(const std::string& key, const std::string& value) {
  return fmt::format("{} {}={}\n", key.size() + value.size() + 5, key, value);
}

Result<OpenedPackage> service_package(const std::string& connection) {
  return open_package(make_package("basic_1.0", "CCaaS", {{"connection.json", connection}}), {{"peer", "peer0"}});
}

TEST(TarArchive, GivesBackWhatWasPackedAndRefusesEveryPartOfIt) {
  const Files files{{"a", ""}, {"b/c", std::string(512, 'x')}, {"d..e", std::string(70'000, 0)}};
  const std::string packed = pack(files);
  EXPECT_EQ(unpack(packed).value(), files);
  for (std::size_t size = 0; size < packed.size(); ++size) EXPECT_FALSE(unpack(packed.substr(0, size))) << size;
  EXPECT_FALSE(unpack(gzip_of(tar_entry("a", '0', std::string(2000, 'x')).substr(0, 1024))));
}

TEST(TarArchive, RefusesNamesThatLeadOutOfItsFolder) {
  for (const std::string name : {"../a", "a/../../b", "a/..", "..", "/a", ".//a", "./../a"})
    for (const std::string& tar : {tar_entry(name, '0'), tar_entry("long", 'L', name) + tar_entry("a", '0'),
                                   tar_entry("pax", 'x', pax_record("path", name)) + tar_entry("a", '0')}) {
      const auto files = unpack(gzip_of(tar));
      ASSERT_FALSE(files) << name;
      EXPECT_EQ(files.error().code, Code::bad_request) << name;
    }
}

TEST(TarArchive, TakesLongNamesAndLeavesOutLinksAndFolders) {
  const std::string name(300, 'n');
  const std::string tar = tar_entry("hard", '1') + tar_entry("soft", '2') + tar_entry("./", '5') +
                          tar_entry("old/", 0) + tar_entry("long", 'L', "./" + name) + tar_entry("n", '0', "1") +
                          tar_entry("./b", '0', "2");
  EXPECT_EQ(unpack(gzip_of(tar)).value(), (Files{{name, "1"}, {"b", "2"}}));
}

TEST(TarArchive, ReadsPaxRecordsByTheirLengthAndKeepsTheBytesOfNames) {
  for (const std::string name : {"L\u00fcbeck", "Lu\u0308beck", "L\xfc"}) {
    const std::string pax = tar_entry("pax", 'x', pax_record("comment", " path=b") + pax_record("path", name));
    EXPECT_EQ(unpack(gzip_of(pax + tar_entry("a", '0', "1"))).value(), (Files{{name, "1"}}));
    EXPECT_EQ(unpack(pack({{name, "1"}})).value(), (Files{{name, "1"}}));
  }
}

TEST(TarArchive, RejectsAWrongHeaderChecksum) {
  const std::string damaged = tar_entry("b", '0').replace(0, 1, "c");
  EXPECT_FALSE(unpack(gzip_of(damaged)));
  EXPECT_FALSE(unpack(gzip_of(tar_entry("a", '0') + damaged)));
}

TEST(TarArchive, RefusesANameLongerThanAnyPath) {
  std::string name;
  while (name.size() < 100'000) name += "./";
  EXPECT_FALSE(unpack(gzip_of(tar_entry("long", 'L', name + "a") + tar_entry("a", '0'))));
}

TEST(TarArchive, RefusesABombWithoutTakingItsMemory) {
  const auto peak_kib = [] {
    rusage usage{};
    ::getrusage(RUSAGE_SELF, &usage);
    return usage.ru_maxrss;
  };
  const std::string bomb = gzip_of(std::string(1u << 20, 0), (kUnpackedBytesMax >> 20) + 1);
  const long before = peak_kib();
  const auto files = unpack(bomb);
  ASSERT_FALSE(files);
  EXPECT_EQ(files.error().code, Code::too_large);
  EXPECT_LT(peak_kib() - before, 64 << 10);
}

TEST(ChaincodePackage, ReadsAConnectionAsPeopleSaveIt) {
  const Package package = service_package("\xef\xbb\xbf{\r\n\"Address\": \" {{.peer}}:9999\"\r\n}\r\n").value().package;
  EXPECT_EQ(package.service.address, "peer0:9999");
  EXPECT_EQ(package.type, "ccaas");
  EXPECT_TRUE(package.id.starts_with("basic_1.0:") && package.id.size() == 10 + 64);
}

TEST(ChaincodePackage, ReplacesAVariableWhereverItStands) {
  EXPECT_EQ(service_package(R"({"address": "{{.peer}}.{{.peer}}:1"})").value().package.service.address,
            "peer0.peer0:1");
}

TEST(ChaincodePackage, ReplacesAVariableWithBlanksInItsBraces) {
  EXPECT_EQ(service_package(R"({"address": "{{ .peer }}:1"})").value().package.service.address, "peer0:1");
}

TEST(ChaincodePackage, NamesTheLineThatIsNoJson) {
  const std::string text = "{\n\"address\": \"a:1\",\n}";
  for (const auto& opened :
       {service_package(text),
        open_package(make_package("a", "node", {{"META-INF/statedb/couchdb/indexes/a.json", text}}))})
    EXPECT_TRUE(!opened && opened.error().text.contains("line 3"));
}

TEST(ChaincodePackage, RefusesAConnectionThatCannotBeMadeAsItAsks) {
  for (const char* text :
       {"", "[]", "{}", R"({"address": "{{.other}}:1"})", R"({"address": "a:1", "tls_required": true})",
        R"({"address": "a:1", "tls_required": "true", "root_cert": "x"})"})
    EXPECT_FALSE(service_package(text)) << text;
}

TEST(ChaincodePackage, RefusesLabelsThatNameNoFile) {
  for (const std::string& label : std::vector<std::string>{"", "../a", "a/b", ".a", "a b", std::string(151, 'a')})
    EXPECT_FALSE(open_package(make_package(label, "node", {}))) << label;
}

TEST(ChaincodePackage, FindsTheIndexesOfItsStateAndCollections) {
  const std::string folder = "META-INF/statedb/couchdb/", index = R"({"index": {"fields": ["owner"]}})";
  const Files code{{folder + "collections/secret/indexes/a.json", index},
                   {folder + "indexes/._a.json", "left by macOS"},
                   {folder + "indexes/a.json", index}};
  const std::vector<Index> indexes = open_package(make_package("a", "node", code)).value().package.indexes;
  ASSERT_EQ(indexes.size(), 2u);
  EXPECT_EQ(indexes[0].scope.collection + "," + indexes[1].scope.collection, "secret,");
  EXPECT_FALSE(open_package(make_package("a", "node", {{folder + "indexes/a.json", "{}"}})));
}

}  // namespace
}  // namespace hanse::fabric
