# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
to='{pgTo}'
new_cluster='{newCluster}'
is_in_use() { [ "$(pg_conftool -s "$to" "$new_cluster" show port)" = "$place" ]; }
