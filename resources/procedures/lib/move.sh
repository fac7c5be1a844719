# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
move_all() { find "$1/" -mindepth 1 -maxdepth 1 ! -name '.rollcall-*' -exec mv -t "$2" {} +; }
