# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Reloads the project's nginx, which would keep the container's old address. One that could not
# start without the server is spared Docker's wait before the next try. It can be run again.
set -eu
. ./compose.sh
compose ps -q --status restarting | xargs -r docker restart
for container in $(compose ps -q); do
  if docker exec "$container" nginx -v >/dev/null 2>&1; then
    docker exec "$container" nginx -s reload || echo 'nginx was not reloaded.'
  fi
done
