# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Notes which boot this is, and reboots three seconds later. Each run reboots again.
mark='{bootMark}'
set -eu
. ./home.sh
echo "$(cat /proc/sys/kernel/random/boot_id) $mark" >"$home/.rollcall-boot"
hand_over "$home/.rollcall-boot"
systemd-run --on-active=3 --timer-property=AccuracySec=1 systemctl reboot
