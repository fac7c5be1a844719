# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
cmake_minimum_required(VERSION 4.4)
project(rollcall VERSION 0.8.0 LANGUAGES CXX)
# The compiler of the sanitizers, the fuzzer and the lint is clang, with the standard library of this GCC.
include(CheckSourceCompiles)
check_source_compiles(CXX [[
#include <version>
static_assert(_GLIBCXX_RELEASE >= 16);
int main() {}
]] ROLLCALL_HAS_GCC_16)
if(NOT ROLLCALL_HAS_GCC_16)
  unset(ROLLCALL_HAS_GCC_16 CACHE)
  message(FATAL_ERROR "Rollcall needs GCC 16 or newer, and ${CMAKE_CXX_COMPILER} does not use its standard library. "
                      "Remove ${CMAKE_BINARY_DIR}, and name the compiler in the variable CXX.")
endif()
if(NOT CMAKE_BUILD_TYPE AND NOT CMAKE_CONFIGURATION_TYPES)
  set_property(CACHE CMAKE_BUILD_TYPE PROPERTY VALUE Release)
endif()

list(APPEND CMAKE_MODULE_PATH ${CMAKE_CURRENT_SOURCE_DIR}/installer/cmake)
option(ROLLCALL_QUICK_BUILD "Use mold and ccache if they are installed" OFF)
option(ROLLCALL_SANITIZE "Build with AddressSanitizer and UndefinedBehaviorSanitizer" OFF)
option(ROLLCALL_ALL_CHECKS "With sanitizers, also check alignment, dynamic types and pointer arithmetic" OFF)
option(ROLLCALL_FUZZ "Build the fuzz targets (needs clang)" OFF)
option(ROLLCALL_TESTS "Build the tests" OFF)
option(ROLLCALL_ONLY_LISTED "Of the tests, build only those in tests/support/Sanitized.cmake" OFF)
option(ROLLCALL_BENCHMARKS "Build the benchmarks" OFF)
option(ROLLCALL_UNITY "Compile the files of a library together" ON)
option(ROLLCALL_WERROR "Treat warnings as errors" OFF)

find_package(Qt6 6.4 REQUIRED COMPONENTS Core Network WebSockets Sql)
find_package(CURL 7.88 REQUIRED)
find_package(OpenSSL 3 REQUIRED)
if(NOT ROLLCALL_FUZZ)
  # Here and not in app: the tests link what the rooms link, and need to know it, too.
  find_package(Qt6 6.4 REQUIRED COMPONENTS DBus)
  find_package(Qt6Keychain REQUIRED)
endif()

include(RollcallFlags)
include(RollcallSqlite)
include(RollcallMoc)
include(RollcallUnity)
include(RollcallRooms)
qt_standard_project_setup()
# CMake would keep room for Qt's install path by a row of colons, and each means the working folder to the loader.
set(CMAKE_INSTALL_RPATH "")
set(CMAKE_BUILD_WITH_INSTALL_RPATH ON)
set(CMAKE_INSTALL_RPATH_USE_LINK_PATH ON)
set(CMAKE_AUTOMOC OFF)
set(CMAKE_AUTOUIC OFF)
set(CMAKE_AUTOGEN_ORIGIN_DEPENDS OFF) # or a room would not be compiled before all below it are

add_subdirectory(app)
if(NOT ROLLCALL_FUZZ)
  find_package(Qt6 6.4 REQUIRED COMPONENTS Gui Widgets Svg Charts DBus LinguistTools)
  add_subdirectory(ui)

  add_executable(rollcall app/main.cpp app/Application.cpp app/Application.h)
  target_link_libraries(rollcall PRIVATE rollcall_commands rollcall_ui)
  target_precompile_headers(rollcall REUSE_FROM rollcall_ui)
  # Only what a process really uses is bound: commands link the window's libraries and call none of them.
  target_link_options(rollcall PRIVATE -Wl,-z,lazy -Wl,--as-needed)
  if(NOT ROLLCALL_SANITIZE)
    # The packages also run where the system's standard library is older than the compiler's. Qt keeps the system's.
    target_link_options(rollcall PRIVATE -static-libstdc++ -Wl,--exclude-libs,libstdc++.a)
  endif()
  include(RollcallPackages)
endif()
if(ROLLCALL_TESTS OR ROLLCALL_FUZZ OR ROLLCALL_BENCHMARKS)
  enable_testing()
  add_subdirectory(tests)
endif()
rollcall_unite_all(${CMAKE_SOURCE_DIR})
