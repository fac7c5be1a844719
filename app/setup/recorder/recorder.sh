# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh disable=SC2154
# What Setup runs on a recorder. RecorderMachine sets name, page, own (the window's cluster file, if the recorder is this
# computer) and program, and appends a call. Answers are lines of "@KEY VALUE".
umask 077
trap '' HUP PIPE # a lost connection must not leave half of a change
unset SSH_AUTH_SOCK # the service has no agent either
PATH=$PATH:$HOME/.local/bin
export XDG_CONFIG_HOME="${XDG_CONFIG_HOME:-$HOME/.config}" XDG_DATA_HOME="${XDG_DATA_HOME:-$HOME/.local/share}"
export XDG_RUNTIME_DIR="${XDG_RUNTIME_DIR:-/run/user/$(id -u)}"
program=$(command -v "$program")
user=$(id -un)
unit=rollcall-record@$name.service
units=$(systemctl --user show -p UnitPath --value 2>/dev/null </dev/null | sed -n 's/^"*\(\/.*\)/\1/; s/\/user\.control.*/\/user/p')
file=${own:-$XDG_CONFIG_HOME/rollcall/clusters/$name.json}
agreements=$XDG_CONFIG_HOME/rollcall/agreements.json
state=$XDG_CONFIG_HOME/rollcall/recorders/$name
secrets=$state/secrets
if [ "$own" ]; then
  secrets=$state/copies
  export ROLLCALL_SECRET_COPIES="$secrets"
fi
case $page in \~/*) page=$HOME/${page#??} ;; esac

say() { printf '\n@%s %s\n' "$1" "$(printf %s "${2-}" | tr '\n' ' ')"; }
noted() { cat "$state/$1" 2>/dev/null || true; }
exists() { [ -e "$1" ] || [ -L "$1" ]; }
is() { systemctl --user --quiet "is-$1" "$unit" 2>/dev/null; }
lingers() { [ "$(loginctl show-user "$user" -p Linger 2>/dev/null)" = Linger=yes ]; }
sum() { { cksum <"$1"; } 2>/dev/null || true; }
quoted() { printf '"%s"' "$(printf %s "$1" | sed 's/[\\"]/\\&/g; s/%/%%/g')"; }
argument() { quoted "$1" | sed 's/\$/$$/g'; }
# echo is built into every shell, so the content is on no command line.
put() { echo "$2" | base64 -d >"$draft/$1"; }

recorded_names() {
  for link in "$units"/default.target.wants/rollcall-record@*.service; do
    if exists "$link"; then basename "${link##*@}" .service; fi
  done
}

# Runs a command until it succeeds, for 20 seconds at most, and only while the service runs.
await() {
  end=$(($(date +%s) + 20))
  until "$@" >/dev/null 2>&1; do
    is active && [ "$(date +%s)" -lt "$end" ] || return 1
    sleep 0.3
  done
}

# claim SLOT PATH: keeps what is at the path, so that `release SLOT` can put it back.
claim() {
  [ "$(noted "$1.path")" != "$2" ] || return 0
  release "$1"
  mkdir -p "${2%/*}"
  if exists "$2"; then cp -Pp "$2" "$state/$1.old"; fi
  printf %s "$2" >"$state/$1.path"
}

release() {
  path=$(noted "$1.path")
  [ "$path" ] || return 0
  if exists "$state/$1.old"; then mv -f "$state/$1.old" "$path"; else rm -f "$path"; fi
  rm "$state/$1.path"
}

is_edited() { [ -e "$state/file.sum" ] && [ -e "$file" ] && [ "$(sum "$file")" != "$(noted file.sum)" ]; }
keep_edits() { if is_edited; then cp -p "$file" "$file.edited-$(date +%Y%m%d-%H%M%S)"; fi; }

replaced() {
  if [ ! "$own" ] && exists "$file" && [ ! -e "$state/file.path" ]; then say replaces "$file"; fi
  if exists "$page" && [ "$page" != "$(noted page.path)" ]; then say replaces "$page"; fi
}
stamp() { { replaced; sum "$file"; noted cluster; } | cksum; }

finish() {
  say user "$user"
  if lingers; then say lingers; fi
  say end
}

look() {
  [ ! "$program" ] || say version "$("$program" --version)"
  [ ! "$units" ] || say systemd
  say file "$file"
  say machine "$(cat /proc/sys/kernel/random/boot_id) $(uname -n)"
  say addresses "$(uname -n) $(hostname -I 2>/dev/null)"
  say secrets "$secrets"
  say page "$(noted page.path)"
  say stamp "$(stamp)"
  [ ! -e "$file" ] || say present
  [ ! -e "$state/cluster" ] || say prepared "$(noted cluster)"
  [ ! "$page" ] || { [ -w "${page%/*}/" ] && [ ! -d "$page" ]; } || say unwritable
  if is active; then say active; fi
  if is_edited; then say edited; fi
  for other in $(recorded_names); do say records "$other"; done
  replaced
}

# All clusters share one file of agreements, so it can be put back only while nothing else has changed it.
forget_changed_agreements() {
  [ "$(sum "$agreements")" = "$(noted agreements.sum)" ] || rm -f "$state"/agreements.*
}

write_service() {
  if ! systemctl --user cat "$unit" >/dev/null 2>&1; then # built from source, and not installed
    claim unit "$units/$unit"
    cp "$draft/unit" "$units/$unit"
  fi
  claim options "$units/$unit.d/10-setup.conf" # sorts before what `systemctl edit` writes
  cat >"$units/$unit.d/10-setup.conf" <<END
# Written by Rollcall's Setup page. For your own changes, use systemctl --user edit.
[Service]
Environment=$(quoted "XDG_CONFIG_HOME=$XDG_CONFIG_HOME") $(quoted "XDG_DATA_HOME=$XDG_DATA_HOME")${own:+ $(quoted "ROLLCALL_SECRET_COPIES=$secrets")}
ExecStart=
ExecStart=$(quoted "$program") watch $(argument "$file") $(sed -n 's/^ExecStart=.*%i\.json //p' "$draft/unit")${page:+ --page $(argument "$page")}
END
}

# prepare STAMP CLUSTER: needs a function `unpack` that puts the files.
prepare() {
  [ "$(stamp)" = "$1" ] || { say changed; return; }
  set -e
  mkdir -p "$state"
  draft=$(mktemp -d "$state/draft.XXXXXX")
  trap 'rm -rf "$draft"; rmdir "$state" 2>/dev/null || true' EXIT
  mkdir "$draft/secrets"
  unpack
  if [ ! "$own" ] && ! refusal=$(cd "$draft" && XDG_CONFIG_HOME=$draft "$program" trust cluster.json --json --quiet 2>&1 >/dev/null); then
    say refused "$refusal"
    return
  fi
  if [ ! -e "$state/cluster" ]; then
    if is enabled; then : >"$state/was-enabled"; fi
    if is active; then : >"$state/was-active"; fi
  fi
  printf %s "$2" >"$state/cluster"
  rm -rf "$secrets"
  mv "$draft/secrets" "$secrets"
  if [ ! "$own" ]; then
    keep_edits
    claim file "$file"
    mv -f "$draft/cluster.json" "$file"
    sum "$file" >"$state/file.sum"
    forget_changed_agreements
    claim agreements "$agreements"
    "$program" trust "$file" --json --quiet >/dev/null
    sum "$agreements" >"$state/agreements.sum"
  fi
  write_service
  lingers || { loginctl --no-ask-password enable-linger "$user" 2>/dev/null && : >"$state/linger"; } || true
  systemctl --user daemon-reload
  systemctl --user --quiet enable "$unit"
  systemctl --user stop "$unit" # or it would go on writing its old page
  trap 'rm -rf "$draft"; systemctl --user start "$unit"' EXIT
  if [ ! "$page" ]; then
    release page
  elif [ "$page" != "$(noted page.path)" ]; then
    claim page "$page"
    install -m 644 /dev/null "$page" # every release keeps the mode of an existing page
  fi
  systemctl --user start "$unit"
  await "$program" history --from "$(date -u -d '1 second ago' +%FT%TZ)" -- "$file" || true
}

# try_login HOST ARGUMENTS...
try_login() {
  host=$1
  shift
  said=$(ssh "$@" 2>&1) || say login "$host: $(echo "$said" | tail -n 1)"
}

verify() {
  say check "$("$program" check "$file" --json --no-retry)"
  if [ "$page" ] && await test -s "$page"; then
    say page "$page"
    folder=$page
    while folder=${folder%/*} && [ "$folder" ]; do
      [ "$(find -H "$folder" -maxdepth 0 -perm -001)" ] || say closed "$folder"
    done
  fi
  is active || say stopped "$(journalctl --user-unit "$unit" -t rollcall -q -n 2 -o cat 2>/dev/null)"
}

send_test() { say notify "$("$program" notify "$file" --test --json)"; }

undo() {
  [ -e "$state/cluster" ] || return 0
  set -e
  systemctl --user stop "$unit" || ! is active || exit
  if is enabled && [ ! -e "$state/was-enabled" ]; then systemctl --user --quiet disable "$unit"; fi
  keep_edits
  forget_changed_agreements
  for slot in file agreements page options unit; do release $slot; done
  rmdir "$units/$unit.d" 2>/dev/null || true
  systemctl --user daemon-reload
  if [ -e "$state/was-active" ]; then systemctl --user start "$unit" && say restored; fi
  if [ -e "$state/linger" ] && [ ! "$(recorded_names)" ]; then loginctl --no-ask-password disable-linger "$user" || true; fi
  rm -rf "$state"
}
