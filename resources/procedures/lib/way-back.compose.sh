# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
new_folder='{newDbFolder}'
. ./old-variables.sh
is_in_use() { compose config "$db_service" | grep -qF "/${new_folder##*/}" && need_way_back; }
