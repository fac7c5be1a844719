# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
if(ROLLCALL_FUZZ)
  add_subdirectory(fuzz)
  return()
endif()

# Only this file knows the folder of the clone, so the compiler cache serves all other tests in any folder.
add_library(rollcall_test_places STATIC EXCLUDE_FROM_ALL support/Places.cpp)
target_compile_definitions(rollcall_test_places PRIVATE ROLLCALL_SOURCE_DIR="${CMAKE_SOURCE_DIR}"
                                                        ROLLCALL_PROGRAM="${CMAKE_BINARY_DIR}/rollcall")
target_include_directories(rollcall_test_places PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(rollcall_test_places PRIVATE rollcall_flags Qt6::Core)
if(ROLLCALL_BENCHMARKS)
  add_subdirectory(benchmarks)
  add_subdirectory(benchmarks/window)
endif()
if(NOT ROLLCALL_TESTS)
  return()
endif()

if(CMAKE_BUILD_TYPE STREQUAL "Release")
  # Here the tests reuse the program's libraries, and the program must build without what they need.
  find_package(GTest QUIET CONFIG)
  if(NOT TARGET GTest::gmock)
    return()
  endif()
  set_property(DIRECTORY PROPERTY EXCLUDE_FROM_ALL ON)
  add_compile_options(-O0)
endif()
find_package(GTest REQUIRED)
# GCC objects to every assertion below a bare `if`, for the `else` inside the macro. clang does not, and still checks.
add_compile_options($<$<CXX_COMPILER_ID:GNU>:-Wno-dangling-else>)
find_package(Qt6 6.4 REQUIRED COMPONENTS Test)
# Qt adds the clone's folder for QFINDTESTDATA, which no test uses.
set_property(TARGET Qt6::Test PROPERTY INTERFACE_COMPILE_DEFINITIONS QT_TESTLIB_LIB)

# Test doubles that speak a room's interface; linked by the tests of that room and of those above it.
add_library(rollcall_test_base STATIC support/FakeClock.cpp support/GoroutineSeries.cpp support/StrictMessages.cpp)
target_link_libraries(rollcall_test_base PUBLIC rollcall_base rollcall_test_places GTest::gtest GTest::gmock)
rollcall_precompile(rollcall_test_base ${CMAKE_CURRENT_SOURCE_DIR}/support/pch.h)
add_library(rollcall_test_net STATIC support/FakeHttp.cpp support/HostileServer.cpp support/SshServer.cpp
            support/TestCertificates.cpp)
target_link_libraries(rollcall_test_net PUBLIC rollcall_test_base rollcall_net)
target_precompile_headers(rollcall_test_net REUSE_FROM rollcall_test_base)

# main() of the test programs, without a window and with one.
foreach(kind core gui)
  add_library(rollcall_test_main_${kind} OBJECT support/main_${kind}.cpp support/KeptFiles.cpp)
  target_link_libraries(rollcall_test_main_${kind} PUBLIC rollcall_test_base)
endforeach()
target_precompile_headers(rollcall_test_main_core REUSE_FROM rollcall_test_base)
target_link_libraries(rollcall_test_main_gui PUBLIC Qt6::Widgets Qt6::Network Qt6::Sql Qt6::Test)
rollcall_precompile(rollcall_test_main_gui ${CMAKE_CURRENT_SOURCE_DIR}/support/pch_ui.h)

# For the tests of the rooms from health on.
add_library(rollcall_test_health STATIC support/FindingSamples.cpp support/SampleFile.cpp
            support/samples/AccessSamples.cpp support/samples/ClusterSamples.cpp support/samples/LogSamples.cpp
            support/samples/NodeSamples.cpp)
target_link_libraries(rollcall_test_health PUBLIC rollcall_test_base rollcall_diagnosis Qt6::Sql)
rollcall_precompile(rollcall_test_health ${CMAKE_CURRENT_SOURCE_DIR}/support/pch_health.h)

# What is left of a test on the disk, read with nothing hidden by how it is packed.
add_library(rollcall_test_stored STATIC support/StoredText.cpp)
target_link_libraries(rollcall_test_stored PUBLIC rollcall_test_base rollcall_history)
target_precompile_headers(rollcall_test_stored REUSE_FROM rollcall_test_base)
add_executable(find_secrets support/find_secrets.cpp)
target_link_libraries(find_secrets PRIVATE rollcall_test_stored)

# Real recordings, in virtual time.
add_library(rollcall_test_watch STATIC support/RecordingMaker.cpp)
target_link_libraries(rollcall_test_watch PUBLIC rollcall_test_net rollcall_test_stored rollcall_watch)
target_precompile_headers(rollcall_test_watch REUSE_FROM rollcall_test_health)

# States made by hand, and clusters without an engine: for models, pages, pictures and the benchmarks of the board.
add_library(rollcall_test_state STATIC support/StateFixtures.cpp support/BeliefFixtures.cpp support/FixtureClusters.cpp
            support/FixtureClusters.h)
target_link_libraries(rollcall_test_state PUBLIC rollcall_test_watch rollcall_test_health rollcall_models)
target_precompile_headers(rollcall_test_state REUSE_FROM rollcall_test_health)

# Scenes with a real desktop's parts: an X server, a bus, a notification daemon.
add_library(rollcall_test_desktop STATIC support/DesktopScene.cpp support/DesktopScene.h)
target_link_libraries(rollcall_test_desktop PUBLIC rollcall_test_base Qt6::DBus)
target_precompile_headers(rollcall_test_desktop REUSE_FROM rollcall_test_base)

include(support/Sanitized.cmake)

# One program for each room, linking that room alone: a room that needs one above it does not link here.
foreach(room base platform redaction stacks document trial demo)
  rollcall_test(unit/${room} LIBRARIES rollcall_${room} rollcall_test_base)
endforeach()
foreach(room cluster secrets net host probe gossip postgres)
  rollcall_test(unit/${room} LIBRARIES rollcall_${room} rollcall_test_net)
endforeach()
foreach(room health diagnosis incidents history logs audit products guide bundle kube trust watch setup alerts
             report commands)
  rollcall_test(unit/${room} PRECOMPILED rollcall_test_health
                LIBRARIES rollcall_${room} rollcall_test_health rollcall_test_net)
endforeach()
rollcall_test(unit/models PRECOMPILED rollcall_test_health LIBRARIES rollcall_test_state Qt6::Test)
rollcall_test(unit/ui GUI LIBRARIES rollcall_ui rollcall_demo rollcall_test_state Qt6::Test)
# Some tests need more: logs are judged as opened files are, and pods by the plans that they lead to.
target_link_libraries(unit_logs PRIVATE rollcall_bundle)
target_include_directories(unit_logs PRIVATE unit/bundle)
target_link_libraries(unit_kube PRIVATE rollcall_guide)
find_package(PostgreSQL REQUIRED)
target_link_libraries(unit_postgres PRIVATE PostgreSQL::PostgreSQL)
target_link_libraries(unit_history PRIVATE rollcall_test_stored)
add_dependencies(unit_history find_secrets)
target_link_libraries(unit_watch PRIVATE rollcall_test_watch rollcall_demo)
target_link_libraries(unit_alerts PRIVATE rollcall_test_state)
target_link_libraries(unit_report PRIVATE rollcall_test_state)
# It checks what the state's headers leave undefined.
set_source_files_properties(unit/health/StateTypesTest.cpp PROPERTIES SKIP_PRECOMPILE_HEADERS ON)

# A picture of every page.
file(GLOB screen_sources CONFIGURE_DEPENDS scripts/pictures/screens.d/*.cpp scripts/pictures/screens.d/*.h)
add_executable(screens ${screen_sources} support/ScriptedPrompts.h)
target_link_libraries(screens PRIVATE rollcall_ui rollcall_test_state Qt6::Test)
target_include_directories(screens PRIVATE scripts/pictures)
target_precompile_headers(screens REUSE_FROM rollcall_test_main_gui)
# What that header leaves to its owner, but not the owner's main().
target_sources(screens PRIVATE $<FILTER:$<TARGET_OBJECTS:rollcall_test_main_gui>,INCLUDE,shared_code>)

# Tests with real parts: nginx, a keyring daemon, serf's agents, this program as two processes.
foreach(subject net host secrets gossip history notify commands guide bundle report access)
  rollcall_test(live/${subject} PRECOMPILED rollcall_test_health
                LIBRARIES rollcall_core rollcall_test_health rollcall_test_net Qt6::Network)
endforeach()
target_link_libraries(live_host PRIVATE rollcall_alerts)
target_link_libraries(live_history PRIVATE rollcall_test_watch rollcall_alerts)
target_link_libraries(live_bundle PRIVATE rollcall_test_stored)
target_link_libraries(live_commands PRIVATE rollcall_commands rollcall_models rollcall_test_stored)
# The guide of the command beside that of the window.
target_link_libraries(live_guide PRIVATE rollcall_commands rollcall_models)
# They fill and lock the keychain that the store under test reads.
target_link_libraries(live_secrets PRIVATE Qt6::DBus qt6keychain)
# They ask a real notification daemon what it shows.
target_link_libraries(live_notify PRIVATE rollcall_alerts rollcall_test_desktop)
# Faults of parts and activities, pairs of faults, and recordings of real ones, in virtual time.
rollcall_test(live/faults PRECOMPILED rollcall_test_health LIBRARIES rollcall_commands rollcall_test_health)
# Watches of days and weeks, in virtual time.
rollcall_test(live/longwatch PRECOMPILED rollcall_test_health LIBRARIES rollcall_test_watch rollcall_test_health)
# What a watch says, against the log of simulated users.
rollcall_test(live/users LIBRARIES rollcall_commands rollcall_test_net)
# Every other fault of the built-in cluster: in a check, in a watch and on the board.
rollcall_test(live/board GUI LIBRARIES rollcall_ui rollcall_commands rollcall_test_state Qt6::Test)
# The window with its notices and its icon in a real tray.
rollcall_test(live/desktop GUI LIBRARIES rollcall_ui rollcall_test_state rollcall_test_desktop Qt6::Test)
# The setup dialogs against the built-in cluster, and against nginx behind sshd and proxies.
rollcall_test(live/setup GUI LIBRARIES rollcall_ui rollcall_commands rollcall_test_net Qt6::Test)
target_sources(live_setup PRIVATE live/gossip/Namespace.cpp live/gossip/SerfCluster.cpp)
# What the releases stored and printed, against today's program.
rollcall_test(live/released GUI LIBRARIES rollcall_ui rollcall_commands rollcall_test_state Qt6::Network)
foreach(subject gossip history commands guide bundle report released setup)
  add_dependencies(live_${subject} rollcall)
endforeach()
add_custom_target(live_accessibility DEPENDS rollcall)
add_custom_target(live_alerts DEPENDS rollcall)

# The fuzz targets on their stored inputs.
rollcall_test(fuzz/replay PRECOMPILED rollcall_test_health
              LIBRARIES rollcall_core rollcall_alerts rollcall_setup rollcall_test_health)
file(GLOB fuzz_targets RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} CONFIGURE_DEPENDS fuzz/*Fuzz.cpp)
foreach(source IN LISTS fuzz_targets)
  string(REGEX REPLACE "^fuzz/|Fuzz.cpp$" "" name ${source})
  string(TOLOWER ${name} name)
  configure_file(fuzz/replay/Target.cpp.in corpus/${name}.cpp @ONLY)
  target_sources(fuzz_replay PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/corpus/${name}.cpp)
endforeach()

include(support/Schedule.cmake)
