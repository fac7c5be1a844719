# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Copies the configuration out of the container. A failure deletes the unfinished backup.
container='{service}'
install='{installPath}'
set -eu
. ./unfinished.sh
docker cp "$container:$install/config/." - >config.tar
