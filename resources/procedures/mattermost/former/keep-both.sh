# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Notes both sides of the switch as kept, so that the way back deletes neither.
# It can be run again.
kind='{kind}'
old='{old}'
new='{new}'
set -eu
. ./keep.sh
keep "$kind" "$old"
keep "$kind" "$new"
