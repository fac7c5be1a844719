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

include(GNUInstallDirs)
install(TARGETS rollcall)
install(FILES installer/linux/rollcall.desktop DESTINATION ${CMAKE_INSTALL_DATAROOTDIR}/applications)
install(FILES installer/linux/rollcall.xml DESTINATION ${CMAKE_INSTALL_DATAROOTDIR}/mime/packages)
install(FILES installer/linux/rollcall-record@.service DESTINATION lib/systemd/user) # never lib64
install(FILES resources/icons/rollcall.svg DESTINATION ${CMAKE_INSTALL_DATAROOTDIR}/icons/hicolor/scalable/apps)
install(FILES resources/cluster-file.schema.json DESTINATION ${CMAKE_INSTALL_DATADIR}/rollcall)
install(DIRECTORY resources/monitoring DESTINATION ${CMAKE_INSTALL_DATADIR}/rollcall)
install(DIRECTORY resources/help resources/pictures DESTINATION ${CMAKE_INSTALL_DOCDIR})
install(FILES installer/deb/copyright DESTINATION ${CMAKE_INSTALL_DOCDIR})
install(FILES installer/deb/lintian-overrides DESTINATION ${CMAKE_INSTALL_DATAROOTDIR}/lintian/overrides RENAME rollcall)
# Generated while installing, so that an ordinary build needs none of the tools.
set(generated ${CMAKE_BINARY_DIR}/generated-share)
install(CODE "file(REMOVE_RECURSE [[${generated}]])
  execute_process(COMMAND [[${CMAKE_SOURCE_DIR}/installer/linux/generate]] [[$<TARGET_FILE:rollcall>]]
                          [[${generated}]] [[${ROLLCALL_MAINTAINER}]] COMMAND_ERROR_IS_FATAL ANY)")
install(DIRECTORY ${generated}/man/ TYPE MAN)
install(DIRECTORY ${generated}/doc/rollcall/ DESTINATION ${CMAKE_INSTALL_DOCDIR})
install(DIRECTORY ${generated}/bash-completion ${generated}/icons ${generated}/metainfo
        DESTINATION ${CMAKE_INSTALL_DATAROOTDIR})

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
    "ca-certificates, fonts-inter, fonts-jetbrains-mono, hicolor-icon-theme, libcurl4 (>= 7.88), libqt6sql6-sqlite, libsecret-1-0, qt6-translations-l10n, qt6-wayland")
set(CPACK_DEBIAN_PACKAGE_RECOMMENDS "gnupg, openssh-client")
set(CPACK_DEBIAN_PACKAGE_SUGGESTS "apprise, bash-completion, bubblewrap, fonts-noto-cjk, gnome-keyring | kwalletmanager, postgresql")
include(CPack)
