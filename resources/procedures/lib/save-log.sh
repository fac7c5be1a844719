# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
service='{service}'
install='{installPath}'
node='{node}'
. ./home.sh
save_log() { # from the archive on standard input
  tar -xOf - | tail -n 20000 >"$home/$node-mattermost.log"
  hand_over "$home/$node-mattermost.log"
}
