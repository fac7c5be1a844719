# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Sets the tag for the next start, and has Compose read it back. It can be run again.
# Effect: Changes the image's tag in the variables of Compose.
service='{service}'
tag='{tag}'
set -eu
. ./compose.sh
. ./variables.sh
edit_variables "s/${before}MATTERMOST_IMAGE_TAG\s*[=:]\s*)[^[:space:]]*/\1\2$tag/"
compose config --images "$service" | grep ":$tag\$"
