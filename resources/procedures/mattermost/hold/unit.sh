# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Keeps the service from starting, also after a reboot. It can be run again.
# Effect: Blocks the start of the service meanwhile.
service='{service}'
units='{unitFolder}'
set -eu
. ./hold.sh
hold=$units/${service%.service}.service.d/rollcall-hold.conf
# The lock is read at each refusal, so that it names the latest step.
who='s/^owner=/Held by /p;s/^procedure=/ for /p;s/^step=/ at the step: /p;s/^time=/ since /p'
note_release() {
  is_on_release unit || on_release unit <<END
rm -f '$units'/*.service.d/rollcall-hold.conf
systemctl daemon-reload
END
}
note_release
if [ ! -e "$hold" ]; then
  install -d -m 755 "${hold%/*}"
  cat >"$hold.new" <<END
[Service]
Restart=no
ExecStartPre=
ExecStartPre=/bin/sh -c 'echo "Rollcall is changing this site, and a start now could lose data."'
ExecStartPre=-/bin/sh -c 'test ! -e $state/lock || sed -n "$who" $state/lock | paste -sd ,'
ExecStartPre=/bin/sh -c 'echo "To start it anyway, first run: sudo sh $state/release"; exit 1'
END
  mv "$hold.new" "$hold"
  sync "$hold" "${hold%/*}"
fi
note_release # somebody may have run it meanwhile
systemctl daemon-reload
