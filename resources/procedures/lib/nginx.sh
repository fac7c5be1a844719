# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
site='{site}'
server='{upstreamPattern}'
. ./fail.sh
site=$(readlink -e "$site") || fail 'Check proxy.site in the cluster file.'
saved=${site%/*}/.${site##*/}.rollcall
line="\s*server\s+${server}[ ;]"
show_server() { nginx -T 2>/dev/null | grep -E "^$line"; }
change() { # with this program of sed. Unless nginx accepts the file, it is put back.
  cp -p "$site" "$saved.part"
  mv -T "$saved.part" "$saved"
  trap 'mv -T "$saved" "$site"' EXIT
  trap 'exit 1' HUP INT TERM
  sed -i -E "$1" "$site"
  nginx -t
  trap - EXIT
  rm "$saved"
  systemctl reload nginx
}
