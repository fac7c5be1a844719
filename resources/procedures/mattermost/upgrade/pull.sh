# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Checks that Compose takes the tag from its variables, and pulls the image. It can be run again.
service='{service}'
tag='{to}'
set -eu
. ./fail.sh
. ./compose.sh
. ./variables.sh
has_variable MATTERMOST_IMAGE_TAG || fail "$env_file does not set MATTERMOST_IMAGE_TAG."
export MATTERMOST_IMAGE_TAG="$tag"
compose config --images "$service" | grep ":$tag\$" ||
  fail 'Make the Compose files take the tag from MATTERMOST_IMAGE_TAG.'
compose pull "$service"
