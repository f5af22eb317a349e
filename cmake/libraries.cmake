# SPDX-License-Identifier: Apache-2.0
# Copyright the Hanse authors
# Every outside library, by its Debian 12 package name (`./dev setup` installs them).
find_package(PkgConfig REQUIRED)
find_package(Threads REQUIRED)
find_package(Python3 3.15 REQUIRED COMPONENTS Interpreter)
# Bypass slow wrapper scripts such as pyenv's.
execute_process(COMMAND ${Python3_EXECUTABLE} -c "import sys; print(sys.executable, end='')"
                OUTPUT_VARIABLE Python3_EXECUTABLE COMMAND_ERROR_IS_FATAL ANY)
find_package(fmt REQUIRED)                      # libfmt-dev
find_package(spdlog REQUIRED)                   # libspdlog-dev
find_package(OpenSSL REQUIRED)                  # libssl-dev
find_package(Boost 1.81 REQUIRED)               # libboost1.81-dev (headers: asio, beast)
find_package(CLI11 REQUIRED)                    # libcli11-dev
find_package(TBB REQUIRED)                      # libtbb-dev
find_package(GTest REQUIRED)                    # libgtest-dev
find_package(benchmark REQUIRED)                # libbenchmark-dev
find_package(nlohmann_json REQUIRED)            # nlohmann-json3-dev
find_package(simdjson REQUIRED)                 # libsimdjson-dev
find_package(ZLIB REQUIRED)                     # comes with librocksdb-dev
pkg_check_modules(zstd REQUIRED IMPORTED_TARGET libzstd)             # libzstd-dev
pkg_check_modules(jemalloc REQUIRED IMPORTED_TARGET jemalloc)        # libjemalloc-dev
pkg_check_modules(xxhash REQUIRED IMPORTED_TARGET libxxhash)         # libxxhash-dev
find_library(GMP_LIBRARY gmp REQUIRED)                               # libgmp-dev; shared, as the LGPL suggests

# Its archive: only ristretto255 is taken from it.
find_library(SODIUM_ARCHIVE libsodium.a REQUIRED)                    # libsodium-dev
add_library(privacy_libraries INTERFACE)
target_link_libraries(privacy_libraries INTERFACE gmpxx ${GMP_LIBRARY} ${SODIUM_ARCHIVE})

# By their names alone, so that no source is compiled with other flags for them.
find_library(GCRYPT_LIBRARY gcrypt REQUIRED)                         # libgcrypt20-dev
add_library(disk_encryption INTERFACE)
target_link_libraries(disk_encryption INTERFACE ${GCRYPT_LIBRARY})
find_library(CRYPT_LIBRARY crypt REQUIRED)                           # libcrypt-dev; shared, as the LGPL suggests
add_library(password_hashes INTERFACE)
target_link_libraries(password_hashes INTERFACE ${CRYPT_LIBRARY})

# Its archive: a node without a console then loads nothing of it.
find_library(SQLITE_ARCHIVE libsqlite3.a REQUIRED)                   # libsqlite3-dev
add_library(sqlite INTERFACE)
target_link_libraries(sqlite INTERFACE ${SQLITE_ARCHIVE} ${CMAKE_DL_LIBS} m)

# Its archive: it counts each comparison of two keys in a variable of the thread, and a shared library has to call for the
# address of one every time, a fortieth of all that a chain does under load.
find_library(ROCKSDB_ARCHIVE librocksdb.a REQUIRED)                   # librocksdb-dev, which brings those below
add_library(rocksdb INTERFACE)
target_link_libraries(rocksdb INTERFACE ${ROCKSDB_ARCHIVE} snappy z bz2 lz4 PkgConfig::zstd ${CMAKE_DL_LIBS})
if(CMAKE_SYSTEM_PROCESSOR STREQUAL "x86_64")   # src/storage/kv/rocksdb/crc32c.cpp says why
  set(crc32c_extend _ZN7rocksdb6crc32c6ExtendEjPKcm)
  target_link_options(rocksdb INTERFACE LINKER:--wrap=${crc32c_extend},--undefined=__wrap_${crc32c_extend})
endif()

# Only the header of PKCS#11: a token's module is loaded at run time.
find_path(P11_KIT_HEADERS p11-kit/pkcs11.h PATH_SUFFIXES p11-kit-1 REQUIRED)   # libp11-kit-dev

# Only the header: the first HTTP request or mail to an outside service loads libcurl.
find_path(CURL_HEADERS curl/curl.h REQUIRED)                          # libcurl4-openssl-dev

# Only the header: the Kafka sink loads the library at run time.
find_path(RDKAFKA_HEADERS librdkafka/rdkafka.h REQUIRED)              # librdkafka-dev

# Only the header: `hanse shell` loads libedit at run time.
find_path(LIBEDIT_HEADERS histedit.h REQUIRED)                        # libedit-dev

# Only the header: the console loads libldap at run time.
find_path(LDAP_HEADERS ldap.h REQUIRED)                               # libldap-dev

# Only the headers of the SQL clients: `hanse export` loads the libraries at run time.
find_file(LIBPQ_HEADER postgresql/libpq-fe.h REQUIRED)                # libpq-dev
find_file(MARIADB_HEADER mariadb/mysql.h REQUIRED)                    # libmariadb-dev

# For Fabric's protocols and files. Their archives: packages then need no further library.
find_library(NGHTTP2_ARCHIVE libnghttp2.a REQUIRED)                   # libnghttp2-dev
find_library(RE2_ARCHIVE libre2.a REQUIRED)                           # libre2-dev
find_library(PCRE2_ARCHIVE libpcre2-8.a REQUIRED)                     # libpcre2-dev
find_library(YAML_ARCHIVE libyaml-cpp.a REQUIRED)                     # libyaml-cpp-dev
add_library(http2 INTERFACE)
add_library(regular_expressions INTERFACE)
add_library(yaml INTERFACE)
target_link_libraries(http2 INTERFACE ${NGHTTP2_ARCHIVE})
target_link_libraries(regular_expressions INTERFACE ${PCRE2_ARCHIVE} ${RE2_ARCHIVE})
target_link_libraries(yaml INTERFACE ${YAML_ARCHIVE})

# For JSON Web Tokens. Linked statically, so that packages need no further library.
find_library(CJOSE_ARCHIVE libcjose.a REQUIRED)                       # libcjose-dev
find_library(JANSSON_ARCHIVE libjansson.a REQUIRED)                   # libjansson-dev
add_library(jose INTERFACE)
target_link_libraries(jose INTERFACE ${CJOSE_ARCHIVE} ${JANSSON_ARCHIVE} OpenSSL::Crypto)

# Linked statically, only its tar reader is included, and that needs none of libarchive's own dependencies.
find_library(LIBARCHIVE_ARCHIVE libarchive.a REQUIRED)                # libarchive-dev
add_library(tar_reader INTERFACE)
target_link_libraries(tar_reader INTERFACE ${LIBARCHIVE_ARCHIVE})

# Abseil's copy of cctz, linked statically. docs/internals/decisions/libraries.md compares it with Debian's cctz.
find_library(ABSL_TIME_ARCHIVE libabsl_time.a REQUIRED)               # libabsl-dev
find_library(ABSL_TIME_ZONE_ARCHIVE libabsl_time_zone.a REQUIRED)
find_library(ABSL_INT128_ARCHIVE libabsl_int128.a REQUIRED)
add_library(time_zones INTERFACE)
target_link_libraries(time_zones INTERFACE ${ABSL_TIME_ARCHIVE} ${ABSL_TIME_ZONE_ARCHIVE} ${ABSL_INT128_ARCHIVE})

# ICU is linked statically, so that all peers of one release order text alike. Only the root collation's data is kept.
find_library(ICU_I18N_ARCHIVE libicui18n.a REQUIRED)                  # libicu-dev, which brings icupkg
find_library(ICU_COMMON_ARCHIVE libicuuc.a REQUIRED)
find_library(ICU_DATA_ARCHIVE libicudata.a REQUIRED)
add_custom_command(OUTPUT icu_data.cpp DEPENDS tools/icu_data ${ICU_DATA_ARCHIVE} VERBATIM
                   COMMAND ${CMAKE_SOURCE_DIR}/tools/icu_data ${CMAKE_AR} ${CMAKE_OBJCOPY} ${ICU_DATA_ARCHIVE}
                           ${CMAKE_BINARY_DIR}/icu_data.cpp)
add_library(icu_root_collation STATIC ${CMAKE_BINARY_DIR}/icu_data.cpp)
add_library(unicode INTERFACE)
target_link_libraries(unicode INTERFACE ${ICU_I18N_ARCHIVE} ${ICU_COMMON_ARCHIVE} icu_root_collation ${CMAKE_DL_LIBS})

# All sources are compiled with the same paths and definitions, so that they can share precompiled headers.
include_directories(${CMAKE_SOURCE_DIR}/src ${CMAKE_SOURCE_DIR} ${CMAKE_SOURCE_DIR}/bridge)
include_directories(SYSTEM ${P11_KIT_HEADERS})
foreach(library spdlog::spdlog simdjson::simdjson)
  add_compile_definitions($<TARGET_PROPERTY:${library},INTERFACE_COMPILE_DEFINITIONS>)
endforeach()
