# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# Compiles the files of a library together, so that Qt's headers and templates are processed once for many files.
set(ROLLCALL_UNITY_SIZE 64)
# Files that cannot share a unit for a reason that rollcall_private_names() does not see, such as a private name that
# a header of a neighbour declares too.
set(ROLLCALL_COMPILED_ALONE
    app/commands/ReplayCommand.cpp
    app/health/wording/summary/Coverage.cpp
    tests/live/commands/TypedInputTest.cpp
    tests/unit/demo/MessagingTest.cpp
    tests/unit/health/StateTypesTest.cpp
    tests/unit/products/GitLabReportTest.cpp
    tests/unit/products/GitLabTest.cpp
    ui/models/gossip/BeliefMatrix.cpp)

# rollcall_private_names(FILE RESULT)
# What the file declares in unnamed namespaces, each as NAME:MEANING. Two files agree on a meaning only with the same
# `using` line. Relies on our formatting: only declarations start in the first column.
function(rollcall_private_names file result)
  file(STRINGS ${file} lines REGEX "^([A-Za-z]|} // namespace$)" ENCODING UTF-8)
  string(REGEX REPLACE "[][]|\\\\;" "=" lines "${lines}") # these would disturb CMake's lists
  string(MD5 own ${file})
  set(names)
  set(private OFF)
  foreach(line IN LISTS lines)
    if(line STREQUAL "namespace {")
      set(private ON)
    elseif(line STREQUAL "} // namespace")
      set(private OFF)
    elseif(NOT private OR line MATCHES "^(using namespace|template|namespace)")
    elseif(line MATCHES "^(struct|class|enum class|enum) ([A-Za-z0-9_]+)")
      list(APPEND names ${CMAKE_MATCH_2}:${own})
    elseif(line MATCHES "^using ([A-Za-z0-9_:]*::)?([A-Za-z0-9_]+)")
      string(MD5 meaning "${line}")
      list(APPEND names ${CMAKE_MATCH_2}:${meaning})
    elseif(line MATCHES "^[^(={]*[ *&]([A-Za-z0-9_]+) ?[(={]")
      list(APPEND names ${CMAKE_MATCH_1}:${own})
    endif()
  endforeach()
  set(${result} ${names} PARENT_SCOPE)
endfunction()

# rollcall_unite(TARGET)
# Puts each source into the first unit that has room and none of its private names. So these names need
# not be unique, and two private functions do not become overloads of each other. What moc makes of a header joins the
# unit of its source.
function(rollcall_unite target)
  get_target_property(base ${target} SOURCE_DIR)
  get_target_property(sources ${target} SOURCES)
  set(others)
  set(units)
  foreach(source IN LISTS sources)
    cmake_path(ABSOLUTE_PATH source BASE_DIRECTORY ${base} NORMALIZE OUTPUT_VARIABLE file)
    file(RELATIVE_PATH path ${CMAKE_SOURCE_DIR} ${file})
    get_source_file_property(left_out ${file} TARGET_DIRECTORY ${target} HEADER_FILE_ONLY)
    if(left_out OR NOT path MATCHES "^(app|ui|tests)/.*\\.cpp$" OR path IN_LIST ROLLCALL_COMPILED_ALONE
       OR NOT ROLLCALL_UNITY)
      list(APPEND others ${source})
      continue()
    endif()
    rollcall_private_names(${file} names)
    list(TRANSFORM names REPLACE ":.*" "" OUTPUT_VARIABLE any_name)
    list(JOIN any_name "|" any_name)
    foreach(number RANGE 1 1000)
      set(unit unit_${number})
      list(LENGTH ${unit}_paths size)
      set(clashes ${${unit}_names})
      list(FILTER clashes INCLUDE REGEX "^(${any_name}):")
      list(REMOVE_ITEM clashes ${names})
      if(size LESS ROLLCALL_UNITY_SIZE AND NOT clashes)
        break()
      endif()
    endforeach()
    list(APPEND units ${unit})
    list(APPEND ${unit}_paths ${path})
    list(APPEND ${unit}_names ${names})
    string(REGEX REPLACE "cpp$" "h" header ${path})
    set(unit_of_${header} ${unit})
  endforeach()
  rollcall_moc(${target} headers)
  foreach(header IN LISTS headers)
    set(unit unit_1)
    if(DEFINED unit_of_${header})
      set(unit ${unit_of_${header}})
    endif()
    string(MAKE_C_IDENTIFIER ${header} name)
    list(APPEND units ${unit})
    list(APPEND ${unit}_paths ${name}.moc)
  endforeach()
  set_property(TARGET ${target} PROPERTY SOURCES ${others})
  target_include_directories(${target} PRIVATE ${CMAKE_SOURCE_DIR})

  # Not CMake's own UNITY_BUILD: it writes absolute paths, so clones could not share the compiler cache.
  list(REMOVE_DUPLICATES units)
  foreach(unit IN LISTS units)
    set(file ${CMAKE_BINARY_DIR}/units/${target}/${unit}.cpp)
    list(TRANSFORM ${unit}_paths REPLACE "(.+)" "#include \"\\1\"\n")
    list(JOIN ${unit}_paths "" content)
    file(CONFIGURE OUTPUT ${file} CONTENT "${content}")
    target_sources(${target} PRIVATE ${file})
    if(ROLLCALL_FUZZ AND target MATCHES "^rollcall_(${ROLLCALL_HARDLY_FUZZED})$")
      set_property(SOURCE ${file} TARGET_DIRECTORY ${target} PROPERTY COMPILE_OPTIONS -O0 -Xclang -fno-validate-pch)
    endif()
  endforeach()
endfunction()

# rollcall_unite_all(FOLDER)
# Unites every library and program that is defined in the folder or below it.
function(rollcall_unite_all folder)
  get_directory_property(targets DIRECTORY ${folder} BUILDSYSTEM_TARGETS)
  foreach(target IN LISTS targets)
    get_target_property(type ${target} TYPE)
    if(type MATCHES "^(STATIC_LIBRARY|EXECUTABLE)$")
      rollcall_unite(${target})
    endif()
  endforeach()
  get_directory_property(children DIRECTORY ${folder} SUBDIRECTORIES)
  foreach(child IN LISTS children)
    rollcall_unite_all(${child})
  endforeach()
endfunction()
