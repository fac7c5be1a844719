# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# The figures of the window: apart from the others, which link no Gui.
set(support ${CMAKE_SOURCE_DIR}/tests/support)
add_executable(window_figures main.cpp Clicks.cpp LongRun.cpp WindowFigures.cpp ${CMAKE_SOURCE_DIR}/app/Application.cpp
                              ${CMAKE_SOURCE_DIR}/app/Application.h
                              ${support}/StateFixtures.cpp ${support}/FixtureClusters.cpp
                              ${support}/FixtureClusters.h ${support}/FakeClock.cpp ${support}/ScriptedPrompts.h
                              ${support}/FakeHttp.cpp ${support}/RecordingMaker.cpp)
target_include_directories(window_figures PRIVATE ${CMAKE_SOURCE_DIR}/tests)
target_link_libraries(window_figures PRIVATE rollcall_commands rollcall_ui rollcall_flags rollcall_test_places)
