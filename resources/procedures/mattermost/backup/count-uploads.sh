# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Compares the archive with the uploads that the database names. Run it after that list.
backup='{backup}'
uploads='{dataFolder}'
set -eu
. ./uploads.sh
tar -tf "$backup.part/data.tar" --quoting-style=literal >"$work/archive"
count_uploads "$uploads" <"$work/archive"
