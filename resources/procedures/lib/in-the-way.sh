# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
install='{installPath}'
census_mark='{censusMark}'
. ./fail.sh
. ./used.sh
need_clear_way() { # reads more paths that must stay; is_replaced judges a name below the folder
  real=$(realpath "$install")
  { cat; used_paths; used_paths | xargs -rd '\n' realpath -m; } | while IFS= read -r path; do
    case $path in
      "$install"/?*) name=${path#"$install"/} ;;
      "$real"/?*) name=${path#"$real"/} ;;
      *) continue ;;
    esac
    ! is_replaced "$name" || fail "$path lies where the program is replaced." \
      "Move it out of $install, and name its new place in the settings."
  done
}
stray_uploads() { # unless the plan has read where the uploads are
  [ -n "$census_mark" ] || find "$install/" -maxdepth 5 -regextype posix-extended \
    \( -path "$install/data" -o -path "$install/rollcall-*-to-*" \) -prune -o \
    -type d -regex '.*/[0-9]{8}' -prune -exec test -d '{}/teams' \; -printf '%h\n' | uniq
}
