# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# All compiler flags are on one target, which every library and program links.
set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
set(CMAKE_CXX_FLAGS_RELEASE "-O2 -DNDEBUG")
set(CMAKE_AUTORCC ON)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR})

if(ROLLCALL_QUICK_BUILD)
  find_program(ROLLCALL_CCACHE ccache)
  find_program(ROLLCALL_MOLD mold)
endif()
if(ROLLCALL_QUICK_BUILD AND ROLLCALL_CCACHE AND NOT CMAKE_CXX_COMPILER_LAUNCHER)
  set(CMAKE_CXX_COMPILER_LAUNCHER ${CMAKE_SOURCE_DIR}/installer/cmake/compile ${CMAKE_SOURCE_DIR})
endif()

add_library(rollcall_flags INTERFACE)
target_include_directories(rollcall_flags INTERFACE ${CMAKE_SOURCE_DIR}/app)
target_compile_definitions(
  rollcall_flags
  INTERFACE QT_NO_CAST_FROM_ASCII
            QT_NO_CAST_TO_ASCII
            QT_NO_URL_CAST_FROM_STRING
            QT_NO_CAST_FROM_BYTEARRAY
            QT_NO_NARROWING_CONVERSIONS_IN_CONNECT
            QT_NO_FOREACH
            QT_NO_KEYWORDS
            QT_USE_QSTRINGBUILDER
            QT_DISABLE_DEPRECATED_BEFORE=0x060400)
target_compile_options(
  rollcall_flags
  INTERFACE -Wall
            -Wextra
            -Wpedantic
            -Wnon-virtual-dtor
            -Wold-style-cast
            -Wcast-qual
            -Woverloaded-virtual
            -Wnull-dereference
            -fno-omit-frame-pointer
            -fdiagnostics-color=auto)
target_compile_options(rollcall_flags INTERFACE $<$<CONFIG:Debug>:-g1>)
# A designated initializer names only the fields that matter. Only clang tells it from a list that is too short.
target_compile_options(
  rollcall_flags INTERFACE -Wno-missing-$<$<CXX_COMPILER_ID:Clang>:designated->field-initializers)
if(ROLLCALL_WERROR)
  target_compile_options(rollcall_flags INTERFACE -Werror)
endif()
if(ROLLCALL_UNITY)
  # To g++, the private types of an included source look as if they stood in a header.
  target_compile_options(rollcall_flags INTERFACE $<$<CXX_COMPILER_ID:GNU>:-Wno-subobject-linkage>)
else()
  # In a shared unit, this would object to the private names of other files.
  target_compile_options(rollcall_flags INTERFACE -Wshadow)
  target_compile_definitions(rollcall_flags INTERFACE ROLLCALL_FILE_BY_FILE)
endif()
if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
  # ccache only hits if the precompiled header is identical to the byte.
  target_compile_options(rollcall_flags INTERFACE "SHELL:-Xclang -fno-pch-timestamp")
endif()
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  # Without -fpch-deps, ccache does not learn of the headers inside a precompiled one, and returns stale objects.
  target_compile_options(rollcall_flags INTERFACE -Winvalid-pch -fpch-deps)
  # This one objects to every lookup in a table by a temporary key.
  target_compile_options(rollcall_flags INTERFACE -Wno-dangling-reference)
  if(CMAKE_BUILD_TYPE STREQUAL "Release" OR ROLLCALL_SANITIZE)
    # Here g++ reports these falsely, in inlined library headers. Debug builds and clang-tidy still check.
    target_compile_options(rollcall_flags INTERFACE -Wno-null-dereference -Wno-maybe-uninitialized)
  endif()
endif()
if(ROLLCALL_SANITIZE)
  target_compile_options(rollcall_flags INTERFACE -fsanitize=address,undefined -fno-sanitize-recover=all)
  target_link_options(rollcall_flags INTERFACE -fsanitize=address,undefined)
  if(NOT ROLLCALL_ALL_CHECKS)
    # A quarter of the compiler's time. AddressSanitizer still finds null pointers and wild ones.
    target_compile_options(rollcall_flags
                           INTERFACE -fno-sanitize=null,alignment,vptr,function,pointer-overflow,nonnull-attribute
                                     # tests/run does not turn this check on.
                                     $<$<CXX_COMPILER_ID:Clang>:-fsanitize-address-use-after-return=never>)
  endif()
endif()
if(ROLLCALL_FUZZ)
  target_compile_options(rollcall_flags INTERFACE -g1) # a finding needs only line numbers
  target_compile_options(rollcall_flags INTERFACE -fsanitize=fuzzer-no-link,address,undefined -fno-sanitize-recover=all -fno-sanitize=function,vptr)
  target_link_options(rollcall_flags INTERFACE -fsanitize=address,undefined)
endif()
if(ROLLCALL_QUICK_BUILD AND ROLLCALL_MOLD)
  target_link_options(rollcall_flags INTERFACE -fuse-ld=mold)
endif()

# The fuzz targets link these rooms but spend little time in them. Optimising them would take half of that build.
set(ROLLCALL_HARDLY_FUZZED "audit|diagnosis|guide|health|history|report|trust|watch")
