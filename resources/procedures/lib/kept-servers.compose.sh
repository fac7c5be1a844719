# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh disable=SC2154
server_paths() { # what any container has mounted, and what Compose would mount now
  docker ps -aq | xargs -r docker inspect -f '{{range .Mounts}}{{println .Source}}{{end}}' || true
  compose config | sed -n 's/^ *source: //p' | tr -d "\"'"
}
is_replaced() { # by a folder in use, from the same upgrade or beside it
  recorded data | while read -r when other; do
    other=$(realpath -m "$other")
    [ "$when" = "$1" ] || [ "${other%/*}" = "${2%/*}" ] || continue
    ! holds_used "$other" || echo yes
  done | grep -q yes
}
kept_servers() {
  recorded data | grep -E '^\S+ /' | while read -r stamp folder; do
    folder=$(realpath -m "$folder") need=used
    inner=$(dirname "$(ls -d "$folder/PG_VERSION" "$folder"/*/docker/PG_VERSION 2>/dev/null)")
    [ "$inner" != . ] || { [ ! -e "$folder" ] && [ -d "$folder$doomed" ]; } || continue
    if [ ! -e "$inner/postmaster.pid" ] && is_replaced "$stamp" "$folder" &&
      compose config -q; then
      need=free
      [ ! -e "$folder" ] || [ "$(maker_of "$folder")" = own ] || need=unlisted
    fi
    name=$(printf %s "${folder##*/}" | tr -c 'A-Za-z0-9._-' -)
    row "postgresql-$name" "$stamp" "$need" '' "$folder"
  done
}
