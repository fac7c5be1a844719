# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
. ./fail.sh
. ./hold.sh
lock_apt() { # waits for its lock, and keeps it until the release, a reboot, or for two hours
  if is_on_release apt && ! flock -n "$state/holds/apt" true; then return; fi
  echo : | on_release apt
  echo 'Taking the lock of apt.'
  # shellcheck disable=SC2016
  said=$(setsid -f perl -MFcntl=:DEFAULT,:flock -e '
    $0 = "rollcall"; chdir "/"; alarm 600;
    open HOLD, "<", shift and open APT, ">>", "/var/lib/dpkg/lock-frontend" or die "$!\n";
    fcntl APT, F_SETLKW, $whole_file = pack "s x62", F_WRLCK and flock HOLD, LOCK_EX or die;
    print "locked"; close STDOUT; close STDERR; alarm 7200;
    select undef, undef, undef, 0.1 while (stat HOLD)[3]' "$state/holds/apt" 2>&1)
  [ "$said" = locked ] || fail "${said:-apt is still busy after ten minutes. Try again later.}"
}
