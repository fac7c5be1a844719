# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# All compiler flags are on one target, which every library and program links.
set(CMAKE_CXX_STANDARD 20)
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
target_compile_features(rollcall_flags INTERFACE cxx_std_20)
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
            QT_DISABLE_DEPRECATED_BEFORE=0x060400
            ROLLCALL_VERSION="${PROJECT_VERSION}")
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
  if(CMAKE_BUILD_TYPE STREQUAL "Release" OR ROLLCALL_SANITIZE)
    # Here g++ 12 reports false null pointers in inlined library headers. Debug builds and clang-tidy still check.
    target_compile_options(rollcall_flags INTERFACE -Wno-null-dereference)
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

# Code that runs now and then is optimised for size, which takes the compiler a third less time.
# Each pattern is the beginning of a path.
set(ROLLCALL_COLD_CODE
    "app/[^/]+$" "app/(alerts|audit|commands|demo|guide|host|kube|notify|platform|postgres|secrets|setup|trust)/"
    "app/bundle/([A-Z]|collect|findings)" "app/(cluster|document|report)/" "app/health/(catalogue|wording)/"
    "app/diagnosis/(checks/|Report|[A-Za-z]*Wording)"
    "app/history/(incidents|prometheus)/" "app/products/(Apim|GitLab|MicroIntegrator|Portus)"
    "ui/([A-Z]|bundle|dialogs|gossip|guide|help|logs|models|pages|panels|parts|setup|shell|trends|widgets)")
# Within those: what runs for each tile.
set(ROLLCALL_HOT_CODE "ui/models/(Board|TileContent)")

# The fuzz targets link these rooms but spend little time in them. Optimising them would take half of that build.
set(ROLLCALL_HARDLY_FUZZED "audit|diagnosis|guide|health|history|report|trust|watch")

# rollcall_kind_of(PATH RESULT)
# "cold" or "unit". The same in every build, so that all put the same files together.
function(rollcall_kind_of path result)
  list(JOIN ROLLCALL_COLD_CODE "|" cold)
  set(${result} unit PARENT_SCOPE)
  if(path MATCHES "^(${cold})" AND NOT path MATCHES "^${ROLLCALL_HOT_CODE}")
    set(${result} cold PARENT_SCOPE)
  endif()
endfunction()

# rollcall_optimise_for_size(TARGET UNIT)
function(rollcall_optimise_for_size target unit)
  if(ROLLCALL_QUICK_BUILD AND CMAKE_BUILD_TYPE STREQUAL "Release" AND CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
    # The precompiled header is that of the hot code, and differs only in the macro __OPTIMIZE_SIZE__.
    set_property(SOURCE ${unit} TARGET_DIRECTORY ${target} PROPERTY COMPILE_OPTIONS -Oz -Xclang -fno-validate-pch)
  endif()
endfunction()
