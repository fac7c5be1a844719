# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# Every NameFuzz.cpp is one program, fuzz_name; its seeds lie in corpus/name. See run.
if(NOT CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
  message(FATAL_ERROR "The fuzz targets need clang's libFuzzer: configure with the preset fuzz")
endif()

add_custom_target(fuzz_all)
# An object of its own: the linker wraps only calls between objects.
add_library(fuzz_limit OBJECT Limit.cpp)
target_include_directories(fuzz_limit PRIVATE ${CMAKE_SOURCE_DIR}/tests)
target_link_libraries(fuzz_limit PRIVATE rollcall_flags)
set_target_properties(fuzz_limit PROPERTIES POSITION_INDEPENDENT_CODE ON)
file(GLOB sources CONFIGURE_DEPENDS *Fuzz.cpp)
foreach(source ${sources})
  get_filename_component(name ${source} NAME_WE)
  string(REGEX REPLACE "Fuzz$" "" name ${name})
  string(TOLOWER ${name} name)
  add_executable(fuzz_${name} ${source} $<TARGET_OBJECTS:fuzz_limit>)
  target_include_directories(fuzz_${name} PRIVATE ${CMAKE_SOURCE_DIR}/tests)
  target_link_libraries(fuzz_${name} PRIVATE rollcall_core rollcall_flags)
  target_link_options(fuzz_${name} PRIVATE -fsanitize=fuzzer -Wl,--wrap=LLVMFuzzerTestOneInput)
  target_precompile_headers(fuzz_${name} REUSE_FROM rollcall_health)
  add_dependencies(fuzz_all fuzz_${name})
endforeach()
target_link_libraries(fuzz_pastedlist PRIVATE rollcall_setup)
# This build has no room for alerts, which need the desktop's bus.
foreach(source AlertFiles sharing/AlertSilences sharing/SharedLines)
  target_sources(fuzz_sharing PRIVATE ${CMAKE_SOURCE_DIR}/app/alerts/${source}.cpp)
endforeach()
