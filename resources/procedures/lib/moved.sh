# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
stage='{stage}'
. ./in-the-way.sh
is_replaced() {
  case $1/ in
    client/plugins/*) false ;;
    client/*) ;;
    *) grep -qxF "${1%%/*}" "$stage/new/.names" ;;
  esac
}
