# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Pulls the container's image with the new tag. It can be run again.
service='{service}'
tag='{to}'
set -eu
image=$(docker inspect -f '{{.Config.Image}}' "$service")
docker pull "$(echo "$image" | sed 's/@.*//; s/:[^:/]*$//'):$tag"
