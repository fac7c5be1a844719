# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Copies the end of the container's log into your home folder. It can be run again.
set -eu
. ./save-log.sh
docker cp "$service:$install/logs/mattermost.log" - | save_log
