# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
cmake_minimum_required(VERSION 3.25)
set(quick OFF)
if(DEFINED CACHE{ROLLCALL_MOLD}) # a build folder of 0.4.0 or earlier keeps its tools
  set(quick ON)
endif()
option(ROLLCALL_QUICK_BUILD "Use clang, mold and ccache if installed, and optimise cold code for size" ${quick})
if(ROLLCALL_QUICK_BUILD AND NOT DEFINED CMAKE_CXX_COMPILER AND NOT DEFINED ENV{CXX})
  find_program(CMAKE_CXX_COMPILER NAMES clang++ c++ REQUIRED) # clang builds Rollcall faster than g++
endif()
project(rollcall VERSION 0.7.0 LANGUAGES CXX)
if(NOT CMAKE_BUILD_TYPE AND NOT CMAKE_CONFIGURATION_TYPES)
  set_property(CACHE CMAKE_BUILD_TYPE PROPERTY VALUE Release)
endif()

list(APPEND CMAKE_MODULE_PATH ${CMAKE_CURRENT_SOURCE_DIR}/installer/cmake)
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
set(CMAKE_AUTOMOC OFF)
set(CMAKE_AUTOUIC OFF)
set(CMAKE_AUTOGEN_ORIGIN_DEPENDS OFF) # or a room would not be compiled before all below it are

add_subdirectory(app)
if(NOT ROLLCALL_FUZZ)
  find_package(Qt6 6.4 REQUIRED COMPONENTS Gui Widgets Svg Charts DBus LinguistTools)
  add_subdirectory(ui)

  add_executable(rollcall app/main.cpp app/Application.cpp app/Application.h)
  # Hot rooms first: of a template that cold code has too, the linker keeps the first copy.
  target_link_libraries(rollcall PRIVATE rollcall_logs rollcall_redaction rollcall_health rollcall_history rollcall_net
                                         rollcall_watch rollcall_commands rollcall_ui)
  target_precompile_headers(rollcall REUSE_FROM rollcall_ui)
  # Only what a process really uses is bound: commands link the window's libraries and call none of them.
  target_link_options(rollcall PRIVATE -Wl,-z,lazy -Wl,--as-needed)
  include(RollcallPackages)
endif()
if(ROLLCALL_TESTS OR ROLLCALL_FUZZ OR ROLLCALL_BENCHMARKS)
  enable_testing()
  add_subdirectory(tests)
endif()
rollcall_unite_all(${CMAKE_SOURCE_DIR})
