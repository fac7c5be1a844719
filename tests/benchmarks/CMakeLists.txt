# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# One program: each .cpp named ...Figures.cpp holds the figures of one subject. Only the Release build says anything.
file(GLOB sources CONFIGURE_DEPENDS *.cpp *.h)
add_executable(benchmarks ${sources} ../support/FakeClock.cpp ../support/FakeHttp.cpp ../support/GoroutineSeries.cpp
               ../support/RecordingMaker.cpp
               ../live/gossip/SerfCluster.cpp ../live/users/UsedSite.cpp)
target_include_directories(benchmarks PRIVATE ${CMAKE_CURRENT_SOURCE_DIR} ${CMAKE_CURRENT_SOURCE_DIR}/..)
find_package(GTest REQUIRED)
target_link_libraries(benchmarks PRIVATE rollcall_commands rollcall_flags rollcall_test_places CURL::libcurl GTest::gtest
                                         Qt6::Network)
