# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later

# rollcall_precompile(TARGET HEADER)
# CMake writes the name of the header into a file of the build folder, so it is a relative one: the same in all clones,
# which then share the compiler cache.
function(rollcall_precompile target header)
  file(RELATIVE_PATH name ${CMAKE_CURRENT_BINARY_DIR}/CMakeFiles/${target}.dir ${header})
  target_precompile_headers(${target} PRIVATE "\"${name}\"")
  if(CMAKE_BUILD_TYPE STREQUAL "Debug" AND CMAKE_CXX_COMPILER_ID STREQUAL "Clang" AND NOT CMAKE_DISABLE_PRECOMPILE_HEADERS)
    # The header's inline functions are compiled once, into an object of this target, and not in every unit again.
    set(shared ${CMAKE_BINARY_DIR}/units/${target}/shared_code.cpp)
    file(CONFIGURE OUTPUT ${shared} CONTENT "")
    target_sources(${target} PRIVATE ${shared})
    target_compile_options(${target} PRIVATE "SHELL:-Xclang -fmodules-codegen")
    set_source_files_properties(${shared} PROPERTIES COMPILE_OPTIONS
                                "-Xclang;-building-pch-with-obj;-ffunction-sections;-fdata-sections")
    if(target STREQUAL "rollcall_base")
      # Tests spend much of their time in Qt's strings and lists. The linker keeps the first copy of each function.
      set_property(SOURCE ${shared} APPEND PROPERTY COMPILE_OPTIONS -O2 -Xclang -fno-validate-pch)
      target_link_options(${target} INTERFACE $<FILTER:$<TARGET_OBJECTS:${target}>,INCLUDE,shared_code>)
    endif()
    # They name functions of libraries that a program need not link.
    target_link_options(${target} INTERFACE -Wl,--gc-sections)
  endif()
endfunction()

# rollcall_room(NAME FOLDER DEPENDS libraries...)
# Builds one source folder as a static library. It links only the rooms listed in DEPENDS, so code that uses any other
# room fails to link. All .cpp files in the folder are included automatically.
function(rollcall_room name folder)
  cmake_parse_arguments(ROOM "" "" "DEPENDS" ${ARGN})
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${folder}/*.cpp ${folder}/*.h)
  add_library(rollcall_${name} STATIC ${sources})
  set_target_properties(rollcall_${name} PROPERTIES LINKER_LANGUAGE CXX)
  target_link_libraries(rollcall_${name} PUBLIC rollcall_flags ${ROOM_DEPENDS})
  if(name STREQUAL "base")
    rollcall_precompile(rollcall_base ${CMAKE_SOURCE_DIR}/installer/cmake/pch.h)
  elseif(name STREQUAL "health")
    rollcall_precompile(rollcall_health ${CMAKE_SOURCE_DIR}/installer/cmake/pch_health.h)
  elseif("rollcall_health" IN_LIST ROOM_DEPENDS OR "rollcall_history" IN_LIST ROOM_DEPENDS
         OR "rollcall_products" IN_LIST ROOM_DEPENDS OR "rollcall_core" IN_LIST ROOM_DEPENDS)
    target_precompile_headers(rollcall_${name} REUSE_FROM rollcall_health)
  else()
    target_precompile_headers(rollcall_${name} REUSE_FROM rollcall_base)
  endif()
endfunction()

# rollcall_test(FOLDER LIBRARIES libraries... [PRECOMPILED library] [GUI])
# Builds all .cpp files of the folder into one GoogleTest program, named like it: unit_net for unit/net.
# tests/support/Schedule.cmake runs it. PRECOMPILED is the library whose precompiled header it uses: rollcall_test_base
# by default. With ROLLCALL_ONLY_LISTED, it has only the tests in ROLLCALL_SANITIZED.
function(rollcall_test folder)
  string(REPLACE / _ name ${folder})
  cmake_parse_arguments(T "GUI" "PRECOMPILED" "LIBRARIES" ${ARGN})
  if(T_GUI)
    set(T_PRECOMPILED rollcall_test_main_gui)
  elseif(NOT T_PRECOMPILED)
    set(T_PRECOMPILED rollcall_test_base)
  endif()
  file(GLOB sources CONFIGURE_DEPENDS ${folder}/*.cpp ${folder}/*.h)
  set(tests ${sources})
  list(FILTER tests INCLUDE REGEX "Test\\.cpp$")
  if(ROLLCALL_ONLY_LISTED)
    list(JOIN ROLLCALL_SANITIZED "|" listed)
    list(FILTER tests INCLUDE REGEX "/tests/(${listed})[A-Za-z]*\\.cpp$")
    if(tests) # otherwise nothing builds or runs the program
      list(FILTER sources EXCLUDE REGEX "Test\\.cpp$")
      list(APPEND sources ${tests})
    endif()
  endif()
  add_executable(${name} ${sources})
  if(T_GUI)
    target_link_libraries(${name} PRIVATE rollcall_test_main_gui)
  else()
    target_link_libraries(${name} PRIVATE rollcall_test_main_core)
  endif()
  target_include_directories(${name} PRIVATE ${CMAKE_SOURCE_DIR}/tests)
  target_link_libraries(${name} PRIVATE ${T_LIBRARIES} rollcall_flags GTest::gtest GTest::gmock)
  target_precompile_headers(${name} REUSE_FROM ${T_PRECOMPILED})
  if(tests)
    set_property(GLOBAL APPEND PROPERTY ROLLCALL_TEST_PROGRAMS ${name})
  endif()
endfunction()
