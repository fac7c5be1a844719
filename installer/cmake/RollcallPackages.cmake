# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# What is installed, and how CPack packs it. installer/package is the command that uses this.
set(CPACK_PACKAGE_NAME rollcall)
set(CPACK_PACKAGE_VENDOR "The Rollcall authors")
# Debian requires an address. Whoever publishes packages sets one that receives mail.
set(ROLLCALL_MAINTAINER "The Rollcall authors <maintainers@rollcall.example>" CACHE STRING "Named in the packages")
set(CPACK_PACKAGE_CONTACT ${ROLLCALL_MAINTAINER})
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "desktop monitor for self-hosted clusters")
set(CPACK_STRIP_FILES ON)
set(CPACK_VERBATIM_VARIABLES ON)
configure_file(LICENSE LICENSE.txt COPYONLY) # some generators insist on the ending
set(CPACK_RESOURCE_FILE_LICENSE ${CMAKE_BINARY_DIR}/LICENSE.txt)

if(WIN32 OR APPLE)
  # Untried: the program does not compile there yet. It uses epoll, prctl, /proc, D-Bus and GNU linker options; for
  # Windows, POSIX files, sockets and signals have to be replaced as well.
  set(CPACK_PACKAGE_INSTALL_DIRECTORY Rollcall)
  if(WIN32)
    set(CPACK_GENERATOR NSIS ZIP)
    set(CPACK_PACKAGE_EXECUTABLES rollcall Rollcall)
    set(CPACK_NSIS_DISPLAY_NAME Rollcall)
    set(CPACK_NSIS_ENABLE_UNINSTALL_BEFORE_INSTALL ON)
    set(CPACK_NSIS_MODIFY_PATH ON)
    install(FILES $<TARGET_RUNTIME_DLLS:rollcall> DESTINATION bin)
  else()
    set(CPACK_GENERATOR DragNDrop)
    set(CPACK_DMG_VOLUME_NAME Rollcall)
    set_target_properties(
      rollcall
      PROPERTIES MACOSX_BUNDLE ON
                 MACOSX_BUNDLE_BUNDLE_NAME Rollcall
                 MACOSX_BUNDLE_GUI_IDENTIFIER org.rollcall.rollcall
                 MACOSX_BUNDLE_BUNDLE_VERSION ${PROJECT_VERSION}
                 MACOSX_BUNDLE_SHORT_VERSION_STRING ${PROJECT_VERSION})
  endif()
  install(TARGETS rollcall RUNTIME DESTINATION bin BUNDLE DESTINATION .)
  qt_generate_deploy_app_script(TARGET rollcall FILENAME_VARIABLE deploy_qt)
  install(SCRIPT ${deploy_qt})
else()
  install(TARGETS rollcall RUNTIME DESTINATION bin)
  install(FILES installer/linux/rollcall.desktop DESTINATION share/applications)
  install(FILES installer/linux/rollcall.xml DESTINATION share/mime/packages)
  install(FILES installer/linux/rollcall-record@.service DESTINATION lib/systemd/user)
  install(FILES resources/icons/rollcall.svg DESTINATION share/icons/hicolor/scalable/apps)
  install(FILES resources/cluster-file.schema.json DESTINATION share/rollcall)
  install(DIRECTORY resources/monitoring DESTINATION share/rollcall)
  install(DIRECTORY resources/help DESTINATION share/doc/rollcall)
  install(FILES installer/deb/copyright DESTINATION share/doc/rollcall)
  install(FILES installer/deb/lintian-overrides DESTINATION share/lintian/overrides RENAME rollcall)
  # Generated while installing, so that an ordinary build needs none of the tools.
  set(generated ${CMAKE_BINARY_DIR}/generated-share)
  install(CODE "file(REMOVE_RECURSE [[${generated}]])
    execute_process(COMMAND [[${CMAKE_SOURCE_DIR}/installer/linux/generate]] [[$<TARGET_FILE:rollcall>]]
                            [[${generated}]] [[${ROLLCALL_MAINTAINER}]] COMMAND_ERROR_IS_FATAL ANY)")
  install(DIRECTORY ${generated}/ DESTINATION share)

  set(CPACK_GENERATOR DEB)
  set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
  set(CPACK_DEBIAN_COMPRESSION_TYPE xz)
  set(CPACK_DEBIAN_PACKAGE_SECTION net)
  set(CPACK_DEBIAN_PACKAGE_DESCRIPTION
      "Rollcall watches Mattermost, GitLab and other clusters node by node and says
in one sentence what is wrong. It guides you through rolling upgrades and
collects troubleshooting bundles, in a window or on the command line.")
  set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
  # What dpkg-shlibdeps cannot see: data, libraries loaded at run time, and the options of a newer curl.
  set(CPACK_DEBIAN_PACKAGE_DEPENDS
      "ca-certificates, hicolor-icon-theme, libcurl4 (>= 7.88), libqt6sql6-sqlite, libsecret-1-0, qt6-translations-l10n")
  set(CPACK_DEBIAN_PACKAGE_RECOMMENDS "gnupg, openssh-client")
  set(CPACK_DEBIAN_PACKAGE_SUGGESTS "bash-completion, fonts-noto-cjk, gnome-keyring | kwalletmanager, qt6-wayland")
endif()
include(CPack)
