# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# Which test belongs to which part of tests/run. A part is a label of ctest; CONTRIBUTING.md says when to run it.

# PROGRAM_PART: the tests that belong to another part than the rest of their program, as a GoogleTest filter.
set(unit_guide_live "ProxyCommandsTest.*")
set(unit_ui_live "LifetimeTest.EveryPage*:Seeds/RandomUse.*")
set(unit_cluster_root "*.AFileSystemThatNeverAnswers*")
set(unit_secrets_root "*.AFileSystemThatNeverAnswers*")
set(live_net_root "SshTunnelLiveTest.NobodyElse*")
set(live_gossip_root "Partition.*")
set(live_setup_root "*")
# These are about sheer size.
set(live_faults_large "Twelve/*")
set(live_users_large "CountedOutage.*:Graded.*WithACanary:Graded.*WithItsAccessLog:Doubt.AQuiet*:NoOutage.*:OneIncident.A*:OneIncident.Mail*:OneIncident.Stays*")
set(live_board_large "BundledBoard.ShowsEveryFault*:OtherProducts/EveryButton.*")
set(live_bundle_large "BundleTest.OfALogWithoutEnd*")
set(unit_bundle_large "ReadingLimits.VeryShortLinesEndTheIndexEarly")
set(live_longwatch_large "MonthTest.*:Users/AccessWeek.*/2")
# These take minutes, so each is divided among this many processes.
set(live_commands_shards 4)
set(live_guide_shards 6)
# A test that computes takes a core: all of these parts, and these tests of other parts.
set(computing_parts quick sanitized large)
set(computing fuzz_replay live_board live_faults live_longwatch live_released live_users packages)
# These compute about half of the time, and take half a core. The rest mostly wait, and take a quarter.
set(half_parts safety root hosts databases containers typed)
set(half unit_guide)

set(here ${CMAKE_CURRENT_SOURCE_DIR})
set(isolated ${here}/support/isolated)

# rollcall_schedule(NAME PART COMMAND...)
# Those that wait start first, the longest kind before the others: the short ones that compute fill the cores to the end.
function(rollcall_schedule name part)
  set(slots 1) # tests/run has four for each core, and two more for those that wait
  set(cost 2)
  if(part IN_LIST half_parts OR name IN_LIST half)
    set(slots 2)
    set(cost 3)
  elseif(part IN_LIST computing_parts OR name IN_LIST computing)
    set(slots 4)
    set(cost 1)
  endif()
  add_test(NAME ${name} COMMAND ${ARGN})
  set_tests_properties(${name} PROPERTIES LABELS ${part} PROCESSORS ${slots} COST ${cost} ENVIRONMENT
                       "GTEST_OUTPUT=xml:${CMAKE_BINARY_DIR}/results/${name}.xml;PYTHONPATH=${here}")
  if(NOT TARGET tests_${part})
    add_custom_target(tests_${part} DEPENDS find_secrets)
  endif()
endfunction()

# rollcall_schedule_program(NAME PART PROGRAM FILTER [VARIABLE=VALUE...])
function(rollcall_schedule_program name part program filter)
  if(part STREQUAL "root")
    set(wrapper ${here}/support/as-root)
  elseif(NOT part STREQUAL "quick")
    set(wrapper ${isolated})
  endif()
  if(name IN_LIST computing)
    list(APPEND ARGN MALLOC_PERTURB_=165) # without sanitizers, at least much of the freed memory is overwritten
  endif()
  rollcall_schedule(${name} ${part} ${wrapper} env ${ARGN} $<TARGET_FILE:${program}> --gtest_filter=${filter})
  add_dependencies(tests_${part} ${program})
endfunction()

get_property(programs GLOBAL PROPERTY ROLLCALL_TEST_PROGRAMS)
list(REVERSE programs) # the higher rooms take longer
if(ROLLCALL_ONLY_LISTED)
  foreach(program IN LISTS programs)
    rollcall_schedule_program(${program} sanitized ${program} -${${program}_root}:${${program}_large})
  endforeach()
  return()
endif()
foreach(program IN LISTS programs)
  set(rest -)
  foreach(part live root large)
    if(DEFINED ${program}_${part})
      rollcall_schedule_program(${program}.${part} ${part} ${program} ${${program}_${part}})
      string(APPEND rest :${${program}_${part}})
    endif()
  endforeach()
  set(part live)
  if(program MATCHES "^unit_")
    set(part quick)
  endif()
  if(DEFINED ${program}_shards)
    math(EXPR last "${${program}_shards} - 1")
    foreach(shard RANGE ${last})
      rollcall_schedule_program(${program}.${shard} ${part} ${program} ${rest} GTEST_TOTAL_SHARDS=${${program}_shards}
                                GTEST_SHARD_INDEX=${shard})
    endforeach()
  elseif(NOT rest STREQUAL "-:*")
    rollcall_schedule_program(${program} ${part} ${program} ${rest})
  endif()
endforeach()

foreach(script style structure languages compiler-cache)
  rollcall_schedule(${script} quick ${here}/scripts/source/${script})
endforeach()

set(python /usr/bin/python3 -B) # only the distribution's has the modules
rollcall_schedule(live_alerts live ${isolated} ${python} ${here}/live/alerts/scenes.py $<TARGET_FILE:rollcall>)
rollcall_schedule(live_alerts.team live ${isolated} ${python} ${here}/live/alerts/team.py $<TARGET_FILE:rollcall>)
rollcall_schedule(live_trial root ${python} ${here}/live/trial/scenes.py $<TARGET_FILE:rollcall>)
add_dependencies(tests_root rollcall)
rollcall_schedule(live_accessibility orca ${isolated} ${python} ${here}/live/accessibility/scenes.py
                  $<TARGET_FILE:rollcall>)
add_dependencies(tests_live rollcall)
add_dependencies(tests_orca rollcall)
# Qt waits 100 ms for Orca's answer to a key, and Orca drops events when it falls behind, so it needs a free core.
set_tests_properties(live_accessibility PROPERTIES RUN_SERIAL ON)

# The scenes below use the program as users build it, whichever build runs them.
set(program ${CMAKE_SOURCE_DIR}/build/release/rollcall)
rollcall_schedule(installer program ${isolated} ${CMAKE_SOURCE_DIR}/installer/run check --demo --quiet)
rollcall_schedule(packages program env -u ROLLCALL_LONG ${here}/scripts/program/packages)
rollcall_schedule(manual program ${here}/scripts/program/manual ${program})
# Its examples with --demo keep the built-in limits, and one of them asks ten targets at once.
set_tests_properties(manual PROPERTIES RUN_SERIAL ON)
rollcall_schedule(goroutines program ${isolated} ${here}/scripts/program/goroutines ${program})
rollcall_schedule(large-files large ${here}/scripts/program/large-files ${program})
rollcall_schedule(monitoring monitoring ${isolated} ${here}/scripts/program/monitoring ${program})
rollcall_schedule(session typed ${isolated} ${here}/scripts/program/session ${program})

set(hosts ${here}/scripts/program/hosts ${program})
rollcall_schedule(hosts.window typed ${hosts} Upgrade Trouble)
rollcall_schedule(hosts.terminal hosts ${hosts} Terminal)
rollcall_schedule(hosts.run hosts ${hosts} Run)
rollcall_schedule(hosts.systemd hosts ${hosts} Systemd)
rollcall_schedule(hosts.maintain hosts ${hosts} Maintain)
rollcall_schedule(hosts.clean-up hosts ${hosts} CleanUp)
rollcall_schedule(hosts.configuration hosts ${hosts} Configuration)
rollcall_schedule(hosts.released hosts ${hosts} Released)
rollcall_schedule(hosts.databases databases ${hosts} Database)
rollcall_schedule(hosts.patroni databases ${hosts} Patroni)
rollcall_schedule(containers.pods containers ${hosts} Kubernetes)
rollcall_schedule(containers.compose containers ${hosts} Compose)
rollcall_schedule(containers.stock containers ${hosts} Stock)
# Of those, the scenes in which a fault of the guide would cost users their service or their data.
rollcall_schedule(hosts.upgrade safety ${hosts} Terminal.test_behind_nginx)
rollcall_schedule(hosts.last-node safety ${hosts} Terminal.test_the_last_node_in_nginx_is_not_drained)
rollcall_schedule(hosts.wrong-yes safety ${hosts} Terminal.test_a_wrong_yes_behind_ip_hash_is_undone_at_once)
rollcall_schedule(hosts.cut-short safety ${hosts} Terminal.test_a_draining_that_is_cut_short_is_undone_and_then_run_whole)
rollcall_schedule(hosts.others-die safety ${hosts} Terminal.test_the_other_nodes_die_half_way)
rollcall_schedule(hosts.rollback safety ${hosts} Terminal.test_aborted_and_guided_back)
rollcall_schedule(hosts.package safety ${hosts} Package)
rollcall_schedule(hosts.go-ahead safety ${hosts} Run.test_an_interruption_begins_no_step_and_a_failure_is_not_retried)
rollcall_schedule(hosts.password safety ${hosts} Run.test_the_password_of_sudo_is_asked_for_once_and_is_kept_nowhere)
rollcall_schedule(hosts.failover safety ${hosts} Database.test_a_failover_loses_no_committed_row)
rollcall_schedule(hosts.silent-primary safety ${hosts}
                  Database.test_no_promotion_while_the_old_primary_is_only_silent_and_the_way_back)
rollcall_schedule(containers.upgrade safety ${hosts} Kubernetes.test_an_upgrade_under_the_operator_is_no_incident)
