# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
is_apart='{isDatabaseApart}'
has_uploads='{hasUploads}'
files_in() { [ ! -d "$1" ] || find "$1" ! -type d -printf '%P\n'; }
unlisted_in() { # the files in a folder that no run of this site is known to have put there
  case ${1##*/}:$(maker_of "${1%.~*~}") in
    rollcall-*-to-*)
      { cat "$state"/releases/* 2>/dev/null || true; echo
        [ ! -d "$1" ] || find "$1" ! -type d ! -name .names -printf '%s %Ts %P\n'
      } | awk '!NF { is_after = 1; next } !is_after { known[$0]; next }
        { name = $0; sub(/^[^ ]* [^ ]* /, "", name); inner = name; sub(/^[^\/]*\//, "", inner) }
        !(($1 " " $2 " " inner) in known) { print name }' ;;
    *-rollcall-*-before*:own) ;;
    mattermost-*:own)
      files_in "$1" | grep -vxF "$(echo SHA256SUMS; cut -c 67- "$1/SHA256SUMS" 2>/dev/null)" ||
        true ;;
    .rollcall-*:own) # what is no upload, and is not the same in the folder in use
      [ ! -d "$1" ] || (cd "$1" && find . -regextype posix-extended \
        -regex '\./([0-9]{8}|teams|users|emoji|brand|config\.json)' -prune -o \
        ! -type d -printf '%P\n' |
        while IFS= read -r name; do cmp -s "./$name" "../$name" || printf '%s\n' "$name"; done) ;;
    *:own) ;;
    *) files_in "$1" ;;
  esac
}
holds_uploads() { # A backup is opened only when it is chosen.
  case ${1##*/}:" ${items:-} " in
    mattermost-*:*" backup-$(stamp_in "$1") "*) [ -f "$1/data.tar" ] ;;
    *) find "$1" -maxdepth 6 -type d -regextype posix-extended -regex '.*/([0-9]{8}|teams)' \
      -print -quit 2>/dev/null | grep -q . ;;
  esac
}
missing_uploads() ( # that the database names. It fails if that cannot be told on this host.
  [ "$is_apart.$has_uploads" = no.yes ] && connect || exit
  { sql -d "$database" -c "COPY (SELECT path FROM fileinfo WHERE deleteat = 0 AND path <> '')
    TO STDOUT" || echo; } | while IFS= read -r name; do
    [ -n "$name" ] || exit
    [ -e "$uploads/$name" ] || printf '%s\n' "$name"
  done
) </dev/null 2>/dev/null
has_only_copy() { # An upload is known by its id and its name.
  { printf '%s\n' "$missing" /; files_in "$1"
    [ ! -f "$1/data.tar" ] || tar -tf "$1/data.tar" --quoting-style=literal || true
  } | awk -F / '$0 == "/" { is_after = 1 } NF < 2 || !$NF { next } { key = $(NF - 1) "/" $NF }
    !is_after { wanted[key] } is_after && key in wanted { is_found = 1 } END { exit !is_found }'
}
has_stray_upload() { # one that the folder of uploads lacks
  files_in "$1" | grep -aoE '(^|/)([0-9]{8}|teams)/.*' | while IFS= read -r name; do
    [ -e "$uploads/$name" ] || echo yes
  done | grep -q yes
}
need_of_content() {
  if holds_uploads "$1"; then
    case $is_asked:${1##*/} in
      yes:*) [ -z "$missing" ] || ! has_only_copy "$1" || { echo uploads; return; } ;;
      no:rollcall-*) ! has_stray_upload "$1" || { echo uploads; return; } ;;
      no:.rollcall-*) echo unlisted; return ;;
    esac
  fi
  if unlisted_in "$1" | grep -q .; then echo unlisted; else echo free; fi
}
