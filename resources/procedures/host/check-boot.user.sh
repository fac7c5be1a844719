# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Checks that the host has booted since this procedure told it to. It changes nothing.
mark='{bootMark}'
set -eu
if read -r boot noted <"$HOME/.rollcall-boot" && [ "$noted" = "$mark" ] &&
  ! grep -qF "$boot" /proc/sys/kernel/random/boot_id; then
  echo 'New boot'
else
  echo 'No reboot seen'
  exit 1
fi
