# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# The host's side of RemoteRun. A run is a folder. Its supervisor holds `lock` and finally writes `status`, so a free
# lock without a status means that it was killed or the host rebooted.

# Makes sudo fail rather than wait. Its password, or an empty line, comes from standard input. It only ever passes
# through pipes, and each sudo tries it once. The last "return" keeps the shell as the parent of both calls, which is how
# sudo knows the second.
# shellcheck disable=SC2016
with_sudo='
IFS= read -r rollcall_password
exec </dev/null
rollcall_sudo=$(command -v sudo || echo /usr/bin/sudo)
sudo() { command sudo -n "$@"; }
[ -z "$rollcall_password" ] || sudo() {
  { set +x; printf "%s\n" "$rollcall_password"; } 2>/dev/null | "$rollcall_sudo" -S -p "" -v || return
  "$rollcall_sudo" -n "$@"
  return
}
'
rollcall_password=
# use_password PASSWORD: for the command that attach starts.
use_password() { rollcall_password=$1; }

# Arguments: time limit in seconds or 0, umask, shell, command.
# shellcheck disable=SC2016
supervisor=$with_sudo'
uptime() { cut -d. -f1 /proc/uptime; }
end=$(($(uptime) + $1))
printf "%s\n" "$rollcall_password" |
  (umask "$2" && cd && exec setsid sh -c "\"\$@\" 9>&-; exit" sh "$3" -c "$4") >output 2>&1 &
group=$!
result=
while [ -z "$result" ] && sleep 0.2 9>&- && kill -0 $group; do
  [ "$1" -eq 0 ] || [ "$(uptime)" -le $end ] || result=timeout
  [ ! -e cancel ] || result=cancelled
done
tries=0
while [ -n "$result" ] && grep -qsE "\) [^Z] [0-9]+ $group " /proc/[0-9]*/stat; do
  case $((tries += 1)) in
    1) kill -s TERM -- -$group ;;
    6) sudo sh -c "kill -s TERM -- -$group" ;;
    40) sudo sh -c "kill -s KILL -- -$group" || kill -s KILL -- -$group ;;
  esac
  sleep 0.5 9>&-
done
wait $group
echo "${result:-$?}" 1<>status.new && sync status.new output
mv status.new status
'

# greet [ID...]: deletes the output of those runs. Fails before any command is sent if this host cannot keep a run.
greet() {
  for id; do rm -f "$HOME/.rollcall-runs/$id/output"; done
  for tool in flock setsid base64; do
    command -v $tool >/dev/null || { echo "$tool is not installed" >&2; exit 1; }
  done
  mask=$(umask)
  umask 077
  mkdir -p "$HOME/.rollcall-runs" && touch "$HOME/.rollcall-runs" || exit 1
  printf '\nrollcall-run ready\n'
}

# refuse WHY: answers the first poll for a command that has not started, and ends.
refuse() {
  printf '\nrollcall-run not-started %s\n' "$(printf '%s\n' "$1" | base64 | tr -d '\n')"
  exit 1
}

# attach ID [SECONDS COMMAND]: starts the command, unless this ID has been seen before.
attach() {
  run=$HOME/.rollcall-runs/$1
  [ -e "$run/lock" ] || why=$({ mkdir -p "$run" && touch "$run/lock"; } 2>&1) || refuse "$why"
  cd "$run" || exit 1
  {
    if flock -n 9 && [ ! -e boot ]; then
      # The status gets its space now, because the command may fill the disk.
      why=$({ touch output && env printf '%16s' '' >status.new && cat /proc/sys/kernel/random/boot_id >boot; } 2>&1) ||
        { rm -f boot; refuse "$why"; }
      sync boot . ..
      if [ $# -eq 3 ]; then
        printf '%s\n' "$rollcall_password" | setsid sh -c "$supervisor" rollcall-run "$2" "$mask" "$(command -v bash || echo sh)" \
          "$with_sudo$3" >/dev/null 2>&1 &
      else
        echo no-record >status # a start that is still on its way must not run any more
      fi
    fi
  } 9>>lock
}

# poll OFFSET BYTES: prints the status, then that part of the output.
poll() {
  if ! flock -n lock true; then
    state=running
  elif [ -s status ]; then
    read -r state <status
  elif [ "$(cat boot)" = "$(cat /proc/sys/kernel/random/boot_id)" ]; then
    state=killed
  else
    state=rebooted
  fi
  printf '\nrollcall-run %s %s\n' "$state" "$(tail -c +$(($1 + 1)) output 2>/dev/null | head -c "$2" | base64 | tr -d '\n')"
}
