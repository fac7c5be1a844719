# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
file(GLOB_RECURSE model_sources CONFIGURE_DEPENDS models/*.cpp models/*.h)
add_library(rollcall_models STATIC ${model_sources})
target_link_libraries(rollcall_models PUBLIC rollcall_report rollcall_alerts rollcall_guide)
target_include_directories(rollcall_models PUBLIC ${CMAKE_SOURCE_DIR})
target_precompile_headers(rollcall_models REUSE_FROM rollcall_health)
set_target_properties(rollcall_models PROPERTIES LINKER_LANGUAGE CXX)

file(GLOB_RECURSE ui_sources CONFIGURE_DEPENDS *.cpp *.h)
list(REMOVE_ITEM ui_sources ${model_sources})
add_library(rollcall_ui STATIC ${ui_sources})
target_link_libraries(rollcall_ui PUBLIC rollcall_models rollcall_setup Qt6::Widgets Qt6::Svg Qt6::Charts Qt6::DBus)
rollcall_precompile(rollcall_ui ${CMAKE_SOURCE_DIR}/installer/cmake/pch_ui.h)
set_target_properties(rollcall_ui PROPERTIES LINKER_LANGUAGE CXX)

file(GLOB help_pages CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/resources/help/*.md ${CMAKE_SOURCE_DIR}/resources/help/*.json
     ${CMAKE_SOURCE_DIR}/resources/pictures/*.png)
qt_add_resources(rollcall_ui help PREFIX / BASE ${CMAKE_SOURCE_DIR}/resources FILES ${help_pages})

# Translations, available as :/i18n/rollcall_LANGUAGE.qm. translations/update adds new texts to the .ts files.
file(GLOB translations CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/translations/*.ts)
qt_add_lrelease(rollcall_ui TS_FILES ${translations} QM_FILES_OUTPUT_VARIABLE compiled_translations)
qt_add_resources(rollcall_ui translations PREFIX /i18n BASE ${CMAKE_CURRENT_BINARY_DIR} FILES ${compiled_translations})
