# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
backup='{backup}'
umask 077
cd "$backup.part" || exit
trap '[ $? = 0 ] || rm -rf "$backup.part"' EXIT
